/// When somebody speaks in a stretch of audio, according to the chunker. All times are seconds.
package struct SpeechActivity: Sendable, Hashable {
    /// Shorter gaps in a waveform occur within words.
    private static let minSilence = 0.2
    /// Shorter intervals come from rounding.
    static let minInterval = 0.02
    /// No word is shorter. The chunker can take a click or the first note of music for speech.
    private static let minSpeech = 0.08
    /// The seconds that a character can take to say.
    private static let possiblePace = 0.025...0.5

    package let bounds: ClosedRange<Double>
    /// Where the chunker heard no speech, in order. This includes music and noise.
    private let pauses: [Range<Double>]
    /// Where the waveform is quiet, in order.
    let silences: [Range<Double>]

    package init(during bounds: ClosedRange<Double>, pauses: [Range<Double>], silences: [Range<Double>] = []) {
        // Taking the gaps twice clamps the ranges, and joins those that touch.
        self.pauses = pauses.gaps(in: bounds).gaps(in: bounds)
        self.silences = silences.gaps(in: bounds).gaps(in: bounds)
        self.bounds = bounds
    }

    /// Times count from the start of the chunk.
    package init(_ peaks: ChunkPeaks, duration: Double) {
        let sounds = peaks.sounds(from: 0)
        // A waveform has only 8 bits, so that of a faint recording is flat.
        let silences = sounds.isEmpty ? [] : sounds.gaps(in: 0...duration).filter { $0.seconds >= Self.minSilence }
        let pauses = peaks.pauses?.compactMap { edges -> Range<Double>? in
            edges.count == 2 && edges[0] < edges[1] ? edges[0] / 1000..<edges[1] / 1000 : nil
        }
        let speech = (pauses ?? silences).gaps(in: 0...duration).filter { $0.seconds >= Self.minSpeech }
        self.init(during: 0...duration, pauses: speech.gaps(in: 0...duration), silences: silences)
    }

    /// Puts chunks one after the other. Each must start at zero.
    package init(joining chunks: [SpeechActivity]) {
        var placed: [SpeechActivity] = []
        for chunk in chunks { placed.append(chunk.moved(by: placed.last?.bounds.upperBound ?? 0)) }
        self.init(
            during: 0...(placed.last?.bounds.upperBound ?? 0), pauses: placed.flatMap(\.pauses),
            silences: placed.flatMap(\.silences))
    }

    /// Where the chunker heard speech, in order.
    package var speech: [Range<Double>] { pauses.gaps(in: bounds) }

    package var speechSeconds: Double { speech.seconds }

    /// Where the waveform is not quiet, in order. This includes music and noise.
    package var sounds: [Range<Double>] { silences.gaps(in: bounds) }

    package func moved(by seconds: Double) -> SpeechActivity {
        func move(_ range: Range<Double>) -> Range<Double> { range.lowerBound + seconds..<range.upperBound + seconds }
        return SpeechActivity(
            during: bounds.lowerBound + seconds...bounds.upperBound + seconds, pauses: pauses.map(move),
            silences: silences.map(move))
    }

    package func clamped(to time: ClosedRange<Double>) -> SpeechActivity {
        SpeechActivity(during: time, pauses: pauses, silences: silences)
    }

    /// The pauses in the audio, given what is said in it.
    ///
    /// The chunker can take singing or a distorted voice for music. If its pauses leave too little time for the
    /// transcript, only silence counts as a pause.
    package func pauses(around transcript: String) -> [Range<Double>] {
        let length = Double(max(1, transcript.count))
        if speechSeconds / length >= Self.possiblePace.lowerBound { return pauses }
        return Self.possiblePace.contains(sounds.seconds / length) ? silences : []
    }
}

extension Range<Double> {
    package var seconds: Double { upperBound - lowerBound }
}

extension [Range<Double>] {
    package var seconds: Double { reduce(0) { $0 + $1.seconds } }

    /// The parts of `time` that none of these sorted ranges covers.
    package func gaps(in time: ClosedRange<Double>) -> [Range<Double>] {
        var gaps: [Range<Double>] = []
        var start = time.lowerBound
        for range in self where range.upperBound > start {
            guard range.lowerBound < time.upperBound else { break }
            if range.lowerBound - start >= SpeechActivity.minInterval { gaps.append(start..<range.lowerBound) }
            start = range.upperBound
        }
        if time.upperBound - start >= SpeechActivity.minInterval { gaps.append(start..<time.upperBound) }
        return gaps
    }
}
