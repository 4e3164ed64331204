internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Builds the optional columns.
///
/// Annotator reliability and the types of imported columns come from the whole version, so an example has the same
/// values in every format and under every filter.
struct ExtraColumns {
    private let project: Project
    /// nil for a whole form.
    private let question: QuestionSettings?
    private var weights: SampleWeights
    private var imported = ImportedColumns()
    private var hasAudio: Bool

    /// - Throws: `ExportError` if a column does not apply to the version, unless all columns were requested.
    /// - Complexity: One pass over the version if a requested column depends on other examples.
    static func load(
        _ requested: Set<ExtraColumn>, of project: Project, from pages: ExamplePages
    ) async throws(ExportError) -> [ExportColumn] {
        var builder = ExtraColumns(project, isWhole: pages.view.question == nil)
        try await builder.scan(pages, for: requested)
        var columns: [ExportColumn] = []
        for column in ExtraColumn.allCases where requested.contains(column) {
            guard let obstacle = column.obstacle(kind: project.kind, hasAudio: builder.hasAudio) else {
                columns += builder.columns(for: column)
                continue
            }
            guard requested.count == ExtraColumn.allCases.count else {
                throw ExportError(
                    .invalidSettings, "column \(column.rawValue)", obstacle,
                    remedy: "leave it out, or ask for \"all\" to get every column that applies")
            }
        }
        return columns
    }

    private init(_ project: Project, isWhole: Bool) {
        question = isWhole ? nil : project.questions[0]
        self.project = project
        weights = SampleWeights(project)
        hasAudio = project.medium == .audio
    }

    private mutating func scan(_ pages: ExamplePages, for requested: Set<ExtraColumn>) async throws(ExportError) {
        if requested.contains(.weight) {
            try await pages.read(withLineage: true) { (page) throws(ExportError) in
                for example in page.examples
                where (example.part == nil ? example.task.skipReason : example.part?.skipReason) == nil {
                    weights.add(example.label, votes: page.votes(on: example))
                }
                try add(page.examples, for: requested)
            }
        } else if requested.contains(.imported) || !hasAudio && !requested.isDisjoint(with: [.speaker, .wordTimes]) {
            try await pages.read { (examples) throws(ExportError) in try add(examples, for: requested) }
        }
    }

    private mutating func add(_ examples: [Example], for requested: Set<ExtraColumn>) throws(ExportError) {
        if !hasAudio { hasAudio = examples.contains { $0.audio != nil } }
        guard requested.contains(.imported) else { return }
        for example in examples { try imported.add(example) }
    }

    private func columns(for column: ExtraColumn) -> [ExportColumn] {
        switch column {
        case .softLabels:
            question.map { SoftLabels($0).columns } ?? project.questions.flatMap(softLabels)
        case .weight: [weights.column]
        case .annotators: annotatorColumns
        case .normalized:
            [ExportColumn("normalized_text", .string, column.summary.text) { .string($0.example.normalizedText) }]
        case .speaker: [ExportColumn("speaker", .string, column.summary.text) { .string($0.example.speaker) }]
        case .wordTimes: [.wordTimes]
        case .imported: imported.columns
        }
    }

    /// The soft labels of one question of a form, after its name.
    private func softLabels(of question: QuestionSettings) -> [ExportColumn] {
        guard question.isVoted, question.each == nil else { return [] }
        return SoftLabels(question).columns.map { column in
            ExportColumn("\(question.name)_\(column.name)", column.type, column.meaning) { record in
                let whole = record.example
                let task = record.example.task
                guard let label = task.label(of: question) else { return .null }
                let example = Example(
                    key: whole.key, ordinal: whole.ordinal, split: whole.split, group: whole.group, chunk: whole.chunk,
                    source: whole.sharedSource, label: label, task: task)
                return column.value(of: ExportRecord(example: example, votes: task.votes(on: question)[0][...]))
            }
        }
    }

    private var annotatorColumns: [ExportColumn] {
        // Nested answers stay JSON, because Croissant cannot describe lists of lists of structures.
        let own = ColumnType(project.question.valueType)
        let isJSON = own != .string && own != .int64
        let type = isJSON ? .string : own
        return [
            ExportColumn("annotators", .list(of: .string), "the pseudonyms of the annotators who answered") { record in
                .list(record.votes.map { .string($0.annotator) })
            },
            ExportColumn(
                "answers", .list(of: type),
                "the answer of each of `annotators`" + (isJSON ? ", as JSON" : "")
            ) { record in .list(record.votes.map { ColumnValue(answer: $0.answer, as: type) }) },
        ]
    }
}
