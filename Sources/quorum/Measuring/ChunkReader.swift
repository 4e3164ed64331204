import AudioFeatures
import AudioMeasures
import DataMeasures
import DatasetReader
import Foundation

/// Decodes stored chunks. Most are short FLAC files, which FFmpeg is slow to open.
struct ChunkReader: AudioReading {
    /// Longer recordings are streamed by FFmpeg, so that memory does not grow with them.
    private static let maxSamples = 1 << 21
    private static let maxBytes = 3 * maxSamples
    /// Short enough to stay in the processor's cache while it is measured.
    private static let blockLength = 1 << 14

    func read(_ recording: Recording, _ body: (AudioBlock) -> Void) throws(MeasureError) {
        guard let waveform = Self.decodeWhole(recording) else { return try AudioFileReader().read(recording, body) }
        for start in stride(from: 0, to: waveform.samples.count, by: Self.blockLength) {
            let samples = Array(waveform.samples[start...].prefix(Self.blockLength))
            body(AudioBlock(samples: samples, channels: 1, rate: waveform.sampleRate))
        }
    }

    private static func decodeWhole(_ recording: Recording) -> Waveform? {
        func decode(_ bytes: UnsafeRawBufferPointer) -> Waveform? {
            Waveform(monoFLAC: bytes, maxSamples: maxSamples)
        }
        switch recording {
        case .bytes(let bytes): return bytes.withUnsafeBytes(decode)
        case .section: return nil
        case .file(let path):
            var status = stat()
            guard stat(path, &status) == 0, (1...maxBytes).contains(status.st_size) else { return nil }
            return FileManager.default.contents(atPath: path)?.withUnsafeBytes(decode)
        }
    }
}
