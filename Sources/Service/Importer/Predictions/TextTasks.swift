internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// The tasks of one uploaded text, by their passages.
struct TextTasks {
    private var passages: [PassageKey: [TaskID]] = [:]
    private var passagesByRange: [Range<Double>: (task: TaskID, text: PassageKey)] = [:]

    init(_ tasks: [UploadedTask]) {
        for task in tasks {
            guard case .text(let span) = task.content else { continue }
            let text = PassageKey(span.text, pair: span.pair)
            passages[text, default: []].append(task.task)
            passagesByRange[Double(span.startByte)..<Double(span.endByte)] = (task.task, text)
        }
    }

    var isEmpty: Bool { passages.isEmpty }

    /// The passages that a row is about: those with its text, narrowed down by its bytes.
    func passages(of row: SourcePrediction) -> [TaskID] {
        let exact = row.start.flatMap { start in row.end.flatMap { passagesByRange[start..<$0] } }
        if let exact, row.text == nil || row.text == exact.text { return [exact.task] }
        return row.text.flatMap { passages[$0] } ?? []
    }
}
