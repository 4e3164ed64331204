import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Corrects what judges say about a project's tasks by its random sample.
struct FigureService: Sendable {
    let store: LabelStore
    /// Counting verdicts reads a whole project. One count runs at a time, which leaves connections for labeling.
    private let lane = KeyedLock()

    init(store: LabelStore) { self.store = store }

    /// Returns the figures of one model for one question.
    ///
    /// - Parameters:
    ///   - model: nil for the connected judge's current version, or else the newest model.
    ///   - question: nil for the first question that has figures.
    ///   - column: The imported column by which to slice the figures.
    ///   - other: A model on whose tasks of the sample the matches are counted too.
    func figures(
        of model: String?, question: String?, slicedBy column: String?, sharedWith other: String?, in id: ProjectID
    ) async throws -> QuestionFiguresJSON {
        let project = try await store.projects.project(id)
        let question = try Self.question(named: question, of: project.form)
        let model = try await store.models.judge(named: model, in: id)
        let columns = try await sliceColumns(of: project)
        if let column, !columns.contains(column) {
            throw DomainError.invalid(
                "slice",
                columns.isEmpty
                    ? "No imported column has few enough values to slice by; leave out \"slice\"."
                    : "Slice by one of these columns: \(columns.joined(separator: ", ")).")
        }
        var models = [model]
        if let other { models.append(try await store.models.judge(named: other, in: id)) }
        let (evidence, context) = try await evidence(
            of: models, to: [question], slicedBy: column, among: columns, in: project)
        return try await blocking {
            var figures = QuestionFiguresJSON(
                of: model, evidence[0], to: question, isSliced: column != nil, in: context)
            if other != nil { figures.shared = .init(evidence[0], with: evidence[1], to: question) }
            return figures
        }
    }

    /// Returns each model's figures for all questions that have some, without slices.
    func figures(of models: [String], in project: Project) async throws -> [[QuestionFiguresJSON]] {
        let questions = GradedQuestion.all(of: project.form)
        guard !questions.isEmpty, !models.isEmpty else { return models.map { _ in [] } }
        let (evidence, context) = try await evidence(
            of: models, to: questions, slicedBy: nil, among: sliceColumns(of: project), in: project)
        return try await blocking {
            zip(models, evidence).map { model, evidence in
                questions.map { QuestionFiguresJSON(of: model, evidence, to: $0, isSliced: false, in: context) }
            }
        }
    }

    private func evidence(
        of models: [String], to questions: [GradedQuestion], slicedBy column: String?, among columns: [String],
        in project: Project
    ) async throws -> ([JudgeEvidence], FigureContext) {
        try await lane.withLock("") {
            [store] () async throws -> ([JudgeEvidence], FigureContext) in
            let (sample, evidence) = try await store.models.judgeEvidence(
                of: models, to: questions.map(\.settings.name), slicedBy: column, in: project)
            let canGrow = try await store.models.sampleCanGrow(in: project.id)
            let ofSample = try await store.statistics.latestBlindAnswers(in: project.id, onlyOfSample: true)
            let ofAll = try await store.statistics.latestBlindAnswers(in: project.id, onlyOfSample: false)
            return (
                evidence,
                FigureContext(
                    sample: sample, sampleCanGrow: canGrow, sliceColumns: columns, blindAnswers: (ofSample, ofAll))
            )
        }
    }

    private func sliceColumns(of project: Project) async throws -> [String] {
        let fields = Set(project.form.fieldsInMetadata.map(\.name))
        return try await store.models.sliceColumns(of: project.id).filter { !fields.contains($0) }
    }

    private static func question(named name: String?, of form: Form) throws -> GradedQuestion {
        let questions = GradedQuestion.all(of: form)
        guard let first = questions.first else {
            throw DomainError.invalid(
                "question",
                "Figures need a question with one label, a rating or a comparison; this project has none, so read the "
                    + "model report instead.")
        }
        guard let name, form.encoding == .object || name != KeepCondition.bareName else { return first }
        guard let question = questions.first(where: { $0.settings.name == name }) else {
            let names = questions.map(\.settings.name).joined(separator: ", ")
            throw DomainError.invalid("question", "Name one of these questions: \(names).")
        }
        return question
    }
}
