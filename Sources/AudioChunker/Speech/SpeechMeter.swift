/// Measures how much speech an audio stream has, without cutting it.
struct SpeechMeter {
    /// A long stream is judged by this many excerpts, which are spread evenly over it.
    private static let excerptCount = 12
    private static let excerptSeconds = 10.0

    let input: ChunkInput
    let detector: SpeechDetector
    let cancellation: Cancellation

    /// The seconds of speech in a stream.
    struct Reading {
        let seconds: Double
        let isEstimate: Bool
    }

    /// Returns the speech in a stream. A stream that cannot be decoded has none.
    ///
    /// - Parameter mayEstimate: Whether excerpts are enough for a long stream.
    func measure(stream: Int, mayEstimate: Bool) throws(ChunkingError) -> Reading {
        do {
            let file = try MediaFile(path: input.path, name: input.name, stream: stream)
            guard mayEstimate, let duration = file.containerDuration,
                duration > Double(Self.excerptCount) * Self.excerptSeconds
            else { return Reading(seconds: try listen(to: file, at: [nil]).speech, isEstimate: false) }
            let step = duration / Double(Self.excerptCount)
            let starts = (0..<Self.excerptCount).map { (Double($0) + 0.5) * step - Self.excerptSeconds / 2 }
            let (speech, total) = try listen(to: file, at: starts)
            // An excerpt after the stream's end has no audio, but still stands for its part of the file.
            let sampled = max(total, Double(Self.excerptCount) * Self.excerptSeconds)
            return Reading(seconds: speech / sampled * duration, isEstimate: true)
        } catch  where error.code == .undecodable {
            return Reading(seconds: 0, isEstimate: false)
        }
    }

    /// Returns the seconds of speech and of all audio in some excerpts.
    ///
    /// - Parameter starts: The start of each excerpt in seconds, or nil for the whole stream.
    private func listen(
        to file: MediaFile, at starts: [Double?]
    ) throws(ChunkingError) -> (speech: Double, total: Double) {
        let rate = SpeechModel.sampleRate
        var scorer: SpeechScorer?
        if case .silero(let model) = detector { scorer = try SpeechScorer(model, path: input.name, rate: rate) }
        var activity = StreamingDetector(sampleRate: rate, scorer: scorer)
        var speechFrames = 0
        func add(_ samples: consuming [UInt8], _ layout: SampleLayout, _ rate: Int) throws(ChunkingError) {
            try samples.withUnsafeBufferPointer { (samples) throws(ChunkingError) in
                try layout.withMono(UnsafeRawBufferPointer(samples)) { (mono) throws(ChunkingError) in
                    try activity.process(mono)
                }
            }
            while let segment = try activity.next() { speechFrames += segment.isSpeech.count(where: \.self) }
        }
        for start in starts {
            if let start { file.seek(to: start) }
            do {
                _ = try AudioDecoder(file, rate: rate).run(
                    maxSeconds: start == nil ? .infinity : Self.excerptSeconds, cancellation: cancellation,
                    progress: { _ in }, into: add)
            } catch  where error.code == .undecodable {
                // The stream may end before the file does.
                continue
            }
        }
        guard activity.sampleCount > 0 else { return (0, 0) }
        speechFrames += try activity.last().isSpeech.count(where: \.self)
        return (Double(speechFrames) / Double(BandLevels.framesPerSecond), Double(activity.sampleCount) / Double(rate))
    }
}
