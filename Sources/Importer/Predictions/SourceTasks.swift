internal import LabelStore
internal import QuorumCore

/// The tasks of one uploaded file, by time or by text.
struct SourceTasks {
    struct Chunk {
        let task: TaskID
        /// In seconds.
        let range: Range<Double>
    }

    private var recording: [Chunk] = []
    private var passages: [PassageKey: [TaskID]] = [:]
    private var passagesByRange: [Range<Double>: (task: TaskID, text: PassageKey)] = [:]

    init(_ tasks: [UploadedTask]) {
        for task in tasks {
            switch task.content {
            case .audio(let span):
                recording.append(Chunk(task: task.task, range: span.start..<max(span.start, span.end)))
            case .text(let span):
                let text = PassageKey(span.text, pair: span.pair)
                passages[text, default: []].append(task.task)
                passagesByRange[Double(span.startByte)..<Double(span.endByte)] = (task.task, text)
            }
        }
    }

    var isEmpty: Bool { recording.isEmpty && passages.isEmpty }

    /// The time that a row covers; nil unless the file is a recording. A row without times covers all of it.
    func time(of row: SourcePrediction) -> Range<Double>? {
        guard let last = recording.last else { return nil }
        let start = row.start ?? 0
        return start..<max(start, row.end ?? last.range.upperBound)
    }

    func chunks(overlapping time: Range<Double>) -> [Chunk] {
        var (low, high) = (0, recording.count)
        while low < high {
            let middle = (low + high) / 2
            if recording[middle].range.upperBound > time.lowerBound { high = middle } else { low = middle + 1 }
        }
        return recording[low...].prefix { $0.range.lowerBound < time.upperBound }.filter {
            let overlap = $0.range.clamped(to: time).length
            return overlap > TranscriptPart.precision || overlap == $0.range.length
        }
    }

    /// The passages that a row is about: those with its text, narrowed down by its bytes.
    func passages(of row: SourcePrediction) -> [TaskID] {
        let exact = row.start.flatMap { start in row.end.flatMap { passagesByRange[start..<$0] } }
        if let exact, row.text == nil || row.text == exact.text { return [exact.task] }
        return row.text.flatMap { passages[$0] } ?? []
    }
}
