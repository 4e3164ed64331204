/// Chooses the jumps of the timestamps at which a chunk must end.
///
/// A word's time is its chunk's start plus its offset in the samples, so a jump inside a chunk makes later words early.
struct JumpCuts {
    /// The seconds by which the jumps inside one chunk may shift its words. Jitter and clock drift stay below this.
    static let tolerance = 0.1
    /// Where jumps follow each other closely, the cuts are at least this many seconds apart.
    static let spacing = 1.0

    private let sampleRate: Double
    private let maxChunkSeconds: Double
    private var waiting: ArraySlice<Timeline.Jump> = []
    /// The jumps since the last cut that may share a chunk with the next jump, and the sum of their seconds.
    private var passed: ArraySlice<Timeline.Jump> = []
    private var shift = 0.0
    private var lastCut: Int64 = 0

    init(sampleRate: Int, maxChunkSeconds: Double) {
        self.sampleRate = Double(sampleRate)
        self.maxChunkSeconds = maxChunkSeconds
    }

    mutating func add(_ jumps: [Timeline.Jump]) { waiting += jumps }

    /// Removes and returns the cuts before a sample. The jumps of the `spacing` seconds after it must have been added.
    mutating func takeCuts(before end: Int64) -> [Int64] {
        var cuts: [Int64] = []
        while let jump = waiting.first, jump.sample < end {
            waiting.removeFirst()
            while let oldest = passed.first, seconds(from: oldest.sample, to: jump.sample) > maxChunkSeconds {
                shift -= passed.removeFirst().seconds
            }
            passed.append(jump)
            shift += jump.seconds
            let startsLongStretch = seconds(from: jump.sample, to: waiting.first?.sample ?? .max) >= Self.spacing
            let endsLongStretch = seconds(from: lastCut, to: jump.sample) >= Self.spacing
            guard shift > Self.tolerance, startsLongStretch || endsLongStretch else { continue }
            if jump.sample > lastCut { cuts.append(jump.sample) }
            (lastCut, passed, shift) = (jump.sample, [], 0)
        }
        return cuts
    }

    private func seconds(from start: Int64, to end: Int64) -> Double { Double(end - start) / sampleRate }
}
