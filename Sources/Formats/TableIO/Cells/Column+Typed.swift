internal import CoreAlgorithms

/// What one cell of text holds.
package struct TypedCell: BitwiseCopyable {
    package let kind: TypedCells.Kind
    fileprivate var real = Double.nan
    fileprivate var integer: Int64 = 0

    package init(_ kind: TypedCells.Kind) { self.kind = kind }

    /// - Parameter readsCodes: Whether `007` is 7, and not text.
    package init(_ cell: UnsafeRawBufferPointer, readsCodes: Bool = false) {
        self.init(NumberParser.parse(cell, readsCodes: readsCodes))
        guard kind == .text else { return }
        if let value = BooleanCells.value(of: cell) {
            self = TypedCell(.boolean, integer: value ? 1 : 0)
        } else if let time = ISO8601Cell(cell), time.dateTime.hasDate, time.isCalendarDay {
            self = TypedCell(.init(time: time.dateTime.seconds))
            real = time.dateTime.seconds
        } else if MissingMarker(cell)?.needsColumn == false {
            self = TypedCell(.placeholder)
        }
    }

    @inline(__always)
    fileprivate init(_ number: NumberParser.Cell) {
        switch number {
        case .integer(let value): self.init(.integer, integer: value)
        case .real(let value):
            self.init(.real)
            real = value
        case .missing: self.init(.marker)
        case .other: self.init(.text)
        }
    }

    @inline(__always)
    fileprivate init(_ kind: TypedCells.Kind, integer: Int64) {
        self.kind = kind
        self.integer = integer
        real = Double(integer)
    }
}

extension TypedCells {
    /// A copy in which some cells are read in another way.
    package func replacing(_ replacement: (_ row: Int) -> TypedCell?) -> TypedCells {
        CellWriter.cells(count: count) { writer in
            for row in 0..<count { writer.write(replacement(row) ?? self[row], at: row) }
        }
    }

    private subscript(row: Int) -> TypedCell {
        if kinds[row] == .integer || kinds[row] == .boolean { return TypedCell(kinds[row], integer: integer(row)) }
        var cell = TypedCell(kinds[row])
        if kinds[row] == .real || kinds[row].isTime { cell.real = number(row) }
        return cell
    }
}

/// Fills the arrays of `TypedCells` in the order of the rows. Cells without a value are NaN, unless there are no others.
private struct CellWriter {
    let kinds: UnsafeMutableBufferPointer<TypedCells.Kind>
    /// A column of words never touches this memory.
    let reals: UnsafeMutableBufferPointer<Double>
    var hasValues = false
    var largeIntegers: [(row: Int, value: Int64)] = []

    static func cells(count: Int, _ fill: (inout CellWriter) -> Void) -> TypedCells {
        var kinds: [TypedCells.Kind] = []
        var integers: [Int64] = []
        let reals = [Double](unsafeUninitializedCapacity: count) { reals, length in
            kinds = Array(count: count) { kinds in
                var writer = CellWriter(kinds: kinds, reals: reals)
                fill(&writer)
                length = writer.hasValues ? count : 0
                if !writer.largeIntegers.isEmpty { integers = reals[..<count].map { Int64(exactly: $0) ?? 0 } }
                for (row, value) in writer.largeIntegers { integers[row] = value }
            }
        }
        return TypedCells(kinds: kinds, reals: reals.isEmpty ? [] : reals, integers: integers)
    }

    @inline(__always)
    mutating func write(_ cell: TypedCell, at row: Int) {
        kinds[row] = cell.kind
        if !hasValues {
            guard !cell.real.isNaN else { return }
            hasValues = true
            requestHugePages(reals.baseAddress, 8 * kinds.count)
            reals[..<row].initialize(repeating: .nan)
        }
        reals[row] = cell.real
        if cell.integer.magnitude > 1 << 53 { largeIntegers.append((row, cell.integer)) }
    }

