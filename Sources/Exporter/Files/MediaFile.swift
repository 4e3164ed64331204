internal import QuorumCore

/// A recording in memory.
package struct MediaFile: Sendable {
    let encoding: MediaEncoding
    let bytes: [UInt8]

    /// - Parameter name: The file's name, for error messages.
    /// - Parameter chunk: A description of the chunk, for error messages.
    init(_ bytes: [UInt8], name: String, chunk: String) throws(ExportError) {
        guard let encoding = MediaEncoding(detecting: bytes) else {
            throw ExportError(
                .badMedia, chunk, "its recording \(name) is neither FLAC nor WAV",
                remedy: "restore the file from a backup of the data folder, then export again")
        }
        self.encoding = encoding
        self.bytes = bytes
    }
}

/// A recording's file format, detected from its magic bytes. The raw value is the file extension.
enum MediaEncoding: String, Sendable {
    case flac, wav

    init?(detecting bytes: [UInt8]) {
        if bytes.starts(with: "fLaC".utf8) {
            self = .flac
        } else if bytes.starts(with: "RIFF".utf8), bytes.dropFirst(8).starts(with: "WAVE".utf8) {
            self = .wav
        } else {
            return nil
        }
    }
}
