import QuorumCore
package import ServiceRecords

extension AudioSpan {
    /// The storage key of the chunk's waveform, which is stored next to its audio.
    package var peaksKey: String { Self.peaksKey(of: mediaKey) }

    package static func peaksKey(of mediaKey: String) -> String {
        mediaKey[..<(mediaKey.lastIndex(of: ".") ?? mediaKey.endIndex)] + ".peaks.json"
    }
}
