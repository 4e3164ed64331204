internal import Foundation

/// Measures integrated loudness in LUFS (ITU-R BS.1770-4, EBU R 128).
///
/// Assumes the usual channel order. In 5.1, the LFE channel is ignored and the surround channels have weight 1.41.
struct Loudness {
    /// The K-weighting filter: a shelf that models the head, followed by a high-pass.
    private struct Filter {
        private let shelf: Biquad
        private let highPass: Biquad
        /// The last two values before, between and after the stages.
        private var inputs = (0.0, 0.0)
        private var shelved = (0.0, 0.0)
        private var outputs = (0.0, 0.0)

        init(rate: Int) {
            shelf = .headShelf(rate: Double(rate))
            highPass = .highPass(rate: Double(rate))
        }

        mutating func weigh(_ sample: Double) -> Double {
            let middle = shelf.apply(sample, inputs: inputs, outputs: shelved)
            let result = highPass.apply(middle, inputs: shelved, outputs: outputs)
            (inputs, shelved, outputs) = ((sample, inputs.0), (middle, shelved.0), (result, outputs.0))
            return result
        }
    }

    private let stepLength: Int
    private let weights: [Double]
    private var filters: [Filter]
    private var filled = 0
    /// The weighted energy of each channel in the current step.
    private var energies: [Double]
    /// The weighted energy of each 100 ms step.
    private var steps: [Double] = []

    init(rate: Int, channels: Int) {
        stepLength = max(1, (rate + 5) / 10)
        filters = Array(repeating: Filter(rate: rate), count: channels)
        energies = Array(repeating: 0, count: channels)
        weights = (0..<channels).map { channel in
            guard channels >= 5 else { return 1 }
            return channels >= 6 && channel == 3 ? 0 : channel >= channels - 2 ? 1.41 : 1
        }
    }

    /// Adds interleaved samples.
    mutating func add(_ samples: UnsafeBufferPointer<Float>) {
        let channels = filters.count
        var index = 0
        while index + channels <= samples.count {
            let frames = min(stepLength - filled, (samples.count - index) / channels)
            for channel in 0..<channels {
                let weight = weights[channel]
                var (filter, sum) = (filters[channel], energies[channel])
                for frame in 0..<frames {
                    let filtered = filter.weigh(Double(samples[index &+ frame &* channels &+ channel]))
                    sum += weight * filtered * filtered
                }
                (filters[channel], energies[channel]) = (filter, sum)
            }
            index += frames * channels
            filled += frames
            if filled == stepLength {
                steps.append(energies.reduce(0, +))
                (energies, filled) = (energies.map { _ in 0 }, 0)
            }
        }
    }

    /// The gated loudness, or nil if the audio is shorter than 400 ms or stays below -70 LUFS.
    var integrated: Double? {
        guard steps.count >= 4 else { return nil }
        let length = Double(4 * stepLength)
        let blocks: [Double] = (3..<steps.count).map { steps[$0 - 3...$0].reduce(0, +) / length }
        // Apply the absolute gate at -70 LUFS, then the relative gate 10 dB below the mean of the remaining blocks.
        guard let loud = Self.mean(blocks, above: Self.energy(-70)),
            let gated = Self.mean(blocks, above: max(Self.energy(-70), loud * 0.1))
        else { return nil }
        return -0.691 + 10 * log10(gated)
    }

    private static func energy(_ loudness: Double) -> Double { pow(10, (loudness + 0.691) / 10) }

    private static func mean(_ blocks: [Double], above gate: Double) -> Double? {
        let kept = blocks.filter { $0 > gate }
        return kept.isEmpty ? nil : kept.reduce(0, +) / Double(kept.count)
    }
}

/// A second-order IIR filter in direct form I, where a result waits only two operations for the previous one.
private struct Biquad {
    let b: (Double, Double, Double)
    let a: (Double, Double)

    @inline(__always)
    func apply(_ sample: Double, inputs: (Double, Double), outputs: (Double, Double)) -> Double {
        let forward: Double = b.0 * sample + b.1 * inputs.0 + b.2 * inputs.1
        return forward - a.1 * outputs.1 - a.0 * outputs.0
    }

    /// The first K-weighting stage at any sample rate, from the bilinear transform of its analogue prototype. The
    /// constants reproduce the standard's coefficients at 48 kHz.
    static func headShelf(rate: Double) -> Biquad {
        let k = tan(.pi * 1681.974450955533 / rate)
        let q = 0.7071752369554196
        let high = pow(10, 3.999843853973347 / 20)
        let band = pow(high, 0.4996667741545416)
        let scale = 1 + k / q + k * k
        let (square, middle) = (k * k, band * k / q)
        let b0: Double = (high + middle + square) / scale
        let b1: Double = 2 * (square - high) / scale
        let b2: Double = (high - middle + square) / scale
        return Biquad(b: (b0, b1, b2), a: (2 * (square - 1) / scale, (1 - k / q + square) / scale))
    }

    /// The second K-weighting stage.
    static func highPass(rate: Double) -> Biquad {
        let k = tan(.pi * 38.13547087602444 / rate)
        let q = 0.5003270373238773
        let scale = 1 + k / q + k * k
        return Biquad(b: (1, -2, 1), a: (2 * (k * k - 1) / scale, (1 - k / q + k * k) / scale))
    }
}
