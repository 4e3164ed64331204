package import TableIO

/// How a file writes its rows and where they are, which is what it takes to copy them.
package struct FileRecords: Equatable, Sendable {
    package let syntax: TableSyntax
    package let encoding: String
    package let columns: [String]
    package let lines: RowLines

    /// Returns nil unless the table has one row for each record of a text file or a sheet.
    init?(_ table: Table) {
        guard let syntax = table.syntax else { return nil }
        self.syntax = syntax
        encoding = table.encoding ?? "utf-8"
        columns = table.columns.map(\.name)
        lines = table.lines
    }

    package var dialect: DelimitedDialect? {
        if case .delimited(let dialect, _) = syntax { dialect } else { nil }
    }

    package var hasHeader: Bool { lines.skipped.contains { $0.reason == .header } }

    /// The number of lines up to the end of a delimited file's header, with its titles, comments and units.
    package var preambleLength: Int {
        guard dialect != nil else { return 0 }
        return lines.skipped.last { [.comment, .title, .header, .subheader].contains($0.reason) }?.lines.last ?? 0
    }
}
