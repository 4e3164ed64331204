import Consensus
import Exporter
import Foundation
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Lays found tasks out as rows, and writes those as CSV or JSON Lines.
struct TaskDownload: Sendable {
    enum Format: String, CaseIterable, Sendable {
        case csv, jsonl
        /// CSV in the layout of `LabeledTable`, without discarded tasks.
        case table
        /// The same table as an Excel workbook.
        case xlsx

        var isLabeledTable: Bool { self == .table || self == .xlsx }

        var mediaType: String {
            switch self {
            case .csv, .table: "text/csv; charset=utf-8"
            case .jsonl: "application/x-ndjson"
            case .xlsx: WorkbookWriter.mediaType
            }
        }
    }

    /// Excel expects semicolons where numbers have a decimal comma.
    enum Separator: String, CaseIterable, Sendable { case comma, semicolon }

    let format: Format
    let separator: Separator
    let form: Form
    /// The imported columns, which follow the others in a CSV file.
    let columns: [String]
    let table: LabeledTable
    /// Whether a model's verdict and reason follow all other columns.
    let hasVerdicts: Bool

    private static let names = [
        "task", "item", "state", "file", "group", "start", "end", "text", "a", "b", "label", "support", "votes",
        "method", "answered_at", "flags", "answers",
    ]

    /// The column of the number that the pages show. It follows the imported columns.
    private static let numberName = "task_number"

    /// The part of `names`, from `text` to `label`, in whose place a form has its fields and questions.
    private static let content = 7..<11

    private var ownNames: [String] {
        guard form.encoding == .object else { return Self.names }
        var names = Self.names
        names.removeSubrange(Self.content)
        let wanted = form.fields.map(\.name) + form.columnQuestions.map(\.name)
        let distinct = wanted.map { names.contains($0) || $0 == Self.numberName ? "form.\($0)" : $0 }
        names.insert(contentsOf: distinct, at: Self.content.lowerBound)
        return names
    }

    /// The names of the cells of each row.
    var columnNames: [String] {
        let imported = columns.map { ownNames.contains($0) || $0 == Self.numberName ? "metadata.\($0)" : $0 }
        let names =
            format.isLabeledTable
            ? table.names : ownNames + (format == .jsonl ? ["metadata"] : imported) + [Self.numberName]
        guard hasVerdicts else { return names }
        let verdicts = form.encoding == .bare ? ["prediction"] : votedQuestions.map { "prediction.\($0.name)" }
        return names
            + (verdicts + ["prediction_reason"]).map { wanted in
                var name = wanted
                while names.contains(where: { $0.lowercased() == name.lowercased() }) { name = "new_" + name }
                return name
            }
    }

    private var votedQuestions: [QuestionSettings] { form.questions.filter(\.isVoted) }

    /// What precedes the first task. The byte order mark makes Excel read the file as UTF-8.
    var header: [UInt8] {
        guard format == .csv || format == .table else { return [] }
        return Array("\u{FEFF}".utf8) + csvLine(columnNames.map(JSONTree.string))
    }

    /// Lists and objects become JSON texts, except in JSON Lines.
    func rows(of tasks: [FoundTask], partialLabels: [TaskID: String], names: UserNames) throws -> [[JSONTree]] {
        let rows = tasks.filter { !format.isLabeledTable || $0.detail.task.state != .discarded }
            .map { cells(of: $0, partial: partialLabels[$0.detail.task.id], names: names) + verdictCells(of: $0) }
        guard format != .jsonl else { return rows }
        let encoder = JSONEncoder.api
        return try rows.map { row in
            try row.map { value -> JSONTree in
                switch value {
                case .array, .object: .string(String(decoding: try encoder.encode(value), as: UTF8.self))
                default: value
                }
            }
        }
    }

    func lines(of rows: [[JSONTree]]) throws -> [UInt8] {
        guard format == .jsonl else { return rows.flatMap(csvLine) }
        let encoder = JSONEncoder.api
        let keys = columnNames
        var bytes: [UInt8] = []
        for row in rows {
            bytes += try encoder.encode(JSONTree.object(Dictionary(zip(keys, row)) { first, _ in first }))
            bytes.append(UInt8(ascii: "\n"))
        }
        return bytes
    }

    private func cells(of task: FoundTask, partial: String?, names: UserNames) -> [JSONTree] {
        let row = TaskRowJSON(task, of: form, names: names)
        var values = Self.values(of: row) + [Self.answers(to: task, names: names)]
        let labels = row.labels(in: form, of: task, partial: partial)
        if format.isLabeledTable {
            let standard = Dictionary(uniqueKeysWithValues: zip(Self.names, values))
            return table.cells(of: row, from: task.detail.source.id, standard: standard, labels: labels)
                + table.explanations(of: task.detail, partial: partial)
        }
        if !labels.isEmpty {
            let fields: [JSONTree] = form.fields.map { row.chunk.fields?[$0.name] ?? .null }
            values.replaceSubrange(Self.content, with: fields + labels)
        }
        let number = JSONTree(integer: task.detail.number)
        guard format == .csv else { return values + [row.chunk.metadata ?? .null, number] }
        let metadata = row.chunk.metadata?.members ?? [:]
        return values + columns.map { metadata[$0] ?? .null } + [number]
    }

    /// The verdict for each question and the reason. They are null if the prediction is missing or hidden.
    private func verdictCells(of task: FoundTask) -> [JSONTree] {
        guard hasVerdicts else { return [] }
        let reason = task.prediction?.reason.map(JSONTree.string) ?? .null
        guard form.encoding == .object else { return [task.prediction.map { .string($0.label) } ?? .null, reason] }
        let verdict = task.prediction.map { form.values(in: $0.label) }
        return votedQuestions.map { verdict?.members[$0.name]?.withShortestNumbers ?? .null } + [reason]
    }

    /// The values for all of `names` but the last.
    private static func values(of row: TaskRowJSON) -> [JSONTree] {
        func text(_ value: String?) -> JSONTree { value.map(JSONTree.string) ?? .null }
        func count(_ value: Int?) -> JSONTree { value.map(JSONTree.init(integer:)) ?? .null }
        func seconds(_ value: Double?) -> JSONTree { value.map { .number(String($0)) } ?? .null }
        let chunk = row.chunk
        let label = row.consensus
        return [
            .number(String(row.id.value)), text(row.item), text(row.state.rawValue), text(chunk.filename),
            text(row.group),
            seconds(chunk.start), seconds(chunk.end), text(chunk.text), text(chunk.a), text(chunk.b),
            text(label?.label), count(label?.support), count(label?.votes), text(label?.method),
            text(row.answeredAt?.rawValue), count(row.flags),
        ]
    }

    /// The answers that count, or null if they are hidden.
    private static func answers(to task: FoundTask, names: UserNames) -> JSONTree {
        let annotations = task.detail.annotations
        guard !task.detail.isHidden || annotations.isEmpty else { return .null }
        return .array(
            annotations.filter { !$0.isSetAside }.map {
                .object(["annotator": .string(names[$0.annotator]), "answer": .string($0.answer)])
            })
    }

    private func csvLine(_ cells: [JSONTree]) -> [UInt8] {
        var line: [UInt8] = []
        for (index, cell) in cells.enumerated() {
            if index > 0 { line.append(UInt8(ascii: separator == .comma ? "," : ";")) }
            switch cell {
            case .string(let text): line.appendSpreadsheetCell(text)
            case .number(let numeral): line += numeral.utf8
            case .bool(let truth): line += String(truth).utf8
            case .null, .array, .object: break
            }
        }
        return line + [UInt8(ascii: "\n")]
    }
}
