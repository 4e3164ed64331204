internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// A page of examples with the votes, adjudications and predictions behind their labels.
struct LineagePage: Sendable {
    let examples: [Example]
    /// The adjudications behind labels that an expert decided.
    let decisions: [TaskID: [Adjudication]]
    /// The predictions that were accepted as labels.
    let predictions: [TaskID: Prediction]

    func votes(on example: Example) -> ArraySlice<VersionVote> {
        (example.part?.votes ?? example.task.votes)[...]
    }
}

extension ExamplePages {
    /// Calls `body` with each page in order.
    ///
    /// - Parameter withLineage: Whether to read the votes, adjudications and predictions, or to leave them empty.
    func read(withLineage: Bool, _ body: (LineagePage) async throws(ExportError) -> Void) async throws(ExportError) {
        try await read(
            withVotes: withLineage,
            { (examples) throws(ExportError) in
                guard withLineage else {
                    return LineagePage(examples: examples, decisions: [:], predictions: [:])
                }
                return try await lineage(examples)
            }, body)
    }

    private func lineage(_ examples: [Example]) async throws(ExportError) -> LineagePage {
        let withPartners = examples + examples.compactMap(\.rejected)
        func tasks(labeledBy method: String) -> [TaskID] {
            Array(Set(withPartners.filter { $0.label.method == method }.map(\.label.task)))
        }
        do {
            let decisions = try await store.versions.adjudications(
                of: version, tasks: tasks(labeledBy: ConsensusLabel.adjudicated))
            let predictions = try await store.versions.predictions(
                of: version, tasks: tasks(labeledBy: ConsensusLabel.predicted))
            return LineagePage(
                examples: examples, decisions: Dictionary(grouping: decisions, by: \.task),
                predictions: Dictionary(predictions.map { ($0.task, $0) }) { _, last in last })
        } catch {
            throw ExportError(store: error)
        }
    }
}
