import QuorumCore

/// The bounds of a chunk, before it is written.
struct PlannedChunk: Sendable, Equatable {
    /// Samples of the decoded stream.
    let samples: Range<Int64>
    /// Why the chunk ends where it does.
    let cut: CutKind
    /// The length in seconds of the pause at the chunk's end, or 0 if there is none.
    var cutPause: Double
    let confidence: Double
}

/// Plans a recording's chunks while it is being decoded. Every sample ends up in exactly one chunk.
struct RecordingPlan {
    /// Reads samples of the recording as 16-bit mono, to place cuts exactly.
    typealias Reader = (Range<Int64>) throws(ChunkingError) -> [Int16]

    /// The chunks that are final so far, in time order.
    private(set) var chunks: [PlannedChunk] = []
    /// All pauses of at least `minPause`, in absolute frames.
    private(set) var pauses: [Pause] = []
    /// Whether each frame is speech.
    private(set) var isSpeech = FrameFlags()

    private let settings: ChunkingSettings
    private let minPause: Double
    private let sampleRate: Int
    /// How far, in seconds, the refiner may move a planned cut.
    private let slack: Double
    private var planner: CutPlanner
    private var jumpCuts: JumpCuts
    private let refiner: CutRefiner
    /// The first sample of the next chunk.
    private var start: Int64 = 0

    /// - Parameter minPause: The minimum length in seconds for `pauses`. It does not affect the cuts.
    init(_ settings: ChunkingSettings, minPause: Double, sampleRate: Int) {
        slack = min(0.01, settings.maximum / 50)
        self.settings = settings
        self.minPause = minPause
        self.sampleRate = sampleRate
        planner = CutPlanner(settings, slack: slack)
        jumpCuts = JumpCuts(sampleRate: sampleRate, maxChunkSeconds: settings.maximum)
        refiner = CutRefiner(sampleRate: sampleRate, slack: slack)
    }

    /// Adds jumps of the timestamps, before the segment that contains them.
    mutating func add(_ jumps: [Timeline.Jump]) { jumpCuts.add(jumps) }

    /// Adds the next segment.
    ///
    /// - Parameter sampleCount: The number of samples that `read` can provide.
    mutating func add(_ segment: DetectedSegment, sampleCount: Int64, _ read: Reader) throws(ChunkingError) {
        isSpeech.append(contentsOf: segment.isSpeech)
        record(Pause.all(in: segment, minSeconds: minPause), from: segment.first)
        var candidates = CutProposer(segment: segment, settings: settings).candidates()[...]
        let end = min(sampleCount, BandLevels.firstSample(ofFrame: segment.frames.upperBound, rate: sampleRate))
        for jump in jumpCuts.takeCuts(before: end) where jump > start {
            let frame = SpeechFrames.frame(of: jump, sampleRate)
            for candidate in candidates.prefix(while: { $0.frame < frame }) { planner.add(candidate) }
            candidates = candidates.drop { $0.frame <= frame }
            try cut(atJump: jump, inFrame: frame, read)
        }
        for candidate in candidates { planner.add(candidate) }
        try cut(planner.takeFinalCuts(), sampleCount, read)
    }

    /// Makes the remaining cuts. Call it once, after the last segment.
    mutating func finish(sampleCount: Int64, _ read: Reader) throws(ChunkingError) {
        try cut(planner.finish(frameCount: max(1, isSpeech.count)), sampleCount, read)
        chunks.append(PlannedChunk(samples: start..<sampleCount, cut: .end, cutPause: 0, confidence: 1))
        measureCutPauses()
    }

    /// Ends a chunk exactly at a jump, and plans what follows as if a recording started there.
    private mutating func cut(atJump jump: Int64, inFrame frame: Int, _ read: Reader) throws(ChunkingError) {
        try cut(planner.finish(frameCount: frame + 1), jump, read)
        let splitsSpeech = isSpeech[frame - 1] && isSpeech[frame]
        chunks.append(
            PlannedChunk(
                samples: start..<jump, cut: splitsSpeech ? .forced : .pause, cutPause: 0,
                confidence: splitsSpeech ? 0 : 1))
        start = jump
        planner = CutPlanner(settings, slack: slack, firstFrame: frame)
    }

    /// Corrects `cutPause` for cuts in a silence that spans several segments.
    private mutating func measureCutPauses() {
        var remainingPauses = pauses[...]
        for index in chunks.indices where chunks[index].cut == .pause {
            let frame = SpeechFrames.frame(of: chunks[index].samples.upperBound, sampleRate)
            while let pause = remainingPauses.first, pause.frames.upperBound <= frame { remainingPauses.removeFirst() }
            if let pause = remainingPauses.first, pause.frames.contains(frame), pause.seconds > chunks[index].cutPause {
                chunks[index].cutPause = pause.seconds
            }
        }
    }

    /// Stores pauses in absolute frames, and merges one that continues from the previous segment.
    private mutating func record(_ found: [Pause], from first: Int) {
        for var pause in found {
            pause.frames = first + pause.frames.lowerBound..<first + pause.frames.upperBound
            if let last = pauses.last, last.frames.upperBound == pause.frames.lowerBound {
                pauses[pauses.count - 1] = last.joined(pause)
            } else {
                pauses.append(pause)
            }
        }
    }

    /// Refines each cut from a 10 ms frame to an exact sample, and ends a chunk there.
    private mutating func cut(_ cuts: [CutCandidate], _ sampleCount: Int64, _ read: Reader) throws(ChunkingError) {
        for cut in cuts {
            let middle = refiner.middle(ofFrame: cut.frame)
            let from = max(0, middle - Int64(2 * refiner.maxShift + 1))
            let nearbySamples = try read(from..<min(sampleCount, middle + Int64(2 * refiner.maxShift + 1)))
            let end = from + Int64(refiner.refine(nearbySamples, centre: Int(middle - from)))
            guard end > start, end < sampleCount else { continue }
            chunks.append(
                PlannedChunk(samples: start..<end, cut: cut.kind, cutPause: cut.pause, confidence: cut.confidence))
            start = end
        }
    }
}
