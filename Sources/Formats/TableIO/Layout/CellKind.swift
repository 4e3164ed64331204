internal import QuorumCore

/// What layout detection makes of a cell: whether it is a value, or could be a column's name.
enum CellKind: Equatable {
    case empty
    /// A missing-value marker or an infinity, which is no evidence for either.
    case missing
    case number
    /// Includes dates and numbers with words, such as `31.12.2021` and `2020 sales`, which can be column names.
    case text

    init(_ cell: String) {
        var cell = cell
        self = cell.isEmpty ? .empty : cell.withUTF8 { Self.kind(of: UnsafeRawBufferPointer($0)) }
    }

    private static func kind(of cell: UnsafeRawBufferPointer) -> CellKind {
        // Statistical tables print a run of asterisks for a withheld figure. The run is kept as text, but is no name.
        if MissingMarker.matches(cell) || cell.allSatisfy({ $0 == UInt8(ascii: "*") }) { return .missing }
        switch NumberParser.parse(cell, readsCodes: true) {
        case .real(let value) where value.isInfinite: return .missing
        case .integer, .real: return .number
        case .missing: return .missing
        case .other:
            // A cell may list many numbers, such as the pixels of an image.
            return LocalisedNumber(cell, maxLength: .max)?.isBare == true && !isDottedName(cell) ? .number : .text
        }
    }

    /// Whether an apparent number has the shape of `31.12.2021` or `1.6.21`. A date or a version can name a column.
    private static func isDottedName(_ cell: UnsafeRawBufferPointer) -> Bool {
        guard 6...10 ~= cell.count, cell.allSatisfy({ $0.isASCIIDigit || $0 == UInt8(ascii: ".") }) else {
            return false
        }
        let lengths = cell.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false).map(\.count)
        return lengths.count == 3 && 1...2 ~= lengths[1] && 1...2 ~= min(lengths[0], lengths[2])
            && [2, 4].contains(max(lengths[0], lengths[2]))
    }

    /// The cell with each run of digits replaced by `9`, so that dates or IDs of one format compare equal. Nil if it
    /// has no digits.
    static func pattern(_ cell: String) -> [UInt8]? {
        var pattern: [UInt8] = []
        var hasDigits = false
        for byte in cell.utf8.prefix(64) {
            guard byte.isASCIIDigit else {
                pattern.append(byte)
                continue
            }
            hasDigits = true
            if pattern.last != UInt8(ascii: "9") { pattern.append(UInt8(ascii: "9")) }
        }
        return hasDigits ? pattern : nil
    }
}
