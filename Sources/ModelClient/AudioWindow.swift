import AudioFeatures
import Foundation
import QuorumCore

/// Joins adjacent chunks into the audio that speech models take: a 16 kHz, 16-bit mono WAV file.
package enum AudioWindow {
    private static let sampleRate = 16_000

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
