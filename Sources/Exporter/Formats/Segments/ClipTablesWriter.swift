/// Writes several text tables, each with any number of lines for a recording.
final class ClipTablesWriter: ShardWriter {
    struct Table {
        let path: String
        var header: String?
        /// The lines for an example and its segments.
        let lines: (Example, [Example]) -> [String]
    }

    private var tables: [(table: Table, file: HashingWriter)] = []

    init(_ tables: [Table], in folder: OutputFolder) throws(ExportError) {
        for table in tables {
            let file = try folder.create(table.path)
            if let header = table.header { try file.write(header + "\n") }
            self.tables.append((table, file))
        }
    }

    func write(_ record: ExportRecord) throws(ExportError) {
        let segments = record.example.segments ?? []
        for (table, file) in tables {
            for line in table.lines(record.example, segments) { try file.write(line + "\n") }
        }
    }

    func finish() throws(ExportError) { for (_, file) in tables { try file.finish() } }
}
