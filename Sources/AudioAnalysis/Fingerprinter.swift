internal import Foundation

/// Computes an acoustic fingerprint (Haitsma and Kalker 2002) from a stream of mono samples.
///
/// Each frame becomes a 32-bit word with one bit per pair of adjacent frequency bands. The bit is set if their power
/// difference rose since the previous frame.
struct Fingerprinter {
    /// The analysis sample rate in Hz. `hop` and `length` are the frame step and frame size in samples.
    private static let rate = 8000
    private static let hop = 128
    private static let length = 2048
    private static let bands = 33
    /// The speech band in Hz, which telephone lines and codecs preserve.
    private static let range = 300.0...3000.0
    /// The FFT bins that delimit the logarithmically spaced bands.
    private static let edges: [Int] = (0...bands).map { index in
        let octaves = log2(range.upperBound / range.lowerBound) * Double(index) / Double(bands)
        return Int((range.lowerBound * exp2(octaves) * Double(length) / Double(rate)).rounded())
    }

    private var downsampler: Downsampler
    private let spectrum = PowerSpectrum(length: length)
    /// The pending samples. Half a frame of silence pads each end of the recording.
    private var buffer: [Float] = Array(repeating: 0, count: length / 2)
    private var bins: [Float] = Array(repeating: 0, count: length / 2 + 1)
    /// The power differences between adjacent bands in the previous frame. Empty before the first frame.
    private var differences: [Float] = []
    private var words: [UInt32] = []
    private var powers: [Float] = []

    init(rate: Int) { downsampler = Downsampler(from: rate, to: Self.rate) }

    mutating func add(_ samples: [Float]) {
        downsampler.add(samples, to: &buffer)
        processFullFrames()
    }

    mutating func finish() -> Fingerprint {
        buffer.append(contentsOf: repeatElement(0, count: Self.length / 2))
        processFullFrames()
        let loudest = powers.max() ?? 0
        // An active frame is within 40 dB of the loudest and above an absolute floor.
        return Fingerprint(words: words[...], isActive: powers.map { $0 > loudest * 1e-4 && $0 > 1e-6 }[...])
    }

    private mutating func processFullFrames() {
        var start = 0
        while start + Self.length <= buffer.count {
            for index in bins.indices { bins[index] = 0 }
            buffer.withUnsafeBufferPointer { spectrum.add($0.baseAddress! + start, to: &bins) }
            appendFrame()
            start += Self.hop
        }
        buffer.removeFirst(start)
    }

    /// Appends the word for the spectrum in `bins`.
    private mutating func appendFrame() {
        let isFirst = differences.isEmpty
        if isFirst { differences = Array(repeating: 0, count: Self.bands - 1) }
        var word: UInt32 = 0
        var upper = power(0)
        var sum = upper
        for band in 0..<Self.bands - 1 {
            let lower = upper
            upper = power(band + 1)
            sum += upper
            let difference = lower - upper
            if difference > differences[band] { word |= 1 << UInt32(band) }
            differences[band] = difference
        }
        guard !isFirst else { return }
        words.append(word)
        powers.append(sum)
    }

    private func power(_ band: Int) -> Float {
        var sum: Float = 0
        for bin in Self.edges[band]..<Self.edges[band + 1] { sum += bins[bin] }
        return sum
    }
}
