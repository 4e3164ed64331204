internal import LabelStore
internal import TableIO

/// Answers, laid out as columns for measuring.
struct VoteBatch {
    private var task = UTF8Column()
    private var worker = UTF8Column()
    private var label = UTF8Column()
    private var isUnsettled: [Bool] = []
    private var isReviewed: [Bool] = []

    /// - Parameter item: What the answer is about: a task, or one of its elements.
    mutating func append(_ vote: VersionVote, on item: String, isUnsettled: Bool = false, isReviewed: Bool = false) {
        task.append(item.utf8)
        worker.append(vote.annotator.utf8)
        label.append(vote.key.utf8)
        self.isUnsettled.append(isUnsettled)
        self.isReviewed.append(isReviewed)
    }

    mutating func append(unsettled items: [[VersionVote]]) {
        for (index, votes) in items.enumerated() {
            for vote in votes { append(vote, on: "unsettled/\(index)", isUnsettled: true) }
        }
    }

    var table: Table {
        Table(columns: [
            Column(name: "task", storage: .utf8(task)), Column(name: "worker", storage: .utf8(worker)),
            Column(name: "label", storage: .utf8(label)),
            Column(name: "on_unsettled_task", storage: .bool(isUnsettled)),
            Column(name: "on_reviewed_task", storage: .bool(isReviewed)),
        ])
    }
}
