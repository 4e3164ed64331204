import AudioFeatures
import Foundation
import QuorumCore
import ServiceRecords

/// Joins adjacent chunks into the audio that speech models take: a 16 kHz, 16-bit mono WAV file.
package enum AudioWindow {
    private static let sampleRate = 16_000

    /// The number of items in the next window. At least 1.
    static func length(atStartOf items: ArraySlice<ModelItem>, maxSeconds: Int) -> Int {
        var (length, lengthAtPause, seconds) = (0, 0, 0.0)
        for index in items.indices {
            guard let span = items[index].audio else { break }
            guard length == 0 || items[index].follows(items[index - 1]) else { break }
            seconds += span.duration
            // End at a pause if there is one, because a forced cut may split a word.
            if seconds > Double(maxSeconds) { return max(1, lengthAtPause > 0 ? lengthAtPause : length) }
            length += 1
            if span.cut != .forced { lengthAtPause = length }
        }
        return max(1, length)
    }

    static func chunks(of items: [ModelItem]) throws(ModelError) -> [AudioSpan] {
        let chunks = items.compactMap(\.audio)
        guard chunks.count == items.count else { throw ModelError(.unreadableAudio, detail: "the item is a text") }
        return chunks
    }

    /// - Parameter paths: The chunks' files, in time order.
    package static func wav(joining paths: [String]) throws(ModelError) -> [UInt8] {
        do {
            let chunks = try paths.map { try Waveform(decoding: [UInt8](Data(contentsOf: URL(filePath: $0)))) }
            let joined = Waveform(
                samples: chunks.flatMap(\.samples), sampleRate: chunks.first?.sampleRate ?? sampleRate)
            return try joined.resampled(to: sampleRate).wavFile
        } catch WaveformError.undecodable(let reason), WaveformError.resamplingFailed(let reason) {
            throw ModelError(.unreadableAudio, detail: reason)
        } catch {
            throw ModelError(.unreadableAudio, detail: "its file is missing")
        }
    }
}
