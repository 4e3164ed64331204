internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO
internal import TextSimilarity

/// A column prepared for hashing and exact comparison.
struct ComparedColumn: Sendable {
    enum Cells: Sendable {
        case bytes(UTF8Column)
        /// Texts that are normalised as they are read, which saves a copy of the column.
        case normalised(UTF8Column)
        /// Numbers that stand for texts or booleans: the same for equal ones.
        case codes([Int32])
        case integers([Int64])
        case reals([Double])
        /// Opaque 64-bit values, such as hashes.
        case words([UInt64])
    }

    let cells: Cells
    /// Whether each cell has a value. May be empty if all do.
    let validity: [Bool]

    /// Converts the same column of several tables to a common type: numeric if it is numeric in all of them, and text
    /// otherwise.
    static func unified(_ columns: [Column]) -> [ComparedColumn] {
        let kinds = Set(columns.map { Kind($0.storage) })
        let common: Kind = kinds.count == 1 ? kinds.first! : kinds == [.integer, .real] ? .real : .text
        return columns.map { ComparedColumn($0, as: common) }
    }

    /// Represents a text column of several tables by a code for each row.
    static func coded(_ codes: [[Int32]], _ columns: [Column]) -> [ComparedColumn] {
        zip(codes, columns).map { ComparedColumn(cells: .codes($0), validity: $1.validity) }
    }

    /// Like `coded`, but with a hash of each value instead of its code. Hashes are the same in every task.
    static func hashed(_ columns: [Column], normalised: Bool) -> [ComparedColumn] {
        unified(columns).enumerated().map { table, column in
            let hashes = hashes(
                of: [normalised ? column.normalised : column], rowCount: columns[table].count, seeds: [0], threads: 1)
            return ComparedColumn(cells: .words(hashes), validity: column.validity)
        }
    }

    /// The same cells, normalised if they are text.
    var normalised: ComparedColumn {
        guard case .bytes(let column) = cells else { return self }
        return ComparedColumn(cells: .normalised(column), validity: validity)
    }

    private enum Kind {
        case text, integer, real, boolean

        init(_ storage: Column.Storage) {
            switch storage {
            case .utf8, .binary: self = .text
            case .int64: self = .integer
            case .float64: self = .real
            case .bool: self = .boolean
            }
        }
    }

    /// Creates a column without nulls.
    init(words: [UInt64]) { self.init(cells: .words(words), validity: []) }

    private init(cells: Cells, validity: [Bool]) {
        self.cells = cells
        self.validity = validity
    }

    private init(_ column: Column, as kind: Kind) {
        switch (column.storage, kind) {
        case (.utf8(let text), _), (.binary(let text), _): cells = .bytes(text)
        case (_, .text): cells = .bytes(column.asText())
        case (.int64(let values), .real): cells = .reals(values.map { Double($0) })
        case (.int64(let values), _): cells = .integers(values)
        case (.float64(let values), _): cells = .reals(values)
        case (.bool(let values), _): cells = .codes(.tabulating(values.count) { values[$0] ? 1 : 0 })
        }
        validity = column.validity
    }

    /// A canonical bit pattern, in which -0 equals 0 and all NaNs are equal.
    @inline(__always)
    private static func bits(_ value: Double) -> UInt64 {
        value.isNaN ? Double.nan.bitPattern : (value + 0).bitPattern
    }
}

extension ComparedColumn {
    private static let nullWord: UInt64 = 0x9e37_79b9_7f4a_7c15

    /// Folds each cell into its row's hash.
    func fold(into hashes: inout [UInt64]) { fold(rows: hashes.indices, into: &hashes, width: 1) }

    /// For each row in turn, a hash of its cells for each of the seeds.
    static func hashes(of columns: [ComparedColumn], rowCount: Int, seeds: [UInt64], threads: Int) -> [UInt64] {
        let blocks = (0..<rowCount).blocks(of: 4096)
        return parallelReduce(blocks.count, threads: threads, into: [UInt64]()) { block in
            var hashes = [UInt64].tabulating(blocks[block].count * seeds.count) {
                seeds[seeds.count == 1 ? 0 : $0 % seeds.count]
            }
            for column in columns { column.fold(rows: blocks[block], into: &hashes, width: seeds.count) }
            return hashes
        } combine: { all, hashes, _ in
            all.reserveLargeCapacity(rowCount * seeds.count)
            all += hashes
        }
    }

    /// - Parameter hashes: `width` for each of the rows.
    private func fold(rows: Range<Int>, into hashes: inout [UInt64], width: Int) {
        hashes.withUnsafeMutableBufferPointer { [validity] hashes in
            @inline(__always) func update(_ row: Int, _ hash: (_ seed: UInt64) -> UInt64) {
                let isNull = !validity.isEmpty && !validity[row]
                var index = (row - rows.lowerBound) * width
                let end = index + width
                while index < end {
                    hashes[index] =
                        isNull ? ByteHash.hash(word: Self.nullWord, seed: hashes[index]) : hash(hashes[index])
                    index += 1
                }
            }
            @inline(__always) func fold(_ word: (Int) -> UInt64) {
                if width == 1, validity.isEmpty {
                    let hashes = hashes
                    let first = rows.lowerBound
                    for index in hashes.indices {
                        hashes[index] = ByteHash.hash(word: word(first &+ index), seed: hashes[index])
                    }
                } else {
                    for row in rows { update(row) { ByteHash.hash(word: word(row), seed: $0) } }
                }
            }
            switch cells {
            case .words(let words): fold { words[$0] }
            case .codes(let codes): fold { UInt64(truncatingIfNeeded: codes[$0]) }
            case .integers(let numbers): fold { UInt64(bitPattern: numbers[$0]) }
            case .reals(let numbers): fold { Self.bits(numbers[$0]) }
            case .bytes(let column):
                column.withCells { cells in for row in rows { update(row) { ByteHash.hash(cells[row], seed: $0) } } }
            case .normalised(let column):
                column.withCells { cells in
                    var buffer = TextNormaliser.Buffer()
                    for row in rows {
                        buffer.withNormalised(cells[row]) { text in
                            update(row) { ByteHash.hash(text, seed: $0) }
                        }
                    }
                }
            }
        }
    }

    /// Whether two cells are equal. Both columns must have been unified together.
    func equals(_ row: Int, in other: ComparedColumn, _ otherRow: Int) -> Bool {
        let isNull = !validity.isEmpty && !validity[row]
        let otherIsNull = !other.validity.isEmpty && !other.validity[otherRow]
        if isNull || otherIsNull { return isNull && otherIsNull }
        switch (cells, other.cells) {
        case (.words(let words), .words(let others)): return words[row] == others[otherRow]
        case (.codes(let codes), .codes(let others)): return codes[row] == others[otherRow]
        case (.integers(let numbers), .integers(let others)): return numbers[row] == others[otherRow]
        case (.reals(let numbers), .reals(let others)):
            return Self.bits(numbers[row]) == Self.bits(others[otherRow])
        case (.bytes(let column), .bytes(let others)):
            return column.withCells { cells in
                others.withCells { cells[scattered: row].hasBytes(of: $0[scattered: otherRow]) }
            }
        case (.normalised(let column), .normalised(let others)):
            return column.withCells { cells in
                others.withCells { TextNormaliser.areEqual(cells[scattered: row], $0[scattered: otherRow]) }
            }
        default: return false
        }
    }
}
