internal import AudioFeatures
internal import QuorumCore
internal import ServiceRecords

/// A model input that an export can compute from each recording.
package enum FeatureKind: String, Sendable, Codable, CaseIterable {
    case whisper80 = "whisper-80"
    case whisper128 = "whisper-128"
    case wav2vec2

    package var isWhisper: Bool { melBands != nil }

    /// The number of mel bands, or nil if the input is a waveform.
    var melBands: Int? {
        switch self {
        case .whisper80: 80
        case .whisper128: 128
        case .wav2vec2: nil
        }
    }
}

/// The element type of a feature array. The raw value is its name in NumPy and `datasets`.
package enum FeatureDType: String, Sendable, Codable, CaseIterable {
    case float32, float16

    var byteWidth: Int { self == .float32 ? 4 : 2 }
}

/// Which features an export computes, and at what precision it stores them.
package struct FeatureOptions: Sendable, Hashable, Codable {
    /// The sample rate that Whisper and wav2vec2 both expect.
    static let sampleRate = LogMelSpectrogram.sampleRate

    package let kind: FeatureKind
    package let dtype: FeatureDType
    /// Whether to leave out the examples that exceed Whisper's limits. Nil rather than false, so that manifests omit it.
    let omitTooLong: Bool?

    package init(kind: FeatureKind, dtype: FeatureDType = .float32, omitTooLong: Bool = false) {
        self.kind = kind
        self.dtype = dtype
        self.omitTooLong = omitTooLong ? true : nil
    }

    /// The name of the model's argument in `transformers`.
    var columnName: String { kind.melBands == nil ? "input_values" : "input_features" }

    /// A description of the column for the dataset card.
    var meaning: String {
        kind.melBands.map { "Whisper's log-mel spectrogram with \($0) bands, padded or truncated to 30 s." }
            ?? "The waveform at 16 kHz with zero mean and unit variance, as wav2vec2 expects it."
    }

    /// The shape of every array, or nil if arrays have one dimension whose length depends on the recording.
    var fixedShape: [Int]? { kind.melBands.map { [$0, LogMelSpectrogram.frameCount] } }

    func shape(for span: AudioSpan) -> [Int] { fixedShape ?? [span.sampleCount(at: Self.sampleRate)] }

    /// The size of a recording's array, without a `.npy` header.
    func byteCount(for span: AudioSpan) -> Int { shape(for: span).reduce(dtype.byteWidth, *) }

    /// Whether the features omit the end of a recording.
    func truncates(_ span: AudioSpan) -> Bool {
        kind.isWhisper && span.sampleCount(at: Self.sampleRate) > LogMelSpectrogram.maxSamples
    }

    /// The warning for an export in which `count` recordings were truncated, or nil if none were.
    package static func truncationWarning(count: Int) -> String? {
        guard count > 0 else { return nil }
        return """
            \(count == 1 ? "1 recording is" : "\(count) recordings are") longer than 30 s. Whisper's features cover \
            only the first 30 s, but the label covers the whole recording. Quorum's training script leaves such \
            examples out. For other trainers, export with --omit-too-long.
            """
    }
}

extension AudioSpan {
    /// The number of samples in the recording after resampling to `rate`.
    func sampleCount(at rate: Int) -> Int {
        Waveform.resampledCount(Int(endSample - startSample), from: sampleRate, to: rate)
    }
}
