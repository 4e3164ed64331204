internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Applies the conditions of an `ExportFilter` that relate people's labels to models.
struct CorrectionSelector: Sendable {
    /// The model that `sinceModel` names.
    let model: ModelDebut?
    private let needsCorrection: Bool
    private let history: ModelHistory
    private let version: DatasetVersion
    private let store: LabelStore
    private var newLabels = 0
    private var selected = 0

    /// Returns nil if the filter has no such condition.
    ///
    /// - Throws: `ExportError` if the model had made no prediction when the version was frozen.
    init?(_ filter: ExportFilter, version: DatasetVersion, store: LabelStore)
        async throws(ExportError)
    {
        guard filter.sinceModel != nil || filter.corrected == true else { return nil }
        do {
            history = try await store.models.modelHistory(of: version.project, until: version.createdAt)
        } catch {
            throw ExportError(store: error)
        }
        guard !history.models.isEmpty else {
            throw ExportError(
                .invalidSettings, "version \(version.name)", "no model had made a prediction when it was frozen",
                remedy: "connect a model or import predictions, and freeze a new version once people have labeled more")
        }
        model = filter.sinceModel.flatMap(history.model(named:))
        if let name = filter.sinceModel, model == nil {
            throw ExportError(
                .invalidSettings, "model \(JSONBuilder.quoted(name))",
                "it had made no prediction when \(version.name) was frozen", remedy: "choose one of \(history.listing)")
        }
        needsCorrection = filter.corrected == true
        self.version = version
        self.store = store
    }

    /// Returns the examples that meet the conditions.
    mutating func select(from examples: [Example]) async throws(ExportError) -> Set<ObjectIdentifier> {
        var examples = examples.filter { isNew($0.label) }
        newLabels += examples.count
        if needsCorrection { examples = try await corrections(among: examples) }
        selected += examples.count
        return Set(examples.map { ObjectIdentifier($0) })
    }

    private func corrections(among examples: [Example]) async throws(ExportError) -> [Example] {
        guard let view = examples.first?.task.view else { return [] }
        let (question, whole) = (view.project.question, view.rule)
        let rowsByTask = Dictionary(grouping: examples, by: \.label.task)
        let drafts: [TaskID: [String]]
        do {
            drafts = try await store.models.draftKeys(of: rowsByTask.values.map { $0[0].label }, in: version)
        } catch {
            throw ExportError(store: error)
        }
        return rowsByTask.flatMap { task, rows -> [Example] in
            guard let draft = drafts[task].flatMap(whole.merging) else { return [] }
            let values = rows[0].task.valuesByRow(in: draft)
            return rows.filter { row in
                guard case let value?? = values.dropFirst(row.part?.number ?? 0).first else { return false }
                return question.isChanged(row.label.key, from: value)
            }
        }
    }

    /// - Throws: `ExportError` if no example met the conditions.
    func finish() throws(ExportError) {
        guard selected == 0 else { return }
        let problem: Message =
            switch model.map({ JSONBuilder.quoted($0.name) }) {
            case let name? where newLabels == 0: "people gave no label since model \(name) first predicted"
            case let name?: "no label since model \(name) first predicted corrects a prediction"
            case nil: "no label from people corrects a prediction"
            }
        throw ExportError(
            .emptyVersion, "version \(version.name)", problem,
            remedy: "freeze a new version once people have labeled more; the models so far are \(history.listing)")
    }

    /// `training_tally` counts by the same rule. Answers that are imported together with predictions have the same time
    /// as those, and count as given after them.
    private func isNew(_ label: ConsensusLabel) -> Bool {
        guard label.method != ConsensusLabel.predicted, label.method != ConsensusLabel.gold else { return false }
        return model.map { label.decidedAt >= $0.predictedAt } ?? true
    }
}
