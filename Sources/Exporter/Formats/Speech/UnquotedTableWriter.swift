/// Writes delimited rows without quoting. Delimiters and line breaks inside a cell become spaces.
final class UnquotedTableWriter: ShardWriter {
    private let columns: [ExportColumn]
    private let delimiter: Unicode.Scalar
    private let file: HashingWriter

    init(columns: [ExportColumn], delimiter: Unicode.Scalar, file: HashingWriter) {
        self.columns = columns
        self.delimiter = delimiter
        self.file = file
    }

    func writeHeader() throws(ExportError) { try write(cells: columns.map(\.name)) }

    func write(_ record: ExportRecord) throws(ExportError) {
        try write(cells: columns.map { PlainText.singleLine($0.value(of: record).text, delimiter: delimiter) })
    }

    func finish() throws(ExportError) { try file.finish() }

    private func write(cells: [String]) throws(ExportError) {
        try file.write(cells.joined(separator: String(delimiter)) + "\n")
    }
}
