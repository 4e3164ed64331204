internal import Glibc
internal import TableIO

/// Parses plain numbers in text cells.
package enum NumberParser {
    package enum Cell {
        case integer(Int64)
        case real(Double)
        /// A missing-value marker such as `NA`.
        case missing
        /// Not a number. This includes integers with leading zeros or more than 64 bits, which are identifiers and
        /// could collide as doubles.
        case other

        var isOther: Bool { if case .other = self { true } else { false } }
    }

    /// Spellings of a missing number.
    private static let missing = WordSet(
        ["", "NA", "N/A", "n/a", "#N/A", "<NA>", "NULL", "null", "None", "NaN", "nan", "-NaN", "-nan"],
        ignoresCase: false)
    private static let infinities = WordSet(
        ["inf", "+inf", "-inf", "infinity", "+infinity", "-infinity"], ignoresCase: true)
    private static let powersOfTen: [Double] = (0...22).map { pow(10, Double($0)) }

    /// Parses a cell, ignoring surrounding spaces and tabs.
    ///
    /// - Parameter readsCodes: whether to parse `007` as 7.
    package static func parse(_ cell: UnsafeRawBufferPointer, readsCodes: Bool) -> Cell {
        var first = 0
        var end = cell.count
        while first < end, cell[first] == 0x20 || cell[first] == 0x09 { first += 1 }
        while first < end, cell[end - 1] == 0x20 || cell[end - 1] == 0x09 { end -= 1 }
        let bytes = UnsafeRawBufferPointer(rebasing: cell[first..<end])
        guard let sign = bytes.first else { return .missing }
        let isSigned = sign == UInt8(ascii: "-") || sign == UInt8(ascii: "+")
        let lead = isSigned && bytes.count > 1 ? bytes[1] : sign
        guard isDigit(lead) || lead == UInt8(ascii: ".") else { return parseWord(bytes) }
        let start = isSigned ? 1 : 0
        if lead == 0x30, !readsCodes, bytes.count > start + 1, bytes[start...].allSatisfy(isDigit) { return .other }
        return digits(bytes, from: start, negative: sign == UInt8(ascii: "-"))
    }

    package static func parse(_ cell: UnsafeRawBufferPointer) -> Cell { parse(cell, readsCodes: false) }

    package static func isNumber(_ cell: UnsafeRawBufferPointer) -> Bool {
        switch parse(cell) {
        case .integer, .real: true
        case .missing, .other: false
        }
    }

    static func isMissing(_ cell: UnsafeRawBufferPointer) -> Bool {
        if case .missing = parse(cell) { true } else { false }
    }

    private static func isDigit(_ byte: UInt8) -> Bool { byte.isASCIIDigit }

    private static func digits(_ bytes: UnsafeRawBufferPointer, from start: Int, negative: Bool) -> Cell {
        // Up to 18 digits always fit in an `Int64`.
        var mantissa: Int64 = 0
        var digits = 0
        var decimals = 0
        var position = start
        while position < bytes.count, isDigit(bytes[position]) {
            if digits < 18 { mantissa = mantissa * 10 + Int64(bytes[position] - 0x30) }
            digits += 1
            position += 1
        }
        if position == bytes.count, digits <= 18 { return .integer(negative ? -mantissa : mantissa) }
        if position < bytes.count, bytes[position] == UInt8(ascii: ".") {
            position += 1
            while position < bytes.count, isDigit(bytes[position]) {
                if digits < 18 { mantissa = mantissa * 10 + Int64(bytes[position] - 0x30) }
                digits += 1
                decimals += 1
                position += 1
            }
        }
        // Clinger's fast path: the mantissa and the power of ten are exact, so their quotient is correctly rounded.
        if position == bytes.count, digits > 0, digits <= 18, mantissa < 1 << 53, decimals <= 22 {
            let value = Double(mantissa) / powersOfTen[decimals]
            return .real(negative ? -value : value)
        }
        // Only an exponent may follow. This rejects dates and times without taking the slow path.
        guard position == bytes.count || bytes[position] | 0x20 == UInt8(ascii: "e") else { return .other }
        return parseSlowly(bytes)
    }

    private static func parseSlowly(_ bytes: UnsafeRawBufferPointer) -> Cell {
        let text = String(decoding: bytes, as: UTF8.self)
        if let integer = Int64(text) { return .integer(integer) }
        // Unsigned 64-bit counters and hashes.
        if let integer = UInt64(text) { return .real(Double(integer)) }
        guard text.utf8.allSatisfy({ isDigit($0) || "+-.eE".utf8.contains($0) }),
            text.utf8.contains(where: { ".eE".utf8.contains($0) }), let value = Double(text)
        else { return .other }
        return .real(value)
    }

    private static func parseWord(_ bytes: UnsafeRawBufferPointer) -> Cell {
        guard bytes.count <= 9 else { return .other }
        if missing.contains(bytes) { return .missing }
        guard infinities.contains(bytes) else { return .other }
        return .real(bytes[0] == UInt8(ascii: "-") ? -.infinity : .infinity)
    }
}
