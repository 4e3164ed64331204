internal import MapReduce
package import QuorumCore
package import TableIO

/// A table's columns as the fields of a form.
package struct DetectedFields {
    /// One for each column.
    package private(set) var all: [FormField] = []
    /// Those that make up an example, its input first. Texts without a role of their own, such as a title and a
    /// description, keep the order of the table.
    package private(set) var shown: [FormField] = []

    package init(in table: Table) {
        guard table.rowCount > 0, !table.columns.isEmpty else { return }
        let split = Dataset.Split(name: "", table: table, recordings: nil)
        let tables = PartitionedTables(whole: [split], hasReference: false)
        let detection = RoleDetection(ColumnRoles(), in: tables)
        // Detection throws only while a distributed job waits for a summary.
        try? detection.detectColumns(mayHaveParts: true)
        let roles = detection.roles
        var names = [roles.audio?.column].compactMap { $0 } + roles.schema.parts.map(\.source)
        if let text = roles.text?.column { names.append(text) }
        var fields: [String: FormField] = [:]
        for column in table.columns {
            guard let forms = try? tables.forms(column.name).get(),
                !column.name.hasSuffix(".path") || table[String(column.name.dropLast(4)) + "bytes"] == nil
            else { continue }
            let field = Self.field(for: column, forms, isRecording: column.name == roles.audio?.column)
            all.append(field)
            if forms.form != .number || field.type.isFile { fields[column.name] = field }
            let isContent = !field.type.isText || forms.isFreeText || forms.form == .list && forms.hasSentences
            if isContent, column.name != roles.label?.column { names.append(column.name) }
        }
        shown = names.compactMap { fields.removeValue(forKey: $0) }
        guard !roles.schema.hasParts || roles.schema.shape == .texts else { return }
        let places = shown.indices.filter { shown[$0].type.isText && !shown[$0].isList }
        let texts = Set(places.map { shown[$0].name })
        for (place, field) in zip(places, all.filter { texts.contains($0.name) }) { shown[place] = field }
    }

    private static func field(for column: Column, _ forms: CellForms, isRecording: Bool) -> FormField {
        let cells = (0..<min(column.count, 50)).compactMap { column.value($0)?.name ?? column.value($0)?.json }
        let items = cells.first.flatMap { JSONTree.string($0).decoded.elements }
        let first = items?.first?.text ?? cells.first
        if forms.form == .picture || isRecording || first.map(Recording.isRecording) == true {
            let name = column.name.hasSuffix(".bytes") ? String(column.name.dropLast(".bytes".count)) : column.name
            return FormField(name, forms.form == .picture ? .image : .audio, isList: items != nil)
        }
        let word = ColumnName.snakeCased(column.name)
        let form = ShapeDetection.Candidate(name: column.name, word: word, forms: forms, isInAllSplits: true).form
        if form == .chat { return FormField(column.name, .chat) }
        let hasMarkup = cells.contains { cell in ["```", "**", "\n#", "\n|"].contains { cell.contains($0) } }
        return FormField(column.name, hasMarkup ? .markdown : .text, isList: form == .list || form == .numberList)
    }
}
