internal import QuorumCore

/// Writes each example's columns as one line of JSON.
final class JSONLinesWriter: ShardWriter {
    private let columns: [ExportColumn]
    private let file: HashingWriter
    private var line = JSONBuilder()

    init(columns: [ExportColumn], file: HashingWriter) {
        self.columns = columns
        self.file = file
    }

    func write(_ record: ExportRecord) throws(ExportError) {
        line.removeAll()
        line.object { $0.members(of: record, columns: columns) }
        line.newline()
        try file.copy(line.written)
    }

    func finish() throws(ExportError) { try file.finish() }
}
