internal import CByteScans
internal import MapReduce
internal import TableIO

/// Recognises a column of plain numbers without parsing them. This is the fast path for most numeric columns.
struct PlainNumbers {
    /// The number of decimal places, if all cells have the same.
    private var decimals: Int?
    /// Whether a number has a redundant trailing zero, as in `3.50`.
    private var hasTrailingZeros = false
    /// Whether some numbers have an exponent, or a plus sign that others lack.
    private var hasExponents = false
    /// Whether every cell starts with `+`, like phone numbers.
    private var allHavePlus = false
    private(set) var hasPoints = false

    /// Whether the same value may occur in several forms, such as `3`, `3.0` and `3E0`.
    var hasVariantForms: Bool { hasExponents || decimals == nil && hasTrailingZeros }

    /// Returns nil if any cell is not a plain number.
    ///
    /// - Parameter tables: the scan of each table's column.
    init?(_ tables: [LazySummary<Scan>]) {
        var isFirst = true
        for table in tables where !table.value.isEmpty {
            guard let next = PlainNumbers(table.value) else { return nil }
            if isFirst {
                self = next
                isFirst = false
                continue
            }
            // If the columns use different fixed precisions, one of them may have trailing zeros.
            hasTrailingZeros = hasTrailingZeros || next.hasTrailingZeros || decimals != nil && next.decimals != nil
            if decimals != next.decimals { decimals = nil }
            hasExponents = hasExponents || next.hasExponents || allHavePlus != next.allHavePlus
            hasPoints = hasPoints || next.hasPoints
        }
    }

    private init?(_ scan: Scan) {
        guard scan.notation != .invalid else { return nil }
        hasExponents = scan.notation == .exponents
        hasPoints = scan.points > 0
        decimals = 0
        guard scan.notation != .unsigned || hasPoints else { return }
        let ends = scan.ends.value
        guard ends.areDigits else { return nil }
        decimals = ends.isUniform ? ends.decimals : nil
        allHavePlus = !hasExponents && scan.pluses == ends.cells
        hasExponents = hasExponents || scan.pluses > 0 && !allHavePlus
        guard decimals == nil else { return }
        // `3.0` is a variant form only if some cells have no decimal point, so that `3` could occur too.
        hasTrailingZeros =
            ends.haveZeros && scan.partsWithTrailingZeros.value > 0 || ends.havePointZero && scan.points < ends.cells
    }
}

extension PlainNumbers {
    /// The characters in the cells of one table.
    struct Scan: Mergeable {
        fileprivate var isEmpty: Bool
        fileprivate var notation: Notation
        fileprivate var points: Int
        fileprivate var pluses: Int
        fileprivate var ends: LazySummary<Ends>
        fileprivate var partsWithTrailingZeros: LazySummary<Int>

        /// - Parameter column: counts as empty unless it is text.
        init(_ column: Column?) {
            let text = column.flatMap { $0.isUTF8 ? $0.asText() : nil } ?? UTF8Column()
            isEmpty = text.bytes.isEmpty
            (notation, points, pluses) = text.bytes.withUnsafeBufferPointer(PlainNumbers.scanBytes)
            ends = LazySummary { text.withCells { Ends(text.count, $0) } }
            partsWithTrailingZeros = LazySummary {
                text.withCells { PlainNumbers.haveTrailingZeros(text.count, $0) } ? 1 : 0
            }
        }

        mutating func merge(_ other: Scan) {
            isEmpty = isEmpty && other.isEmpty
            if other.notation.rawValue > notation.rawValue { notation = other.notation }
            points += other.points
            pluses += other.pluses
            ends.merge(other.ends)
            partsWithTrailingZeros.merge(other.partsWithTrailingZeros)
        }
    }

    /// What a column contains besides digits and points. Each case includes those before it.
    fileprivate enum Notation: Int, Codable { case unsigned, signed, exponents, invalid }

    /// Classifies the bytes of all cells in one pass, ignoring cell boundaries.
    private static func scanBytes(_ bytes: UnsafeBufferPointer<UInt8>) -> (Notation, points: Int, pluses: Int) {
        let found = scan_number_bytes(bytes.baseAddress, bytes.count)
        let isSigned = found.has_minus || found.pluses > 0
        return (
            found.has_other ? .invalid : found.has_exponent ? .exponents : isSigned ? .signed : .unsigned, found.points,
            found.pluses
        )
    }

    /// How the non-empty cells end.
    fileprivate struct Ends: Mergeable {
        /// False if a cell does not end in a digit, such as `-` or `...`.
        var areDigits = true
        /// The number of decimal places in the first cell, and whether all others have as many.
        var decimals: Int?
        var isUniform = true
        var cells = 0
        /// Whether any cell ends like `3.50` or `10`, and like `3.0`.
        var haveZeros = false
        var havePointZero = false

        init(_ count: Int, _ texts: CellBytes) {
            let point = UInt8(ascii: ".")
            var row = 0
            while row < count {
                defer { row = skipUsualCells(row + 1..<count, texts) }
                let cell = texts[row]
                let last = cell.count - 1
                guard last >= 0 else { continue }
                guard cell[last].isASCIIDigit else {
                    areDigits = false
                    return
                }
                if decimals == nil { decimals = cell.lastIndex(of: point).map { last - $0 } ?? 0 }
                if isUniform, let decimals {
                    isUniform =
                        decimals == 0 ? !cell.contains(point) : decimals <= last && cell[last - decimals] == point
                }
                cells += 1
                guard !haveZeros || !havePointZero, cell[last] == 0x30, last > 0 else { continue }
                if cell[last - 1] == point { havePointZero = true } else { haveZeros = true }
            }
        }

        /// Counts the cells that end as earlier ones do, and returns the first row that may not.
        private mutating func skipUsualCells(_ rows: Range<Int>, _ texts: CellBytes) -> Int {
            guard !isUniform else { return rows.lowerBound }
            let end = texts.readShortKeys(rows) { [haveZeros, havePointZero] _, key in
                let count = key >> 56
                let last = UInt8(truncatingIfNeeded: key &>> (8 &* count &- 8))
                let followsPoint = UInt8(truncatingIfNeeded: key &>> (8 &* count &- 16)) == UInt8(ascii: ".")
                let lowest: UInt8 = (followsPoint ? havePointZero : haveZeros) ? 0x30 : 0x31
                return last >= lowest && last <= 0x39
            }
            cells += end - rows.lowerBound
            return end
        }

        mutating func merge(_ other: Ends) {
            areDigits = areDigits && other.areDigits
            decimals = decimals ?? other.decimals
            isUniform = isUniform && other.isUniform && decimals == other.decimals ?? decimals
            cells += other.cells
            haveZeros = haveZeros || other.haveZeros
            havePointZero = havePointZero || other.havePointZero
        }
    }

    /// Whether any number with two or more decimal places ends in zero.
    private static func haveTrailingZeros(_ count: Int, _ cells: CellBytes) -> Bool {
        (0..<count).contains { row in
            let cell = cells[row]
            return cell.last == 0x30 && cell.dropLast().last != UInt8(ascii: ".") && cell.contains(UInt8(ascii: "."))
        }
    }
}
