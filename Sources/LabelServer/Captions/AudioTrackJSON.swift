import LabelServices
import QuorumCore

/// One of the audio tracks of a recording or video.
struct AudioTrackJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "AudioTrack"

    /// The value of `track` that chooses this track, counted from 0.
    let index: Int
    /// The title that the file gives the track, or null.
    @Nullable var title: String?
    /// The language that the file gives the track, or null.
    @Nullable var language: String?
    /// The seconds of speech in the track. For a long file, this is an estimate.
    let speechSeconds: Double

    init(_ track: AudioTrack) {
        index = track.index
        title = track.title
        language = track.language
        speechSeconds = track.speechSeconds
    }
}
