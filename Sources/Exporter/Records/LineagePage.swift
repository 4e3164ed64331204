internal import LabelStore
internal import QuorumCore

/// A page of examples with the votes, adjudications and predictions behind their labels.
struct LineagePage: Sendable {
    let examples: [Example]
    /// Grouped by task.
    private let votes: [VersionVote]
    private let votesOfTask: [TaskID: Range<Int>]
    /// The adjudications behind labels that an expert decided.
    let decisions: [TaskID: [Adjudication]]
    /// The predictions that were accepted as labels.
    let predictions: [TaskID: Prediction]

    /// - Parameter votes: The votes of each task must be contiguous.
    init(
        examples: [Example], votes: [VersionVote], decisions: [TaskID: [Adjudication]],
        predictions: [TaskID: Prediction]
    ) {
        self.examples = examples
        self.votes = votes
        self.decisions = decisions
        self.predictions = predictions
        var votesOfTask: [TaskID: Range<Int>] = [:]
        votesOfTask.reserveCapacity(examples.count)
        var start = 0
        for (index, vote) in votes.enumerated() {
            let isLastOfTask = index + 1 == votes.count || votes[index + 1].task != vote.task
            guard isLastOfTask else { continue }
            votesOfTask[vote.task] = start..<index + 1
            start = index + 1
        }
        self.votesOfTask = votesOfTask
    }

    func votes(on example: Example) -> ArraySlice<VersionVote> {
        example.part?.votes[...] ?? votes[votesOfTask[example.label.task] ?? 0..<0]
    }
}

extension ExamplePages {
    /// Calls `body` with each page in order.
    ///
    /// - Parameter withLineage: Whether to read the votes, adjudications and predictions, or to leave them empty.
    func read(withLineage: Bool, _ body: (LineagePage) async throws(ExportError) -> Void) async throws(ExportError) {
        try await read(
            { (examples) throws(ExportError) in
                guard withLineage else {
                    return LineagePage(examples: examples, votes: [], decisions: [:], predictions: [:])
                }
                return try await lineage(examples)
            }, body)
    }

    private func lineage(_ examples: [Example]) async throws(ExportError) -> LineagePage {
        func tasks(labeledBy method: String) -> [TaskID] {
            Array(Set(examples.map(\.label).filter { $0.method == method }.map(\.task)))
        }
        do {
            var votes = examples.filter { $0.part == nil }.flatMap { $0.form?.votes ?? [] }
            if view == nil { votes = try await store.versions.votes(of: version, tasks: examples.map(\.label.task)) }
            let decisions = try await store.versions.adjudications(
                of: version, tasks: tasks(labeledBy: ConsensusLabel.adjudicated))
            let predictions = try await store.versions.predictions(
                of: version, tasks: tasks(labeledBy: ConsensusLabel.predicted))
            return LineagePage(
                examples: examples, votes: votes, decisions: Dictionary(grouping: decisions, by: \.task),
                predictions: Dictionary(predictions.map { ($0.task, $0) }) { _, last in last })
        } catch {
            throw ExportError(store: error)
        }
    }
}
