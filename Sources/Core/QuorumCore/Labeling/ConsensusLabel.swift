/// The final label of a task and the answers it is based on.
package struct ConsensusLabel: Sendable, Hashable {
    package let task: TaskID
    /// The most common spelling among the matching answers.
    package let label: String
    package let key: String
    /// The number of answers that match `key`. When words, labels or spans are voted on separately, this is the vote
    /// count of the weakest one.
    package let support: Int
    /// The number of answers the task had when it was decided.
    package let votes: Int
    /// How the label was decided.
    ///
    /// - `quorum`: Enough whole answers matched.
    /// - `word-quorum`, `label-quorum`, `span-quorum`: Each word, label or span had enough votes among all answers.
    /// - `median-quorum`: Enough ratings were within the tolerance.
    /// - `adjudicated`: Experts decided, regardless of the answers.
    /// - `prediction`: A model's prediction was accepted without asking annotators.
    /// - `gold`: The label is the known answer of a gold task.
    package let method: String
    package let annotations: [AnnotationID]
    package let decidedAt: Timestamp

    package init(
        task: TaskID, label: String, key: String, support: Int, votes: Int, method: String,
        annotations: [AnnotationID], decidedAt: Timestamp
    ) {
        self.task = task
        self.label = label
        self.key = key
        self.support = support
        self.votes = votes
        self.method = method
        self.annotations = annotations
        self.decidedAt = decidedAt
    }

    /// The `method` of a label set by experts.
    package static let adjudicated = "adjudicated"
    /// The `method` of a gold task's known answer.
    package static let gold = "gold"
    /// The `method` of an accepted prediction.
    package static let predicted = "prediction"

    /// The fraction of answers that match the label, 0...1.
    package var agreement: Double { votes == 0 ? 0 : Double(support) / Double(votes) }
}
