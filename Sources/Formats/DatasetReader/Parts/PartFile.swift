internal import CoreAlgorithms
internal import Foundation
internal import QuorumCore
internal import TableIO

/// One part of a distributed job, as a map task has read it.
struct PartFile {
    /// The rows that a part has of one source file.
    struct Run: Codable {
        /// Nil if the part does not say.
        var file: String?
        let count: Int
        /// The lowest and highest row number; nil if the rows have no numbers.
        var rows: ClosedRange<Int>?
        /// The sum of `term` over the row numbers.
        var fingerprint: UInt64 = 0

        /// The fingerprint of the rows `0..<count`.
        static func fingerprint(ofRows count: Int) -> UInt64 { hash(count) &- hash(0) }

        /// The terms of consecutive rows cancel, so a sum shows whether a file has every row exactly once.
        fileprivate static func term(_ row: Int) -> UInt64 { hash(row &+ 1) &- hash(row) }

        private static func hash(_ row: Int) -> UInt64 { ByteHash.hash(word: UInt64(truncatingIfNeeded: row), seed: 0) }
    }

    private static let (fileColumn, rowColumn) = ("__quorum_file", "__quorum_row")

    /// The rows in the order of their origins, without the columns that state them.
    private(set) var table: Table
    private(set) var recordings: [Recording?]?
    let sha256: String?
    let checksum: UInt64
    /// Whether the file's format lets it lack columns that the other parts have.
    let mayOmitColumns: Bool
    /// Consecutive rows of `table`.
    private(set) var runs: [Run]
    /// The index of each row in the input.
    private(set) var inputRows: [Int]
    /// The number of each row in its source file; -1 if unknown.
    private(set) var fileRows: [Int] = []

    /// - Parameters:
    ///   - input: The file that the engine supplies. It is temporary, so its path appears in no error.
    ///   - hashesFile: Whether to compute `sha256` if the layout lists the file.
    init(
        _ number: Int, of layout: PartLayout, input: String?, options: ReadingOptions, hashesFile: Bool, threads: Int
    ) throws(DatasetError) {
        if let rows = layout.tables[layout.locate(number).table].listedRows {
            let table = try rows.table(options: options)
            (self.table, recordings, sha256, mayOmitColumns) = (table, nil, nil, true)
            checksum = Self.checksum(table)
            (runs, inputRows) = ([Run(count: table.rowCount)], Array(0..<table.rowCount))
            return
        }
        let (listed, name) = (layout.locate(number).file, layout.name(ofPart: number))
        guard let path = input ?? listed else {
            throw DatasetError("usage", name, "the plan lists no file; pass it with \(option: .input)")
        }
        var options = options
        options.edits[path] = listed.flatMap { layout.edits[$0] }
        let read: (file: DataFile?, sha256: String?)
        do {
            if hashesFile, listed != nil {
                let (file, sha256) = try DataFile.read(path, options: options, threads: threads)
                read = (file, sha256)
            } else {
                read = (try DataFile(path, options: options, threads: threads), nil)
            }
        } catch {
            guard path != listed else { throw error }
            guard listed == nil, error.code == TableError.Code.empty.rawValue else {
                throw DatasetError(error.code, name, error.reason.replacing(path, with: name))
            }
            read = (nil, nil)
        }
        let table = read.file?.table ?? Table(columns: [])
        (self.table, recordings, sha256) = (table, read.file?.recordings, read.sha256)
        checksum = Self.checksum(table)
        mayOmitColumns = read.file?.mayOmitColumns ?? true
        runs = table.rowCount > 0 ? [Run(count: table.rowCount)] : []
        inputRows = Array(0..<table.rowCount)
        if listed == nil { try orderByOrigins(part: name) }
    }

    /// Takes the origins out of the table, and sorts the rows as one machine would read them.
    private mutating func orderByOrigins(part: String) throws(DatasetError) {
        let (fileNames, numbers) = (table[Self.fileColumn], table[Self.rowColumn])
        guard fileNames != nil || numbers != nil else { return }
        let count = table.rowCount
        table = table.replacing(table.columns.filter { $0.name != Self.fileColumn && $0.name != Self.rowColumn })
        guard table.rowCount == count else { throw DatasetError("empty", part, "it has no columns to measure") }
        let codes = ValueCodes([fileNames ?? Column(nulls: count, name: "")])
        // Nulls come first, because their code is -1.
        let names = [""] + (0..<Int32(codes.count)).map(codes.value)
        let sortedNames = Set(names).sorted()
        let ranks = Dictionary(uniqueKeysWithValues: zip(sortedNames, sortedNames.indices))
        let rankOfCode = names.map { ranks[$0]! }
        var files = codes.codes[0].map { rankOfCode[Int($0) + 1] }
        var rows = try Self.rowNumbers(numbers, count: count, part: part)
        func precedes(_ a: Int, _ b: Int) -> Bool { (files[a], rows[a]) < (files[b], rows[b]) }
        if (0..<count).dropFirst().contains(where: { precedes($0, $0 - 1) }) {
            let order = inputRows.sorted(by: precedes)
            table = table.replacing(table.columns.map { $0.rows(order) })
            recordings = recordings.map { all in order.map { all[$0] } }
            (files, rows, inputRows) = (order.map { files[$0] }, order.map { rows[$0] }, order)
        }
        let starts = files.indices.filter { $0 == 0 || files[$0] != files[$0 - 1] }
        runs = zip(starts, starts.dropFirst() + [count]).map { start, end in
            Run(
                file: files[start] == 0 ? nil : sortedNames[files[start]], count: end - start,
                rows: rows[start] < 0 ? nil : rows[start]...rows[end - 1],
                fingerprint: rows[start..<end].reduce(0) { $0 &+ Run.term($1) })
        }
        fileRows = rows
    }

    private static func rowNumbers(_ column: Column?, count: Int, part: String) throws(DatasetError) -> [Int] {
        guard let column, column.hasValues else { return Array(repeating: -1, count: count) }
        guard let numbers = column.wholeNumbers, numbers.indices.allSatisfy({ numbers[$0] >= 0 || column.isNull($0) })
        else {
            throw DatasetError("malformed", part, "column '\(rowColumn)' must hold row numbers, counting from 0")
        }
        return numbers.indices.map { column.isNull($0) ? -1 : Int(numbers[$0]) }
    }

    /// A hash of the names and cells, in their order.
    private static func checksum(_ table: Table) -> UInt64 {
        var checksum: UInt64 = 0
        for column in table.columns {
            checksum = Array(column.name.utf8).withUnsafeBytes { ByteHash.hash($0, seed: checksum) }
            var hashes = column.cellHashes
            // What a null's place holds is up to the writer.
            for row in column.validity.indices where !column.validity[row] { hashes[row] = 0 }
            checksum = hashes.withUnsafeBytes { ByteHash.hash($0, seed: checksum) }
        }
        return checksum
    }
}
