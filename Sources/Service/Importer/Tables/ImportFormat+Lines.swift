internal import DatasetReader
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

extension ImportFormat {
    static let lines = ImportFormat(name: "lines", title: "one text a line") { input, subject in
        subject == .items && input.isPlainText && input.plainTableFormat == nil
            && FileKind(path: input.path, name: input.name) == nil
    } open: { input, context in
        // Refuses a binary file, and says what it is.
        _ = try TableReader.readStart(input.path, length: 1, encoding: context.settings.tables.encoding)
        let text = try TextFile.intact(input.path, encoding: context.settings.tables.encoding)
        let lines = TextFile.lines(ofAnyPlatform: text).map { String($0).trimmed }
        let form = context.project.form
        let name = context.settings.columns.column(of: form.fields[0], in: form)
        let column = Column(name: name, storage: .utf8(UTF8Column(lines)))
        return TableItemReader(Table(columns: [column]), named: "lines", input, context)
    }
}

extension ImportInput {
    var isPlainText: Bool { TableFormat.textExtensions.contains(fileExtension) }

    /// The format of a table in a file whose name only says that it is text.
    ///
    /// Sentences have commas too, so it takes JSON, tabs in every line, or a header that names a text or a label.
    var plainTableFormat: TableFormat? {
        let lines = TextFile.lines(ofAnyPlatform: start).prefix(20).filter { !$0.isEmpty }
        guard isPlainText, let first = lines.first, let table = firstRows else { return nil }
        if first.hasPrefix("{") || first.hasPrefix("["), table.separator == nil { return .jsonl }
        guard table.columns.count > 1 else { return nil }
        if lines.allSatisfy({ $0.contains("\t") }) { return .tsv }
        let found = ItemColumns(table, columns)
        return found.text != nil || found.a != nil || found.label != nil ? .csv : nil
    }
}
