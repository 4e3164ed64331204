internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// The tasks of one recording, by time. They may overlap, and need not cover it.
struct RecordingTasks {
    /// How far a segment may extend beyond its task, in seconds.
    static let tolerance = 0.3
    /// Times that differ by less than this, as after rounding, are the same.
    static let precision = 0.02
    /// By how many seconds a stated time may miss the end of a recording without remark.
    static let maxOvershoot = 1.0
    /// Among how many tasks an utterance without word times may be divided.
    static let maxEstimatedTasks = 3
    static let overshootReason: Message =
        "it goes on after the end of its recording; check that the recording is whole, or import it as suggestions"

    struct Chunk {
        let task: TaskID
        let time: Range<Double>
        var channel: Int?
        var speaker: String?
        /// nil if the task is only planned.
        var audio: AudioSpan?

        var milliseconds: Int? { audio.flatMap { ChunkContent.audio($0).milliseconds } }
    }

    /// What is said in one task.
    struct Share {
        var parts: [Utterance] = []
        /// The first row whose words were placed by an estimate.
        var estimatedRow: Int?
        /// The first row that has words in this task, but cannot be divided.
        var undividedRow: Int?
    }

    /// Sorted by their start.
    let chunks: [Chunk]
    /// The latest end among the chunks up to each.
    private let reach: [Double]

    init(_ chunks: [Chunk]) {
        self.chunks = chunks.sorted { $0.time.lowerBound < $1.time.lowerBound }
        reach = self.chunks.reduce(into: []) { $0.append(max($0.last ?? 0, $1.time.upperBound)) }
    }

    init(_ tasks: [UploadedTask]) {
        self.init(
            tasks.compactMap { task in
                guard case .audio(let span) = task.content else { return nil }
                return Chunk(
                    task: task.task, time: span.start..<max(span.start, span.end), channel: span.channel,
                    speaker: span.speaker, audio: span)
            })
    }

    var time: Range<Double> { (chunks.first?.time.lowerBound ?? 0)..<(reach.last ?? 0) }

    /// Whether each task begins where the one before it ends, and is nothing but that stretch of the mix.
    var areConsecutive: Bool {
        chunks.allSatisfy { $0.channel == nil && $0.audio?.metadata == nil }
            && zip(chunks, chunks.dropFirst()).allSatisfy {
                abs($1.time.lowerBound - $0.time.upperBound) <= Self.precision
            }
    }

    /// The indices of the chunks that touch a stretch, and are not on another channel.
    func indices(touching time: Range<Double>, channel: Int? = nil) -> [Int] {
        var (low, high) = (0, chunks.count)
        while low < high {
            let middle = (low + high) / 2
            if reach[middle] >= time.lowerBound { high = middle } else { low = middle + 1 }
        }
        return chunks[low...].prefix { $0.time.lowerBound <= time.upperBound }.indices.filter {
            chunks[$0].time.upperBound >= time.lowerBound
                && (channel == nil || chunks[$0].channel ?? channel == channel)
        }
    }

