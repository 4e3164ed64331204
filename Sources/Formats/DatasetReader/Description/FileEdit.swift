internal import QuorumCore
internal import TableIO

/// What a description does to one file's table: it renames columns, and then adds a label and the columns of other files.
struct FileEdit: Codable, Hashable, Sendable {
    /// The column of a file that is read as lines.
    static let lineColumn = "text"

    var rename: [String: String] = [:]
    /// Each path names one file.
    var joins: [DatasetDescription.Join] = []
    /// The value of `{label}` in the file's path.
    var label: String?
    var line: SettingsLine?

    /// Whether the file is read as lines. So is a text file of one class, whatever commas its lines have.
    func readsLines(of path: String) -> Bool {
        Self.isLines(path) || label != nil && TableFormat.isPlainText(path) && !CoNLLFile.isCoNLL(path)
    }

    /// Whether a file can only be read as one text on each line, because its extension names no format.
    static func isLines(_ path: String) -> Bool {
        DataFile.Format(path: path) == nil && !FileRole.hasKnownExtension(path) && !CoNLLFile.isCoNLL(path)
    }

    static func lines(of path: String, encoding: String?) throws(DatasetError) -> Table {
        Table(columns: [try TextFile.column(lineColumn, ofLinesIn: path, encoding: encoding)])
    }

    func applied(
        to table: Table, from path: String, options: ReadingOptions, partners: JoinPartners
    ) throws(DatasetError) -> Table {
        var edited = table
        if let join = joins.first(where: \.keys.isEmpty), TableFormat.isPlainText(path),
            ParallelFiles.column(of: path) == nil || table.columns.count == 1
        {
            // A first line that was taken for a header is a row if the other file has a line for it.
            let lines = try Self.lines(of: path, encoding: options.tables.encoding)
            let count = try partners.table(of: join, rowCount: lines.rowCount, options: options).rowCount
            if lines.rowCount == count, table.rowCount != count || table.columns.count == 1 { edited = lines }
        }
        do {
            edited = try labeling(Self.renaming(edited, rename, path: path), path: path)
        } catch {
            throw line.locating(error)
        }
        for join in joins {
            do {
                edited = try Self.joining(edited, path: path, join, options: options, partners: partners)
            } catch {
                throw join.line.locating(error)
            }
        }
        edited.classLabels = table.classLabels
        return edited
    }

    private func labeling(_ table: Table, path: String) throws(DatasetError) -> Table {
        guard let label else { return table }
        let name = PathTemplate.Placeholder.label.rawValue
        guard table[name] == nil else {
            throw DatasetError("duplicate_column", path, "there is a column '\(name)' already; rename that one too")
        }
        let cells = UTF8Column(Array(repeating: label, count: table.rowCount))
        return table.replacing(table.columns + [Column(name: name, storage: .utf8(cells))])
    }

    fileprivate static func renaming(_ table: Table, _ names: [String: String], path: String) throws(DatasetError)
        -> Table
    {
        for (old, new) in names.sorted(by: <) {
            // One pattern may match files that have the new name already.
            guard table[old] != nil || table[new] != nil else { throw ColumnRoles.unknown(old, in: table, path: path) }
        }
        let columns = table.columns.map { column in names[column.name].map(column.renamed) ?? column }
        let all = columns.map(\.name)
        if let twice = names.values.sorted().first(where: { name in all.count { $0 == name } > 1 }) {
            throw DatasetError("duplicate_column", path, "there is a column '\(twice)' already; rename that one too")
        }
        return table.replacing(columns)
    }

    private static func joining(
        _ table: Table, path: String, _ join: DatasetDescription.Join, options: ReadingOptions, partners: JoinPartners
    ) throws(DatasetError) -> Table {
        var columns = try partners.table(of: join, rowCount: table.rowCount, options: options).columns
        if !join.keys.isEmpty {
            let rows = try partners.rows(for: table, path: path, by: join)
            columns = columns.filter { !join.keys.contains($0.name) }.map { $0.rows(rows) }
        } else if case let count = columns.first?.count ?? 0, count != table.rowCount {
            throw DatasetError(
                "ragged", join.path,
                "it has \(count) rows, but \(path) has \(table.rowCount); give both one row per example, or name the column that they share under 'by'"
            )
        }
        for column in columns {
            guard let own = table[column.name],
                let row = (0..<table.rowCount).first(where: { own.text($0) != column.text($0) })
            else { continue }
            throw DatasetError(
                "duplicate_column", join.path,
                "its column '\(column.name)' differs from that of \(path) in row \(row + 1); give one of them another name under 'rename'"
            )
        }
        return table.replacing(table.columns + columns.filter { table[$0.name] == nil })
    }
}

/// The tables that joins add. Each is read once for all files of a split.
package final class JoinPartners {
    /// Marks a key that several rows have.
    private static let ambiguous = -1

    private var tables: [DatasetDescription.Join: Table] = [:]
    private var rowsByKey: [DatasetDescription.Join: [[String?]: Int]] = [:]

    package init() {}

    /// - Parameter rowCount: The number of rows to join. A text file with as many lines has no header.
    fileprivate func table(of join: DatasetDescription.Join, rowCount: Int, options: ReadingOptions)
        throws(DatasetError) -> Table
    {
        if let table = tables[join] { return table }
        var options = options
        options.edits = [:]
        var lines: Table?
        if join.keys.isEmpty, DataFile.Format(path: join.path) == nil {
            lines = try FileEdit.lines(of: join.path, encoding: options.tables.encoding)
        }
        let table: Table
        if let lines,
            lines.rowCount == rowCount || FileEdit.isLines(join.path)
                || join.rename[FileEdit.lineColumn] != nil && lines.columns[0].text(0) != FileEdit.lineColumn
        {
            table = lines
        } else {
            table = try DataFile(join.path, options: options, threads: 1).table
        }
        tables[join] = try FileEdit.renaming(table, join.rename, path: join.path)
        return tables[join]!
    }

    /// Finds the one partner of each row.
    fileprivate func rows(for table: Table, path: String, by join: DatasetDescription.Join) throws(DatasetError)
        -> [Int]
    {
        if rowsByKey[join] == nil {
            let keys = try Self.keys(join.keys, of: tables[join]!, path: join.path)
            rowsByKey[join] = Dictionary(zip(keys, keys.indices)) { _, _ in Self.ambiguous }
        }
        let index = rowsByKey[join]!
        let keys = try Self.keys(join.keys, of: table, path: path)
        let rows = keys.map { index[$0] }
        let unmatched = rows.indices.filter { rows[$0] ?? Self.ambiguous == Self.ambiguous }
        guard let first = unmatched.first else { return rows.map { $0! } }
        let key = zip(join.keys, keys[first]).map { "\($0) '\($1 ?? "")'" }.joined(separator: ", ")
        let problem: Message = rows[first] == nil ? "no row has \(key)" : "several rows have \(key)"
        throw DatasetError(
            "no_partner", join.path,
            "\(problem), as row \(first + 1) of \(path) does; give each row exactly one partner (rows without: \(unmatched.count))"
        )
    }

    private static func keys(_ names: [String], of table: Table, path: String) throws(DatasetError) -> [[String?]] {
        if let missing = names.first(where: { table[$0] == nil }) {
            throw ColumnRoles.unknown(missing, in: table, path: path)
        }
        let columns = names.map { table[$0]! }
        return (0..<table.rowCount).map { row in columns.map { $0.text(row) } }
    }
}
