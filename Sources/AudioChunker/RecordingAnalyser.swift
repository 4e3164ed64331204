import QuorumCore

/// Consumes decoded audio: spools the samples, writes the waveform, detects speech, and plans the cuts.
struct RecordingAnalyser {
    private let chunker: Chunker
    private let name: String
    private let files: SideFiles
    private let spool: SampleSpool
    private let write: ChunkSink?
    private var layout = SampleLayout()
    private var rate = 0
    private var detector: StreamingDetector?
    private var plan: RecordingPlan?
    private var waveform: SourceWaveform?
    /// The number of chunks passed to `write`.
    private var emittedCount = 0

    /// Receives a final chunk with its index and speech flags.
    typealias ChunkSink =
        @Sendable (PlannedChunk, _ ordinal: Int, SpeechFrames, SampleLayout, _ rate: Int) throws(ChunkingError) -> Void

    /// Where to write what is found on the way; nil for what is not wanted.
    struct SideFiles {
        var waveformFolder: String?
        var speechPath: String?
    }

    /// - Parameters:
    ///   - name: The name to use in errors.
    ///   - write: Called with each chunk as soon as its bounds are final.
    init(_ chunker: Chunker, name: String, files: SideFiles, spool: SampleSpool, write: ChunkSink?) {
        self.chunker = chunker
        self.name = name
        self.files = files
        self.spool = spool
        self.write = write
    }

    /// - Parameter jumps: The jumps of the timestamps that the decoder has met since the previous block.
    mutating func process(
        _ samples: [UInt8], _ layout: SampleLayout, rate: Int, jumps: [Timeline.Jump]
    ) throws(ChunkingError) {
        if detector == nil { try begin(layout, rate) }
        plan?.add(jumps)
        try samples.withUnsafeBufferPointer { (samples) throws(ChunkingError) in
            let bytes = UnsafeRawBufferPointer(samples)
            try spool.append(bytes)
            try waveform?.add(bytes, layout)
            try layout.withMono(bytes) { (mono) throws(ChunkingError) in try detector?.process(mono) }
        }
        while let segment = try detector?.next() { try cut(segment) }
    }

    /// Returns the finished plan, or nil if there was no audio. Call it once.
    mutating func finish() throws(ChunkingError) -> RecordingPlan? {
        guard let last = try detector?.last(), let sampleCount = detector?.sampleCount else { return nil }
        try waveform?.finish()
        try cut(last)
        try plan?.finish(sampleCount: sampleCount) { (range) throws(ChunkingError) in try spool.mono(range, layout) }
        try emitFinalChunks()
        return plan
    }

    /// Creates the stages that depend on the audio's format, which is known only from the first block.
    private mutating func begin(_ layout: SampleLayout, _ rate: Int) throws(ChunkingError) {
        (self.layout, self.rate) = (layout, rate)
        detector = StreamingDetector(sampleRate: rate, scorer: try scorer(rate))
        plan = RecordingPlan(
            chunker.settings, minPause: min(chunker.settings.pause, chunker.dropSilence ?? .infinity),
            sampleRate: rate)
        if let folder = files.waveformFolder { waveform = try SourceWaveform(folder: folder, channels: 1, rate: rate) }
    }

    private func scorer(_ rate: Int) throws(ChunkingError) -> SpeechScorer? {
        guard case .silero(let model) = chunker.detector else { return nil }
        guard let path = files.speechPath else { return try SpeechScorer(model, path: name, rate: rate) }
        let table = try SpeechCSVWriter(creating: path)
        return try SpeechScorer(model, path: name, rate: rate, table: table)
    }

    private mutating func cut(_ segment: DetectedSegment) throws(ChunkingError) {
        try plan?.add(segment, sampleCount: detector?.sampleCount ?? 0) { (range) throws(ChunkingError) in
            try spool.mono(range, layout)
        }
        try emitFinalChunks()
    }

    private mutating func emitFinalChunks() throws(ChunkingError) {
        guard let write, let plan else { return }
        while emittedCount < plan.chunks.count {
            let chunk = plan.chunks[emittedCount]
            let speech = SpeechFrames(plan.isSpeech, covering: chunk.samples, rate: rate)
            try write(chunk, emittedCount, speech, layout, rate)
            emittedCount += 1
        }
    }
}
