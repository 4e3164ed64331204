/// The content of a chunk's `.peaks.json`: its waveform, and the pauses that the chunker found.
package struct ChunkPeaks: Decodable, Sendable {
    private enum CodingKeys: String, CodingKey {
        case channels, data, pauses
        case sampleRate = "sample_rate"
        case samplesPerPixel = "samples_per_pixel"
    }

    /// The start and end of each, in milliseconds. Nil after a cut was moved, and in files of early releases.
    let pauses: [[Double]]?
    private let channels: Int
    private let sampleRate: Double
    private let samplesPerPixel: Double
    /// The minimum and maximum of each channel, for each pixel.
    private let data: [Int]

    /// The pixels that are well above the chunk's noise, and not far below its speech.
    package func sounds(from start: Double) -> [Range<Double>] {
        let width = 2 * max(channels, 1)
        let seconds = max(samplesPerPixel, 1) / max(sampleRate, 1)
        let levels = stride(from: 0, to: data.count, by: width).map { first in
            Double(data[first...].prefix(width).map(\.magnitude).max() ?? 0)
        }
        let sorted = levels.sorted()
        guard !sorted.isEmpty else { return [] }
        let noise = sorted[sorted.count / 10]
        let speech = sorted[sorted.count * 19 / 20]
        let threshold = max(1, speech / 6, min(2.5 * noise, speech / 2))
        return levels.indices.filter { levels[$0] >= threshold }.map {
            start + Double($0) * seconds..<start + Double($0 + 1) * seconds
        }
    }
}
