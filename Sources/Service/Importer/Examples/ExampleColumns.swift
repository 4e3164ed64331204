internal import DatasetReader
package import LabelStore
internal import QuorumCore
internal import TableIO

/// The columns of a table that a model gets for a question without a form: the whole example, but never its label.
package struct ExampleColumns: Sendable {
    /// What the model gets, in the order of the file.
    package private(set) var sent: [String]
    /// The other columns.
    package private(set) var leftOut: [String] = []
    /// The columns whose chats end with the answer that is asked for. They are sent without that turn.
    package private(set) var answeredChats: Set<String> = []
    /// The column that is the text of the items, and so is not in their metadata.
    private(set) var text: String?
    private var chats: Set<String> = []
    private let answers: AskedAnswers

    /// - Parameters:
    ///   - table: The first rows.
    ///   - text: The column that an import takes as the text, if any.
    ///   - pair: The columns that a comparison sends as its sides.
    init(in table: Table, text: String?, pair: [String], asking question: QuestionSettings) {
        answers = AskedAnswers(question)
        self.text = text
        sent = [text].compactMap { $0 }
        // The offsets of spans refer to one text.
        let parts = question.kind == .span ? [] : parts(in: table, pair: pair, isPair: question.kind.hasTextPair)
        let names = table.columns.map(\.name)
        if let main = parts.first {
            // The prompt of a pair may be missing, and choosing another would change the IDs of the items.
            if text == nil, !question.kind.hasTextPair { self.text = main.column }
            sent = names.filter(parts.map(\.column).contains)
            chats = Set(parts.filter(\.isChat).map(\.column))
            answeredChats = chats.filter { name in
                answers.fill(rows: table.rowCount) { table[name]?.cell($0).flatMap(Self.turns).flatMap(Self.lastReply) }
            }
        }
        leftOut = names.filter { !sent.contains($0) && !pair.contains($0) }
    }

    /// Returns what the model gets in place of an item's text, or nil if it gets that text.
    ///
    /// Several columns are sent as a JSON object, so that no text can imitate a delimiter.
    package func message(for content: ImportedContent) -> String? {
        guard sent != [text].compactMap({ $0 }) || !answeredChats.isEmpty else { return nil }
        let metadata = content.metadata.flatMap { JSONTree($0) }
        let values = sent.map { name -> JSONTree in
            let value = name == text ? .string(content.text) : metadata?[name] ?? .null
            if answeredChats.contains(name), let turns = Self.turns(in: value.cell), Self.lastReply(in: turns) != nil {
                return .array(Array(turns.dropLast()))
            }
            return chats.contains(name) ? value.decoded : value
        }
        guard values.count > 1 else { return values[0].cell }
        let members = zip(sent, values).map { "\(JSONTree.string($0).json): \($1.json)" }
        return "{\(members.joined(separator: ", "))}"
    }

    /// Returns the parts of an example that are no labels, or none if the text is all of it.
    private func parts(in table: Table, pair: [String], isPair: Bool) -> [DetectedExample.Part] {
        guard !isPair else { return Self.prompt(in: table, of: pair) }
        let example = DetectedExample(in: table)
        guard text == nil || !example.parts.contains(where: { $0.role == .tokens }) else { return [] }
        func isLabel(_ column: Column) -> Bool {
            let named = table.classLabels?.applied(to: column) ?? column
            return AskedAnswers.namesLabel(column.name) || answers.fill(rows: table.rowCount, cell: named.cell)
        }
        let labels = Set(table.columns.filter { !$0.isBinary && $0.name != text && isLabel($0) }.map(\.name))
        let hasLabel = example.label != nil || !labels.isEmpty
        return example.parts.filter { part in
            let isSolution = example.shape == .multipleChoice && !part.isInput && answers.namesChoices
            // A remark beside a label explains that label. The comment on a post is half of the example, though.
            let name = ColumnName.snakeCased(part.column)
            let isPostComment = name == "comment" && part.role == .text && example.parts.count == 2
            let explainsLabel = hasLabel && part.column != text && PartNames.isCommentary(name) && !isPostComment
            // The options of a question may well be the labels.
            return part.role == .choices || !labels.contains(part.column) && !isSolution && !explainsLabel
        }
    }

    /// Returns the parts that both sides of a comparison respond to.
    private static func prompt(in table: Table, of pair: [String]) -> [DetectedExample.Part] {
        let sideNames = ["chosen", "rejected"]
        let others = table.columns.filter { !pair.contains($0.name) && !sideNames.contains($0.name) }
        let sides = zip(pair, sideNames).compactMap { name, side in
            table[name].map { Column(name: side, storage: $0.storage, validity: $0.validity) }
        }
        let example = DetectedExample(in: Table(columns: others + sides))
        return example.shape == .preference ? example.parts.filter { $0.isInput && !sideNames.contains($0.column) } : []
    }

    private static func turns(in cell: String) -> [JSONTree]? {
        cell.isEmpty ? nil : try? ChatTurn.stored(in: cell, keys: nil, note: { _ in })
    }

    /// Returns the text of the last turn, if that is the assistant's.
    private static func lastReply(in turns: [JSONTree]) -> String? {
        turns.last.flatMap { $0["role"]?.text == "assistant" ? $0["content"]?.text : nil }
    }
}
