import Consensus
import Exporter
import LabelStore
import QuorumCore
import ServiceRecords

/// A column of `LabeledTable` that follows the labels, and says what they mean or where they come from.
enum ExplainingColumn: Sendable {
    case labelSource
    /// The column that won a comparison.
    case winner(QuestionSettings)
    /// The ranked columns, the best first.
    case ranking(QuestionSettings)
    /// The label and the words of each span.
    case words(QuestionSettings)
    /// Each comment, after the order in which its author saw the options.
    case commentOrder(QuestionSettings)

    /// What the cells of one row are made from.
    struct Row {
        let detail: TaskDetail
        let form: Form
        let header: [HeaderColumn]
        let label: FormAnswer
        let fields: TaskFields

        /// What the task's table calls a field.
        fileprivate func columnName(of field: String) -> String {
            guard form.hasPair else { return field }
            return header.first { $0.role?.rawValue == field }?.name ?? field
        }
    }

    static func all(of form: Form, hasModelLabels: Bool) -> [Self] {
        let meanings = form.questions.compactMap { question -> Self? in
            if question.kind.hasTextPair { return .winner(question) }
            if question.kind == .ranking { return .ranking(question) }
            return question.kind == .span ? .words(question) : nil
        }
        return meanings + form.commentsOnShuffledOptions.map(Self.commentOrder) + (hasModelLabels ? [.labelSource] : [])
    }

    func name(in form: Form) -> String {
        func name(_ question: QuestionSettings) -> String { form.encoding == .bare ? "label" : question.name }
        return switch self {
        case .labelSource: LabelSource.column
        case .winner(let question): name(question) + "_column"
        case .ranking(let question): name(question) + "_columns"
        case .words(let question): name(question) + "_words"
        case .commentOrder(let question): name(question) + "_with_order"
        }
    }

    /// Empty if there is nothing to explain.
    func text(in row: Row) -> String {
        switch self {
        case .labelSource:
            return row.detail.consensus.map { LabelSource($0).rawValue } ?? ""
        case .winner(let question):
            let choice = row.label[question, 0] ?? ""
            return ["a", "b"].firstIndex(of: choice).map { row.columnName(of: question.optionName(at: $0)) } ?? choice
        case .ranking(let question):
            return row.label[question].map { Self.ranked($0, by: question, in: row) }.joined(separator: "\n")
        case .words(let question):
            return Self.markedWords(of: question, in: row).joined(separator: "\n")
        case .commentOrder(let question):
            return Self.comments(on: question, in: row).joined(separator: "\n\n")
        }
    }

    private static func ranked(_ answer: String?, by question: QuestionSettings, in row: Row) -> String {
        let tiers = answer.flatMap { JSONTree($0) }?.elements ?? []
        return tiers.map { tier -> String in
            let names = (tier.elements ?? [tier]).map { option -> String in
                guard option.text == nil, let position = Int(option.json) else { return option.text ?? "" }
                return row.columnName(of: question.optionName(at: position))
            }
            return names.joined(separator: " = ")
        }.joined(separator: " > ")
    }

    private static func markedWords(of question: QuestionSettings, in row: Row) -> [String] {
        guard let field = question.on else { return [] }
        let elements = question.each == field ? row.fields.elements(askedBy: question) : nil
        return row.label[question].enumerated().flatMap { index, answer -> [String] in
            let marked = elements == nil ? row.fields.values[field] : elements?.dropFirst(index).first
            let scalars = Array((TaskFields.text(of: marked) ?? "").unicodeScalars)
            return (answer.flatMap(CanonicalAnswer.spans) ?? []).map { span in
                "\(span.label): \(String(String.UnicodeScalarView(scalars.prefix(span.end).dropFirst(span.start))))"
            }
        }
    }

    private static func comments(on question: QuestionSettings, in row: Row) -> [String] {
        row.detail.visibleAnswers.flatMap { annotation -> [String] in
            let order = row.detail.presentations[annotation.id]?.order(in: row.form, fields: row.fields)
            let places = order?.enumerated().map { "\($0.offset + 1): \(row.columnName(of: $0.element))" }
            let prefix = "[\(places?.joined(separator: ", ") ?? "?")] "
            return row.form.values(in: annotation.answer)[question].compactMap { text in text.map { prefix + $0 } }
        }
    }
}

extension TaskDetail {
    /// The answers that count, unless they are hidden.
    var visibleAnswers: [Annotation] { isHidden ? [] : annotations.filter { !$0.isSetAside } }
}
