internal import CByteScans
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// How a column of plain numbers is written, which shows whether its cells need to be normalised.
///
/// Most numeric columns need nothing, and are then not parsed until a check asks for `Column.typed`. Only the typed
/// column says whether the cells are numbers.
struct NumberSpellings {
    /// The number of decimal places, if all cells have the same.
    private var decimals: Int?
    /// Whether a number has a redundant trailing zero, as in `3.50`.
    private var hasTrailingZeros = false
    /// Whether some numbers have an exponent, a final point, or a plus sign that others lack.
    private var hasOtherNotations = false
    /// Whether every cell starts with `+`, like phone numbers.
    private var allHavePlus = false
    private(set) var hasPoints = false

    /// Whether the same value may occur in several forms, such as `3`, `3.0` and `3E0`.
    var hasVariantForms: Bool { hasOtherNotations || decimals == nil && hasTrailingZeros }

    /// Returns nil if the cells need a closer look, because some have other characters or are missing-value markers.
    ///
    /// - Parameter tables: the scan of each table's column.
    init?(_ tables: [LazySummary<Scan>]) {
        var isFirst = true
        for table in tables where !table.value.isEmpty {
            guard let next = NumberSpellings(table.value) else { return nil }
            if isFirst {
                self = next
                isFirst = false
                continue
            }
            // If the columns use different fixed precisions, one of them may have trailing zeros.
            hasTrailingZeros = hasTrailingZeros || next.hasTrailingZeros || decimals != nil && next.decimals != nil
            if decimals != next.decimals { decimals = nil }
            hasOtherNotations = hasOtherNotations || next.hasOtherNotations || allHavePlus != next.allHavePlus
            hasPoints = hasPoints || next.hasPoints
        }
    }

    private init?(_ scan: Scan) {
        guard scan.notation != .other else { return nil }
        hasOtherNotations = scan.notation == .exponents
        hasPoints = scan.points > 0
        decimals = 0
        guard scan.notation != .unsigned || hasPoints else { return }
        let ends = scan.ends.value
        guard !ends.haveNonNumbers else { return nil }
        decimals = ends.isUniform ? ends.decimals : nil
        allHavePlus = !hasOtherNotations && scan.pluses == ends.cells
        hasOtherNotations = hasOtherNotations || ends.haveFinalPoint || scan.pluses > 0 && !allHavePlus
        guard decimals == nil else { return }
        // `3.0` is a variant form only if some cells have no decimal point, so that `3` could occur too.
        hasTrailingZeros =
            ends.haveZeros && scan.partsWithTrailingZeros.value > 0 || ends.havePointZero && scan.points < ends.cells
    }
}

extension NumberSpellings {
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
            let text = column.flatMap { $0.isUTF8 ? $0.textWithEmptyNulls() : nil } ?? UTF8Column()
            isEmpty = text.bytes.isEmpty
            (notation, points, pluses) = text.bytes.withUnsafeBufferPointer(NumberSpellings.scanBytes)
            ends = LazySummary { text.withCells { Ends(text.count, $0) } }
            partsWithTrailingZeros = LazySummary {
                text.withCells { NumberSpellings.haveTrailingZeros(text.count, $0) } ? 1 : 0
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
    fileprivate enum Notation: Int, Codable { case unsigned, signed, exponents, other }

    /// Classifies the bytes of all cells in one pass, ignoring cell boundaries.
    private static func scanBytes(_ bytes: UnsafeBufferPointer<UInt8>) -> (Notation, points: Int, pluses: Int) {
        let found = scan_number_bytes(bytes.baseAddress, bytes.count)
        let isSigned = found.has_minus || found.pluses > 0
        return (
            found.has_other ? .other : found.has_exponent ? .exponents : isSigned ? .signed : .unsigned, found.points,
            found.pluses
        )
    }

    /// How the non-empty cells end.
    fileprivate struct Ends: Mergeable {
        /// Whether a cell that does not end in a digit is no number, such as `-`, or is one, such as `3.`.
        var haveNonNumbers = false
        var haveFinalPoint = false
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
                if !cell[last].isASCIIDigit {
                    haveNonNumbers = !TypedCell(cell).kind.isNumber
                    if haveNonNumbers { return }
                    haveFinalPoint = true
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
            haveNonNumbers = haveNonNumbers || other.haveNonNumbers
            haveFinalPoint = haveFinalPoint || other.haveFinalPoint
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
