internal import QuorumCore

/// Reads one sheet of an Excel workbook.
///
/// The sheet is converted to CSV on the fly, so that headers, titles and totals are detected by the same rules.
final class WorksheetSource: TableSource {
    /// The maximum size of a sheet's used range, including empty cells.
    private static let maxCells = 1 << 28

    private let path: String
    private let csv: WorksheetCSVWriter
    private let xml: XMLReader
    private var parser: DelimitedParser
    private var notes: [TableNote]
    private var isAtEnd = false

    init(_ file: consuming InputFile, path: String, _ options: TableOptions) throws(TableError) {
        let workbook = try Workbook(try file.seekable(), path: path)
        let (sheet, notes) = try Self.choose(options.sheet, in: workbook, path)
        // The sheet is parsed twice. This first pass finds the used columns, so that all CSV rows are equally wide.
        let extent = WorksheetExtent(isPreview: false)
        let sheetParser = WorksheetParser(extent)
        try workbook.reader(of: sheet, sheetParser).readAll()
        guard extent.rowCount > 0 else {
            throw TableError(.empty, path, "sheet '\(sheet.name)' is empty; choose another with \(option: .sheet)")
        }
        guard extent.rowCount * extent.columns.count <= Self.maxCells else {
            throw TableError(
                .malformed, path,
                "sheet '\(sheet.name)' has \(extent.rowCount) rows of \(extent.columns.count) columns; save it as CSV")
        }
        self.path = path
        self.notes = notes + Self.notes(on: sheetParser)
        csv = WorksheetCSVWriter(
            columns: extent.columns, strings: try workbook.sharedStrings(), formats: try workbook.dateFormats(),
            dates: workbook.dates)
        xml = try workbook.reader(of: sheet, WorksheetParser(csv))
        parser = DelimitedParser(
            path: path, options: TableOptions(hasHeader: options.hasHeader),
            dialect: DelimitedDialect(separator: .comma))
    }

    func next() throws(TableError) -> Table? {
        guard !isAtEnd else { return nil }
        try consume()
        let table = isAtEnd ? try parser.finish() : parser.takeRows()
        guard table.rowCount > 0 else { return table }
        defer { notes = [] }
        return withSheetRows(table)
    }

    func readAll() throws(TableError) -> Table {
        while !isAtEnd { try consume() }
        return withSheetRows(try parser.finish())
    }

    private func consume() throws(TableError) {
        isAtEnd = try !xml.readSome()
        try csv.text.withUnsafeBufferPointer { (bytes) throws(TableError) in
            if !bytes.isEmpty { try parser.consume(bytes) }
        }
        csv.clear()
    }

    /// Replaces CSV line numbers with sheet row numbers. They differ when cells contain line breaks.
    private func withSheetRows(_ table: Table) -> Table {
        var lines = RowLines()
        for row in 0..<table.rowCount {
            guard let line = table.lines.line(of: row), let number = csv.rows.line(of: line - 1) else { break }
            lines.append(row: row, line: number)
        }
        lines.skipped = table.lines.skipped.map { $0.renumbered { csv.rows.line(of: $0 - 1) ?? $0 } }
        var sheet = Table(columns: table.columns, notes: notes + table.notes, lines: lines)
        sheet.syntax = .worksheet
        return sheet
    }

    private static func notes(on sheetParser: WorksheetParser) -> [TableNote] {
        let count = sheetParser.formulasWithoutResult
        guard count > 0 else { return [] }
        return [
            TableNote(
                .format,
                "the results of \(count) formula\(plural: count) are not in the file and count as missing; "
                    + "open the workbook in a spreadsheet and save it")
        ]
    }

    // MARK: - Choosing a sheet

    /// The sheet the user asked for, or else the first visible sheet that contains a table.
    private static func choose(
        _ wanted: String?, in workbook: Workbook, _ path: String
    ) throws(TableError) -> (Workbook.Sheet, [TableNote]) {
        let sheets = workbook.sheets
        if let wanted {
            if let sheet = sheets.first(where: { $0.name == wanted }) { return (sheet, []) }
            if let number = Int(wanted), sheets.indices.contains(number - 1) { return (sheets[number - 1], []) }
            throw TableError(.unreadable, path, "there is no sheet '\(wanted)'; there are \(names(sheets))")
        }
        let visible = sheets.filter { !$0.isHidden }
        let candidates = visible.isEmpty ? sheets : visible
        if candidates.count == 1 { return (candidates[0], []) }
        var filled: [(sheet: Workbook.Sheet, extent: WorksheetExtent)] = []
        for sheet in candidates {
            let extent = WorksheetExtent(isPreview: true)
            try workbook.reader(of: sheet, WorksheetParser(extent)).readAll()
            if extent.rowCount > 0 { filled.append((sheet, extent)) }
        }
        guard let chosen = filled.first(where: \.extent.isTable) ?? filled.first else {
            throw TableError(.empty, path, "no sheet of the workbook has cells with values")
        }
        let others = filled.filter { $0.sheet.part != chosen.sheet.part }
        guard !others.isEmpty else { return (chosen.sheet, []) }
        let note: Message =
            "Sheet '\(chosen.sheet.name)' was read; there are also \(names(others.map(\.sheet))), which you can choose with "
            + "\(option: .sheet)"
        // A sheet with as many columns probably continues the table, while another may only describe it.
        let hasMoreExamples = others.contains { sheet, extent in
            SplitWords.exactly(sheet.name) != nil
                || extent.isTable && extent.columns.count == chosen.extent.columns.count
        }
        let doubt: TableNote.Doubt? =
            hasMoreExamples ? .omission : others.contains(where: \.extent.isTable) ? .alternative : nil
        return (chosen.sheet, [TableNote(.part, note, doubt: doubt)])
    }

    private static func names(_ sheets: [Workbook.Sheet]) -> String {
        sheets.prefix(20).map { "'\($0.name)'" }.joined(separator: ", ") + (sheets.count > 20 ? ", …" : "")
    }
}
