import AudioMeasures
import DataMeasures
import DatasetReader
import Foundation
import QuorumCore

/// The samples of a short recording, mixed down to one channel.
package struct DecodedRecording {
    private static let maxMinutes = 10
    private static let rates = 1000...192_000

    private var samples: [Float] = []
    private var rate = 0

    /// - Throws: `CommandFailure` if the file is not a recording or is too long.
    package init(at path: String) throws {
        var samples = [Float]()
        var rate = 0
        var isTooLong = false
        do {
            try AudioFileReader().read(.file(path)) { block in
                rate = block.rate
                isTooLong = samples.count > Self.maxMinutes * 60 * min(rate, Self.rates.upperBound)
                guard !isTooLong else { return }
                for start in stride(from: 0, to: block.samples.count, by: block.channels) {
                    samples.append(block.samples[start..<start + block.channels].reduce(0, +) / Float(block.channels))
                }
            }
        } catch {
            samples = []
        }
        guard !isTooLong else {
            throw CommandFailure(
                "too_long", explanation: "The recording is longer than \(Self.maxMinutes) minutes; use a part of it.")
        }
        guard !samples.isEmpty, Self.rates.contains(rate) else {
            throw CommandFailure(
                "no_sound",
                explanation: "The file has no audio that can be read; choose a recording such as WAV, FLAC or MP3.")
        }
        self.samples = samples
        self.rate = rate
    }

    /// Writes a WAV file of 32-bit floating-point samples.
    package func write(to path: String) throws {
        var file = Data()
        func append<Number: FixedWidthInteger>(_ numbers: Number...) {
            for number in numbers { withUnsafeBytes(of: number.littleEndian) { file.append(contentsOf: $0) } }
        }
        let length = UInt32(samples.count * 4)
        file += "RIFF".utf8
        append(36 + length)
        file += "WAVEfmt ".utf8
        append(UInt32(16))
        // The format (floating point) and the channels, the samples and bytes a second, the bytes and bits a sample.
        append(UInt16(3), 1)
        append(UInt32(rate), UInt32(rate * 4))
        append(UInt16(4), 32)
        file += "data".utf8
        append(length)
        samples.withUnsafeBytes { file.append(contentsOf: $0) }
        try file.write(to: URL(filePath: path))
    }
}
