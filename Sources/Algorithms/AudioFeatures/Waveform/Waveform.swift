/// A mono recording in memory.
package struct Waveform: Sendable {
    /// Full scale is -1...1. Resampling can overshoot it.
    package let samples: [Float]
    package let sampleRate: Int

    package init(samples: [Float], sampleRate: Int) {
        self.samples = samples
        self.sampleRate = sampleRate
    }

    /// The mean square of the samples in each frame. The last frame is padded with silence.
    package func powers(frameLength: Int) -> [Float] {
        stride(from: 0, to: samples.count, by: frameLength).map { first in
            samples[first...].prefix(frameLength).reduce(0) { $0 + $1 * $1 } / Float(frameLength)
        }
    }
}

/// A failure to decode or resample, with the library's reason.
package enum WaveformError: Error {
    case undecodable(String)
    case resamplingFailed(String)
}
