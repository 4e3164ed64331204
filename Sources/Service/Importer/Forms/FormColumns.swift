internal import DatasetReader
internal import Foundation
internal import LabelStore
internal import QuorumCore
internal import TableIO

/// The columns of a table that fill a form's fields and answer its questions.
struct FormColumns {
    let form: Form
    /// By the name of the field or question.
    private(set) var fields: [String: Column] = [:]
    private(set) var questions: [String: Column] = [:]
    /// The names of the files that a field's column embeds.
    private var fileNames: [String: Column] = [:]

    /// Nil for a project of one kind, whose columns are found by their roles.
    init?(_ table: Table, _ form: Form, _ names: ImportColumns) {
        guard form.encoding == .object else { return nil }
        self.form = form
        let own = Set(form.fields.map(\.name) + form.questions.map(\.name))
        func column(_ name: String) -> Column? {
            let found = ColumnLookup.find(name, in: table).flatMap { $0 == name || !own.contains($0) ? table[$0] : nil }
            return (found ?? table.nestedField(name)).map { table.classLabels?.applied(to: $0) ?? $0 }
        }
        for field in form.fieldsOfCells {
            let name = names.column(of: field, in: form)
            if field.type.isFile { fileNames[field.name] = table[name + ".path"] }
            let embedded = field.type.isFile ? table[name + ".bytes"] : nil
            // The Hub's image folders call it `file_name`.
            let isMainFile = field.type.isFile && field == form.fields[0]
            fields[field.name] = embedded ?? column(name) ?? (isMainFile ? table["file_name"] : nil)
            // Parquet has a column for each member of an object.
            if fields[field.name] == nil, field.isList, field.type.isText {
                fields[field.name] = ListItems.textMembers.compactMap { table["\(name).\($0)"] }.first
            }
        }
        // An export lists everybody's comments, which are no part of one answer.
        let isExport = form.questions.contains { table[$0.name + "_votes"] != nil }
        for question in form.questions where question.isVoted || !isExport {
            questions[question.name] = column(names.ofForm[question.name] ?? question.name)
        }
        if let main = form.mainQuestion, main.kind == .span, questions[main.name] == nil, names.ofForm[main.name] == nil
        {
            questions[main.name] = column("answers").flatMap { Self.holdsSQuAD($0) ? $0 : nil }
        }
    }

    private static func holdsSQuAD(_ column: Column) -> Bool {
        (0..<min(column.count, 100)).contains {
            column.cell($0).map { AnswerSpelling.isSQuAD(JSONTree.string($0).decoded) } == true
        }
    }

    var missingField: String? { form.fieldsOfCells.first { fields[$0.name] == nil }?.name }

    /// Refuses a column that the user chose and the table lacks.
    func checkChoices(_ names: ImportColumns, in table: Table, at path: String) throws(ImportError) {
        let missing = names.ofForm.filter { (fields[$0.key] ?? questions[$0.key]) == nil }
        if let name = missing.values.min() { throw ImportError(missingColumn: name, in: table, path: path) }
    }

    func names(withAnswers: Bool) -> Set<String> {
        Set([fields, fileNames, withAnswers ? questions : [:]].flatMap { $0.values.map(\.name) })
    }

    /// The roles of the remaining columns, so that a field may be called `model`, and a question `score`.
    func roles(in table: Table, _ names: ImportColumns) -> ItemColumns {
        var names = names
        names.ignored.formUnion([.text, .a, .b, .words] + (form.mainQuestion == nil ? [.scores] : []))
        if !questions.isEmpty, names.specified(.label).map({ questions[$0] != nil }) ?? true {
            names.ignored.insert(.label)
        }
        return ItemColumns(rest(of: table, names), names)
    }

    /// The columns that are no field or question, and those that the user also chose as IDs or groups.
    func rest(of table: Table, _ names: ImportColumns) -> Table {
        let taken = self.names(withAnswers: true).subtracting([ImportRole.id, .group].compactMap(names.specified))
        return Table(columns: table.columns.filter { !taken.contains($0.name) })
    }

    /// Where a download finds the values of a field's column. Nil for other columns.
    func header(of column: String) -> HeaderColumn? {
        guard let field = form.fields.first(where: { fields[$0.name]?.name == column }) else { return nil }
        let isChunk = field == form.fields[0] && field.type.isText && !field.isList
        return HeaderColumn(name: isChunk ? column : field.name, role: isChunk ? .text : nil)
    }

    func cells(_ row: Int) -> [String: JSONTree] {
        var cells: [String: JSONTree] = [:]
        for (name, column) in fields {
            let path = fileNames[name]?.cell(row).map(JSONTree.string)
            if case .binary(let values) = column.storage, !column.isNull(row), form[field: name]?.type.isFile == true {
                let bytes = Data(values.bytes[values.range(row)]).base64EncodedString()
                cells[name] = .object(["bytes": .string(bytes), "path": path ?? .null])
            } else {
                cells[name] = column.cell(row).map(JSONTree.string) ?? path
            }
        }
        return cells
    }

    /// The cells of the questions, by their names.
    func answers(_ row: Int) -> [String: JSONTree] { questions.compactMapValues { $0.cell(row).map(JSONTree.string) } }

    /// - Parameter use: What the answers are taken as, or nil if they are not.
    func addUses(answersAs use: String?, to account: inout ImportAccount) {
        for field in form.fields {
            if let column = fields[field.name] { account.take(column.name, as: "a field") }
        }
        for column in form.questions.compactMap({ questions[$0.name] }) {
            if let use {
                account.take(column.name, as: use)
                if Self.holdsSQuAD(column) {
                    account.note("of SQuAD's answers that overlap or repeat each other, the first is taken")
                }
            } else {
                account.leaveOut(
                    field: column.name,
                    "its answers are kept only as metadata; --as annotations, gold or predictions takes them")
            }
        }
    }
}

extension ImportColumns {
    /// The column that fills a field. The user's choice of a text applies to the main one, unless it has its own field.
    func column(of field: FormField, in form: Form) -> String {
        if let chosen = ofForm[field.name] { return chosen }
        guard field == form.fields[0], let chosen = specified(.text), form[field: chosen] == nil else {
            return field.name
        }
        return chosen
    }
}

extension ImportSubject {
    /// What its answers are taken as.
    var use: String? { [.annotations: "answers", .gold: "gold answers", .predictions: "predictions"][self] }
}
