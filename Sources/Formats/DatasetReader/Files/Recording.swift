internal import TableIO

/// The location of a recording's bytes.
public enum Recording: Sendable, Hashable {
    case file(String)
    /// A part of a file, such as a member of a tar archive.
    case section(of: String, Range<Int>)
    case bytes([UInt8])

    /// Whether a file is named like a recording.
    package static func isRecording(_ path: String) -> Bool { MediaFileType(path: path) == .recording }
}
