public import DatasetReader

/// An audio decoder. This module has none of its own, so callers supply one in `MeasureSettings`.
public protocol AudioReading: Sendable {
    /// Passes the samples to `body` in order, in blocks of any length.
    ///
    /// The samples must not depend on where the recording is stored or which lossless format it uses.
    func read(_ recording: Recording, _ body: (AudioBlock) -> Void) throws(DatasetError)
}

/// Consecutive samples of a recording.
public struct AudioBlock: Sendable {
    /// Interleaved samples, with full scale at ±1.
    public let samples: [Float]
    public let channels: Int
    /// The sample rate in Hz.
    public let rate: Int

    public init(samples: [Float], channels: Int, rate: Int) {
        self.samples = samples
        self.channels = channels
        self.rate = rate
    }
}