    /// Deals the words out to the tasks. Each goes to the task that contains its middle.
    ///
    /// - Parameters:
    ///   - utterances: Sorted by their start.
    ///   - mayEstimate: Whether an utterance without word times may be divided by the lengths of its words.
    /// - Returns: The share of each chunk, and the rows that have words at a time without a task.
    func deal(_ utterances: [Utterance], mayEstimate: Bool) -> (shares: [Share], strayRows: [Int]) {
        var shares = chunks.map { _ in Share() }
        var strayRows: [Int] = []
        for utterance in utterances where !utterance.text.isEmpty {
            let touched = indices(touching: utterance.time, channel: utterance.channel)
            let overlapped = touched.filter { chunks[$0].time.clamped(to: utterance.time).length > Self.tolerance }
            let margin = utterance.hasWordTimes ? Self.precision : Self.tolerance
            let needed = utterance.time.clamped(to: time)
            var containing = touched.filter {
                chunks[$0].time.lowerBound - margin <= needed.lowerBound
                    && needed.upperBound <= chunks[$0].time.upperBound + margin
            }
            // What reaches into a pause that has no task is still said in the one task that it overlaps.
            if containing.isEmpty, !utterance.hasWordTimes, overlapped.count < 2 {
                containing = overlapped.isEmpty ? touched : overlapped
            }
            if let index = best(of: containing, for: utterance) {
                shares[index].parts.append(utterance)
                if !isCertain(index, among: containing, for: utterance) { shares[index].estimatedRow = utterance.row }
                continue
            }
            guard
                utterance.hasWordTimes || overlapped.isEmpty
                    || mayEstimate && overlapped.count <= Self.maxEstimatedTasks
            else {
                for index in overlapped { shares[index].undividedRow = shares[index].undividedRow ?? utterance.row }
                continue
            }
            let runs = runs(of: utterance.hasWordTimes ? utterance.words : utterance.estimatedWords, in: utterance)
            for (run, part) in zip(runs, utterance.divided(into: runs.map(\.words))) {
                guard let index = run.index else {
                    if strayRows.last != utterance.row { strayRows.append(utterance.row) }
                    continue
                }
                shares[index].parts.append(part)
                if !utterance.hasWordTimes || !run.isCertain { shares[index].estimatedRow = utterance.row }
            }
        }
        return (shares, strayRows)
    }

    /// The stretches of a chunk that no utterance covers.
    func gaps(in index: Int, between utterances: [Utterance]) -> [Range<Double>] {
        var (gaps, start): ([Range<Double>], Double) = ([], chunks[index].time.lowerBound)
        let end = chunks[index].time.upperBound
        for time in utterances.map({ $0.time.clamped(to: chunks[index].time) }) + [end..<end] {
            if time.lowerBound > start { gaps.append(start..<time.lowerBound) }
            start = max(start, time.upperBound)
        }
        return gaps
    }

    /// The consecutive words that go to the same chunk, or to none.
    private func runs(
        of words: [PredictedWord], in utterance: Utterance
    ) -> [(index: Int?, words: ArraySlice<PredictedWord>, isCertain: Bool)] {
        var runs: [(index: Int?, words: ArraySlice<PredictedWord>, isCertain: Bool)] = []
        var time = words.lazy.compactMap(\.time).first ?? 0
        for position in words.indices {
            time = words[position].time ?? time
            let near = indices(touching: time - Self.tolerance..<time + Self.tolerance, channel: utterance.channel)
            let containing = near.filter { chunks[$0].time.contains(time) }
            let index = best(of: containing.isEmpty ? near : containing, for: utterance)
            let isCertain = index.map { self.isCertain($0, among: containing, for: utterance) } ?? true
            if let last = runs.last, last.index == index {
                runs[runs.count - 1] = (index, words[last.words.startIndex...position], last.isCertain && isCertain)
            } else {
                runs.append((index, words[position...position], isCertain))
            }
        }
        return runs
    }

    /// The chunk of the same speaker, or else the one with the most of the utterance and the least of anything else.
    private func best(of indices: [Int], for utterance: Utterance) -> Int? {
        func fit(_ index: Int) -> (Int, Double, Double) {
            let chunk = chunks[index]
            let overlap = (chunk.time.clamped(to: utterance.time).length / Self.precision).rounded()
            let isSameSpeaker = chunk.speaker != nil && chunk.speaker == utterance.speaker && overlap > 0
            return (isSameSpeaker ? 1 : 0, overlap, -chunk.time.distance(to: utterance.time))
        }
        return indices.max { fit($0) < fit($1) }
    }

    /// False if two people speak at that time, each on their channel, and nothing says who said this.
    private func isCertain(_ index: Int, among indices: [Int], for utterance: Utterance) -> Bool {
        let chunk = chunks[index]
        return indices.allSatisfy { chunks[$0].channel == chunk.channel }
            || chunk.speaker != nil && chunk.speaker == utterance.speaker
            || chunk.time.distance(to: utterance.time) <= Self.tolerance
    }
}