    mutating func read(_ cells: CellBytes, validity: [Bool]) {
        // Categories repeat, so recent short words are remembered.
        var recent = [(key: UInt64, cell: TypedCell)](
            repeating: (.max, TypedCell(.null)), count: kinds.count < 4096 ? 1 : 4096)
        var recentTimeRows = [Int](repeating: -1, count: recent.count)
        var row = 0
        while row < kinds.count {
            if !validity.isEmpty, !validity[row] {
                write(TypedCell(.null), at: row)
            } else if let key = cells.shortKey(row) {
                let slot = Int(truncatingIfNeeded: ByteHash.hash(word: key, seed: 0)) & (recent.count &- 1)
                if recent[slot].key != key { recent[slot] = (key, TypedCell(cells[row])) }
                write(recent[slot].cell, at: row)
            } else if row > 0, kinds[row - 1].isTime, cells.composer == nil {
                readTime(cells, at: row, recentRows: &recentTimeRows)
            } else {
                write(TypedCell(cells[row]), at: row)
            }
            row = kinds[row].isNumber ? readShortNumbers(cells, from: row + 1, validity: validity) : row + 1
        }
    }

    /// Reads a cell that is probably a time. Days and hours repeat, so an equal recent cell gives the value.
    ///
    /// - Parameter recentRows: The last row with a time for each hash, or -1. Its count is a power of two.
    private mutating func readTime(_ cells: CellBytes, at row: Int, recentRows: inout [Int]) {
        let cell = cells[row]
        let slot = Int(truncatingIfNeeded: ByteHash.hash(cell, seed: 0)) & (recentRows.count &- 1)
        if case let earlier = recentRows[slot], earlier >= 0, cells[earlier].hasBytes(of: cell) {
            (kinds[row], reals[row]) = (kinds[earlier], reals[earlier])
        } else {
            write(TypedCell(cell), at: row)
            if kinds[row].isTime { recentRows[slot] = row }
        }
    }

    /// The loop in which most cells of numeric columns are read. It returns the first row that it leaves.
    @inline(never)
    private func readShortNumbers(_ cells: CellBytes, from start: Int, validity: [Bool]) -> Int {
        cells.readShortKeys(start..<kinds.count) { [kinds, reals] row, key in
            guard validity.isEmpty || validity[row], let number = NumberParser.parse(shortKey: key) else {
                return false
            }
            kinds[row] = number.isInteger ? .integer : .real
            reals[row] = number.value
            return true
        }
    }
}

extension Column {
    /// The type and value of each cell. Text is parsed only once, however often this is read.
    package var typed: TypedCells {
        switch storage {
        case .utf8(let text): typedCache.value { parse(text) }
        case .binary: TypedCells(kinds: kinds(.binary))
        case .int64(let values): TypedCells(kinds: kinds(.integer), integers: values)
        case .bool(let values): TypedCells(kinds: kinds(.boolean), integers: .tabulating(count) { values[$0] ? 1 : 0 })
        case .float64(let values):
            typedCache.value {
                TypedCells(kinds: .tabulating(count) { isNull($0) || values[$0].isNaN ? .null : .real }, reals: values)
            }
        }
    }

    /// Returns whether every cell that is not null has an admitted kind. Text is parsed only if its first cell has.
    package func hasOnly(where isAdmitted: (TypedCells.Kind) -> Bool) -> Bool {
        guard let first = (0..<count).first(where: { !isNull($0) }) else { return true }
        if case .utf8(let text) = storage, !isAdmitted(text.withCells { TypedCell($0[first]).kind }) { return false }
        let cells = typed
        return TypedCells.Kind.allCases.allSatisfy { $0 == .null || isAdmitted($0) || cells.count(of: $0) == 0 }
    }

    private func kinds(_ kind: TypedCells.Kind) -> [TypedCells.Kind] {
        validity.isEmpty ? Array(repeating: kind, count: count) : .tabulating(count) { validity[$0] ? kind : .null }
    }

    private func parse(_ text: UTF8Column) -> TypedCells {
        if let dictionary {
            // This column's cache is locked, so the values must not come from `rows(_:)`.
            let rows = dictionary.firstRows
            let values = Column(name: name, storage: .utf8(text.rows(rows)), validity: rows.map { !isNull($0) })
            return values.typed.decoding(dictionary)
        }
        WorkCounter.typedCells.add(count)
        return text.withCells { cells in CellWriter.cells(count: count) { $0.read(cells, validity: validity) } }
    }
}
