internal import TableIO

/// The zip that doccano exports, with a file for each annotator.
enum DoccanoArchive {
    /// The rows of all files, with a column that names their annotators. Returns nil for any other file.
    static func table(_ path: String, options: TableOptions) throws(TableError) -> Table? {
        guard Compression(path: path) == .zip, let members = try? TableReader.tables(inZip: path), members.count > 1
        else { return nil }
        var tables: [Table] = []
        for member in members {
            var options = options
            options.member = member
            do {
                let table = try TableReader.read(path, options: options, threads: 1)
                guard DoccanoLayout.matches(table), !table.has(DoccanoLayout.annotatorColumn) else { return nil }
                let name = DoccanoLayout.annotator(ofFile: member) ?? LabelingTool.doccano.rawValue
                let names = UTF8Column(repeatElement(name, count: table.rowCount))
                tables.append(
                    Table(columns: table.columns + [Column(name: DoccanoLayout.annotatorColumn, storage: .utf8(names))])
                )
            } catch {
                // An annotator who has done nothing has an empty file.
                guard error.code == .empty else { throw error }
            }
        }
        return tables.isEmpty ? nil : Table.joined(tables)
    }
}
