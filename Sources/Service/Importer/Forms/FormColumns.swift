internal import DatasetReader
internal import Foundation
internal import LabelStore
internal import QuorumCore
internal import TableIO

/// The columns of a table that fill a form's fields and answer its questions.
struct FormColumns {
    let form: Form
    /// By the name of the field or question.
    let fields, questions: [String: Column]
    /// The roles of the remaining columns, so that a field may be called `model`, and a question `score`.
    let roles: ItemColumns
    /// The names of the files that a field's column embeds.
    private let fileNames: [String: Column]

    init(_ table: Table, _ form: Form, _ names: ImportColumns) {
        var (fields, questions, fileNames): ([String: Column], [String: Column], [String: Column]) = ([:], [:], [:])
        let own = Set(form.fields.map(\.name) + form.questions.map(\.name))
        func column(_ name: String) -> Column? {
            let found = ColumnLookup.find(name, in: table).flatMap { $0 == name || !own.contains($0) ? table[$0] : nil }
            return (found ?? table.nestedField(name)).map { table.classLabels?.applied(to: $0) ?? $0 }
        }
        var fieldsByRole: [ImportRole: String] = [:]
        for field in form.fieldsOfCells {
            if let role = form.role(of: field.name), names.column(of: field, in: form) == names[role] {
                fieldsByRole[role] = field.name
                continue
            }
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
        for question in form.named.questions where question.isVoted || !isExport {
            let chosen = names.ofForm[question.name]
            let takesSQuAD = chosen == nil && question.kind == .span && question == form.mainQuestion
            questions[question.name] =
                column(chosen ?? question.name)
                ?? column("answers").flatMap { takesSQuAD && Self.holdsSQuAD($0) ? $0 : nil }
        }

        var wanted = names
        wanted.ignored.formUnion([.text, .a, .b].filter { fieldsByRole[$0] == nil })
        if form.mainQuestion == nil { wanted.ignored.insert(.scores) }
        let isAnswered = form.questions.contains { $0.isVoted && questions[$0.name] != nil }
        if isAnswered, names.specified(.label).map({ questions[$0] != nil }) ?? true { wanted.ignored.insert(.label) }
        let taken = Set([fields, fileNames, questions].flatMap { $0.values.map(\.name) })
        let roles = ItemColumns(table, wanted, without: taken.subtracting([.id, .group].compactMap(names.specified)))
        for (role, field) in fieldsByRole { fields[field] = role == .a ? roles.a : role == .b ? roles.b : roles.text }
        (self.form, self.fields, self.questions, self.fileNames, self.roles) = (
            form, fields, questions, fileNames, roles
        )
    }

    private static func holdsSQuAD(_ column: Column) -> Bool {
        (0..<min(column.count, 100)).contains {
            column.cell($0).map { AnswerSpelling.isSQuAD(JSONTree.string($0).decoded) } == true
        }
    }

    /// The first field that has no column. The prompt of a pair needs none.
    var missingField: FormField? { form.fieldsOfCells.dropFirst(form.hasPair ? 1 : 0).first { fields[$0.name] == nil } }

    /// Refuses a column that the user chose and the table lacks.
    func checkChoices(_ names: ImportColumns, in table: Table, at path: String) throws(ImportError) {
        let missing = names.ofForm.filter { (fields[$0.key] ?? questions[$0.key]) == nil }
        if let name = missing.values.min() { throw ImportError(missingColumn: name, in: table, path: path) }
    }

    func names(withAnswers: Bool) -> Set<String> {
        Set([fields, fileNames, withAnswers ? questions : [:]].flatMap { $0.values.map(\.name) })
    }

    /// Where a download finds the values of a column.
    func header(of column: String) -> HeaderColumn {
        guard let field = form.fields.first(where: { fields[$0.name]?.name == column }) else {
            return HeaderColumn(name: column, role: nil)
        }
        guard form.isInChunk(field) else { return HeaderColumn(name: field.name, role: nil) }
        return HeaderColumn(
            name: column, role: field == form.fields[0] ? .text : HeaderColumn.Role(rawValue: field.name))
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

    /// A row's whole answer, as `ItemFields.answer` reads it.
    func answer(_ row: Int) -> String? {
        var values = answers(row)
        // The column `label` may hold whole answers even if a question has that name.
        if values.count == 1, let whole = values["label"]?.decoded.members, !whole.isEmpty,
            whole.keys.allSatisfy({ form[question: $0] != nil })
        {
            return JSONTree.object(whole).json
        }
        if let label = roles.label?.cell(row) {
            guard !values.isEmpty, let main = form.mainQuestion, JSONTree(label)?.members == nil else { return label }
            values[main.name] = .string(label)
        }
        return values.isEmpty && (questions.isEmpty || form.plainQuestion != nil) ? nil : JSONTree.object(values).json
    }

    /// - Parameter use: What the answers are taken as, or nil if they are not.
    func addUses(answersAs use: Message?, to account: inout ImportAccount) {
        for field in form.fields {
            if let column = fields[field.name],
                ![roles.text, roles.a, roles.b].contains(where: { $0?.name == column.name })
            {
                account.take(column.name, as: "a field")
            }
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
                    "its answers are kept only as metadata; \(option: .as, "annotations"), gold or predictions takes "
                        + "them"
                )
            }
        }
    }
}

extension Form {
    /// The role that fills a field which is named after one. Such a field also takes that role's usual columns.
    func role(of name: String) -> ImportRole? {
        guard let field = self[field: name], field.type.isText, isInChunk(field) else { return nil }
        return name == "text" || name != fields[0].name ? ImportRole(rawValue: name) : nil
    }
}

extension ImportColumns {
    /// The column that fills a field. The user's choice of a text applies to the main one, unless it has its own field.
    func column(of field: FormField, in form: Form) -> String {
        if let chosen = ofForm[field.name] { return chosen }
        if let role = form.role(of: field.name), role != .text { return self[role] }
        guard field == form.fields[0], let chosen = specified(.text), form[field: chosen] == nil else {
            return field.name
        }
        return chosen
    }
}

extension ImportSubject {
    /// What its answers are taken as.
    var use: Message? { [.annotations: "answers", .gold: "gold answers", .predictions: "predictions"][self] }
}
