/// One of the audio streams of a file that has several.
public struct AudioTrack: Sendable, Hashable, Codable {
    /// The zero-based position among the file's audio streams.
    public let index: Int
    /// The title that the file gives the stream.
    public let title: String?
    /// The language that the file declares for the stream, such as `eng`.
    public let language: String?
    /// The seconds of speech. In a long file, they are estimated from excerpts.
    public var speechSeconds: Double

    public init(index: Int, title: String?, language: String?, speechSeconds: Double) {
        self.index = index
        self.title = title
        self.language = language
        self.speechSeconds = speechSeconds
    }

    enum CodingKeys: String, CodingKey {
        case index, title, language
        case speechSeconds = "speech_seconds"
    }
}
