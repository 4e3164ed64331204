public import QuorumCore

/// A summary of a chunked source, stored as `source.json`.
public struct SourceReport: Sendable, Equatable, Codable {
    public var kind: MediaKind
    /// The source's name.
    public var source: String
    public var sha256: String
    /// The decoded duration in seconds; nil for text.
    public var duration: Double?
    /// The output sample rate; nil for text.
    public var sampleRate: Int?
    /// The source's channel count before downmixing; nil for text.
    public var channels: Int?
    /// The zero-based index of the audio stream that was used, out of `audioStreams`; nil for text.
    public var stream: Int?
    public var audioStreams: Int?
    /// The audio streams of a file that has several; otherwise nil.
    public var tracks: [AudioTrack]?
    /// The output bit depth; nil for text.
    public var bitDepth: Int?
    /// What no chunk covers, by channel and in time order; nil if the settings keep everything.
    public var dropped: [DroppedSpan]?
    /// The encoding that a text was decoded from; nil for audio.
    public var encoding: String?
    /// Container and codec, such as `mp3/mp3float`, or `text`.
    public var format: String
    public var chunks: Int
    public var language: String?
    /// Non-fatal problems, such as a truncated file.
    public var warnings: [String] {
        get { warningMessages.map(\.text) }
        set { warningMessages = newValue.map(Message.init(verbatim:)) }
    }
    package var warningMessages: [Message]
    /// Descriptions of the parts that could not be decoded.
    public var decoderErrors: [String]

    /// The warnings and the damaged parts.
    package var problems: [Message] { warningMessages + decoderErrors.map { "damaged \($0)" } }

    enum CodingKeys: String, CodingKey {
        case kind, source, sha256, duration, channels, format, chunks, language
        case warningMessages = "warnings"
        case stream, tracks, dropped, encoding
        case sampleRate = "sample_rate"
        case audioStreams = "audio_streams"
        case bitDepth = "bit_depth"
        case decoderErrors = "decoder_errors"
    }
}

/// A stretch that was left out: a silence, or a gap between given segments.
public struct DroppedSpan: Sendable, Equatable, Codable {
    /// Samples `[startSample, endSample)` of the decoded stream.
    public var startSample: Int64
    public var endSample: Int64
    /// Seconds on the source's own timeline.
    public var start: Double
    public var end: Double
    /// The zero-based channel, if channels were cut on their own.
    public var channel: Int?

    enum CodingKeys: String, CodingKey {
        case start, end, channel
        case startSample = "start_sample"
        case endSample = "end_sample"
    }
}
