internal import LabelStore
internal import TableIO

/// Answers, laid out as columns for measuring.
struct VoteBatch {
    private var task = UTF8Column()
    private var worker = UTF8Column()
    private var label = UTF8Column()

    /// - Parameter item: What the answer is about: a task, or one of its elements.
    mutating func append(_ vote: VersionVote, on item: String) {
        task.append(item.utf8)
        worker.append(vote.annotator.utf8)
        label.append(vote.key.utf8)
    }

    var table: Table {
        Table(columns: [
            Column(name: "task", storage: .utf8(task)), Column(name: "worker", storage: .utf8(worker)),
            Column(name: "label", storage: .utf8(label)),
        ])
    }
}
