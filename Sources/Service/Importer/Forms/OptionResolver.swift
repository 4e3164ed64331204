internal import Consensus
internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Rewrites the options that a table's answers name as positions, and notes the readings that may be wrong.
struct OptionResolver {
    private let fields: ItemFields
    private let form: Form
    private let questions: [QuestionSettings]
    private let store: LabelStore
    private var doubts: [String: (count: Int, firstRow: Int)] = [:]

    /// Returns nil if no question chooses among or ranks a task's own options.
    init?(_ fields: ItemFields, store: LabelStore?) {
        guard let store else { return nil }
        (self.fields, self.form, self.store) = (fields, fields.project.form, store)
        questions = form.questions.filter { !$0.options.isEmpty && ($0.kind.isChoice || $0.kind == .ranking) }
        if questions.isEmpty { return nil }
    }

    var notes: [Message] {
        doubts.map { "\($0.key) (\($0.value.count) in all, row \($0.value.firstRow + 1) first)" }.sorted()
    }

    nonisolated(nonsending) mutating func resolve(_ items: inout [ImportedItem]) async throws {
        let stored = try await store.sources.contents(of: items.filter { $0.content == nil }, in: fields.project.id)
        for (index, item) in items.enumerated()
        where item.gold != nil || !item.annotations.isEmpty || !item.predictions.isEmpty {
            let metadata = item.content?.metadata ?? stored[item.reference]?.metadata
            let task = TaskFields(
                of: form, text: item.content?.text ?? stored[item.reference]?.text, metadata: metadata)
            let columns = metadata.flatMap { JSONTree($0) }
            let names = questions.map { OptionNames(of: $0, in: task, metadata: columns) }
            items[index].gold = try item.gold.map { try resolved($0, names, item.row) }
            items[index].annotations = try item.annotations.map {
                ImportedAnnotation(annotator: $0.annotator, answer: try resolved($0.answer, names, item.row), at: $0.at)
            }
            items[index].predictions = try item.predictions.map {
                NewPrediction(
                    model: $0.model, label: try resolved($0.label, names, item.row), score: $0.score,
                    uncertainty: $0.uncertainty, words: $0.words, reason: $0.reason)
            }
        }
    }

    private mutating func resolved(_ answer: String, _ names: [OptionNames], _ row: Int) throws -> String {
        guard var members = JSONTree(answer)?.members else { return answer }
        for (question, names) in zip(questions.map(\.name), names) {
            members[question] = try members[question].map { try positions(in: $0, of: question, names, row) }
        }
        return JSONTree.object(members).json
    }

    /// What names no option is passed on, for the question to refuse.
    private mutating func positions(in value: JSONTree, of question: String, _ names: OptionNames, _ row: Int) throws
        -> JSONTree
    {
        if let elements = value.elements {
            return .array(try elements.map { try positions(in: $0, of: question, names, row) })
        }
        do throws(CellError) {
            guard !value.isBlank, let found = try names.position(of: value) else { return value }
            if let doubt = found.doubt { doubts["in \"\(question)\", \(doubt)", default: (0, row)].count += 1 }
            return JSONTree(integer: found.position)
        } catch {
            throw fields.error(row, question, error.message)
        }
    }
}
