internal import CoreAlgorithms
internal import QuorumCore
internal import TableIO

/// The hashes of a table's cells as text, so that they do not depend on its format.
final class RowSummary {
    /// The distinct rows that two tables share, as a share of those of each.
    struct Overlap {
        let ofOwn: Double
        let ofOther: Double

        var larger: Double { max(ofOwn, ofOther) }
    }

    private struct Cells {
        let hashes: [UInt64]
        let bytes: Int
        let spaces: Int
        let isASCII: Bool
        /// Whether the cells count up by one, as they do in any two tables of the same length.
        let isCounter: Bool
    }

    /// The mean length from which cells are texts, as opposed to numbers and classes.
    private static let minTextBytes = 16

    let names: [String]
    let rowCount: Int
    private let columns: [String: Cells]
    private let mayOmitColumns: Bool
    private var distinctRows: [[String]: Set<UInt64>] = [:]

    init(_ table: Table, mayOmitColumns: Bool) {
        names = table.columns.map(\.name)
        rowCount = table.rowCount
        self.mayOmitColumns = mayOmitColumns
        columns = Dictionary(table.columns.map { ($0.name, Self.cells(of: $0)) }) { first, _ in first }
    }

    /// Long cells are hashed without case, spaces and punctuation, so that a tokenised copy has the same hashes.
    private static func cells(of column: Column) -> Cells {
        let text = column.asText()
        var buffer: [UInt8] = []
        var (spaces, isASCII) = (0, true)
        let hashes = text.withCells { cells in
            (0..<text.count).map { row -> UInt64 in
                let cell = cells[row]
                guard cell.count >= minTextBytes else { return ByteHash.hash(cell, seed: 0) }
                buffer.removeAll(keepingCapacity: true)
                for byte in cell {
                    if byte == 0x20 { spaces += 1 }
                    if byte >= 0x80 { isASCII = false }
                    if byte >= 0x80 || byte.isASCIIDigit { buffer.append(byte) }
                    if (byte | 0x20) &- 0x61 < 26 { buffer.append(byte | 0x20) }
                }
                return buffer.withUnsafeBytes { ByteHash.hash($0, seed: 0) }
            }
        }
        let numbers = (0..<min(text.count, 20)).compactMap { column.text($0).flatMap { Int($0) } }
        let isCounter = numbers.count > 1 && zip(numbers, numbers.dropFirst()).allSatisfy { $0 &+ 1 == $1 }
        return Cells(hashes: hashes, bytes: text.bytes.count, spaces: spaces, isASCII: isASCII, isCounter: isCounter)
    }

    // MARK: - Columns

    /// The columns whose cells have several words, in the order of the table.
    var textColumns: [String] {
        names.filter { name in
            let cells = columns[name]!
            return cells.bytes >= Self.minTextBytes * rowCount && (cells.spaces > rowCount || !cells.isASCII)
        }
    }

    /// Whether the table is one column of single words or names.
    var isWordList: Bool { names.count == 1 && textColumns.isEmpty }

    /// Whether two tables can be the parts of one.
    func canJoin(_ other: RowSummary) -> Bool {
        mayOmitColumns ? isMostly(in: other) || other.isMostly(in: self) : Set(names) == Set(other.names)
    }

    /// Whether two tables have more than half of their columns in common.
    func resembles(_ other: RowSummary) -> Bool {
        2 * names.count { other.columns[$0] != nil } > max(names.count, other.names.count)
    }

    /// Whether the columns that another table has too hold at least three quarters of this table's text.
    private func isMostly(in other: RowSummary) -> Bool {
        let shared = columns.filter { other.columns[$0.key] != nil }.values.reduce(0) { $0 + $1.bytes }
        return shared * 4 >= columns.values.reduce(0) { $0 + $1.bytes } * 3
    }

    func distinctCount(of column: String) -> Int { rows(of: [column]).count }

    /// The number of distinct cells of a column that also occur in a column of another table.
    func sharedCount(of column: String, with other: RowSummary, _ otherColumn: String) -> Int {
        rows(of: [column]).count(where: other.rows(of: [otherColumn]).contains)
    }

    // MARK: - Rows

    /// The columns that tell the examples of both tables apart: their longest text, or else all that they share.
    ///
    /// Returns nil if few rows differ in those columns, since such rows are found in any table of the same kind.
    func keyColumns(sharedWith other: RowSummary) -> [String]? {
        let shared = names.filter { other.columns[$0] != nil }.sorted()
        func tellApart(_ names: [String]) -> Bool {
            [self, other].allSatisfy { 2 * $0.rows(of: names).count > $0.rowCount }
        }
        let texts = textColumns.filter(shared.contains).sorted { (columns[$1]!.bytes, $0) < (columns[$0]!.bytes, $1) }
        if let text = texts.first(where: { tellApart([$0]) }) { return [text] }
        let areMost = isMostly(in: other) || other.isMostly(in: self)
        return !shared.isEmpty && areMost && tellApart(shared) ? shared : nil
    }

    func overlap(with other: RowSummary) -> Overlap? {
        guard let key = keyColumns(sharedWith: other) else { return nil }
        let (own, others) = (rows(of: key), other.rows(of: key))
        let shared = Double(own.count(where: others.contains))
        return Overlap(ofOwn: shared / Double(own.count), ofOther: shared / Double(others.count))
    }

    /// Whether another table has all of this table's rows and columns. A column of one value, as masked labels are,
    /// may differ.
    func addsNothing(to other: RowSummary) -> Bool {
        let varied = names.filter { distinctCount(of: $0) > 1 }.sorted()
        return varied.allSatisfy { other.columns[$0] != nil } && rows(of: varied).isSubset(of: other.rows(of: varied))
    }

    /// Whether both tables have the same codes, such as `56beb4343aeaaa14`, as translations of one corpus do.
    func sharesCodes(with other: RowSummary) -> Bool {
        names.contains { name in
            let cells = columns[name]!
            return other.columns[name] != nil && cells.spaces == 0 && cells.bytes > 12 * rowCount
                && RoleNames.identifiers.contains(ColumnName.snakeCased(name))
                && 2 * sharedCount(of: name, with: other, name) > rowCount
        }
    }

    /// Whether the tables have as many rows, and a column whose cells vary but are equal row by row.
    func isAligned(with other: RowSummary) -> Bool {
        names.contains { name in
            let cells = columns[name]!
            // Sorted labels are equal in any two balanced tables of the same length.
            lazy var runs = zip(cells.hashes, cells.hashes.dropFirst()).count(where: !=) + 1
            lazy var areSortedLabels = runs == distinctCount(of: name) && 2 * runs <= rowCount
            return !cells.isCounter && cells.hashes == other.columns[name]?.hashes && !areSortedLabels
        }
    }

    /// The distinct hashes of the rows of some columns.
    func rows(of names: [String]) -> Set<UInt64> {
        if let known = distinctRows[names] { return known }
        let hashes = names.compactMap { columns[$0]?.hashes }.reduce([UInt64](repeating: 0, count: rowCount)) {
            zip($0, $1).map { ByteHash.hash(word: $1, seed: $0) }
        }
        distinctRows[names] = Set(hashes)
        return distinctRows[names]!
    }
}
