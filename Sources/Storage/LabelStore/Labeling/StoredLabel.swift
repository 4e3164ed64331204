internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// A task's label as it is stored: a `ConsensusLabel` without the list of answers that support it.
struct StoredLabel: Sendable {
    let task: TaskID
    let text: String
    /// The normalised label, by which answers are compared with it.
    let key: String
    /// How many of the `votes` support the label.
    let support: Int
    let votes: Int
    let method: String
    let decidedAt: Timestamp

    /// Adds the supporting answers: those that match the label, or all if the vote was on parts of answers.
    ///
    /// - Parameter annotations: The task's answers. Those that are set aside never support a label.
    func consensus(among annotations: [Annotation]) -> ConsensusLabel {
        // `quorum` compares whole answers. The other voting methods combine them, for example word by word.
        var wasVotedByParts: Bool { QuorumDecision.Method(rawValue: method).map { $0 != .quorum } ?? false }
        let supporters = annotations.filter { !$0.isSetAside && ($0.key == key || wasVotedByParts) }
        return ConsensusLabel(
            task: task, label: text, key: key, support: support, votes: votes, method: method,
            annotations: supporters.map(\.id), decidedAt: decidedAt)
    }
}

extension StoredLabel: RowRecord {
    /// Columns of `consensus d`, `replaced_label d` or `version_example d`.
    static let columns: ColumnList = "d.task, d.label, d.answer_key, d.support, d.votes, d.method, d.decided_at"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            task: row.next(), text: row.next(), key: row.next(), support: row.next(), votes: row.next(),
            method: row.next(), decidedAt: row.next())
    }
}

extension TaskDeciding {
    func insert(_ label: StoredLabel) throws(StoreError) {
        try run(
            """
            INSERT INTO consensus (task, label, answer_key, support, votes, method, decided_at)
            VALUES ($1, $2, $3, $4, $5, $6, $7)
            """, label.task, label.text, label.key, label.support, label.votes, label.method, label.decidedAt)
    }
}
