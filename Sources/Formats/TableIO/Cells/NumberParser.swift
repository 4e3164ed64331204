internal import CByteScans
internal import CoreAlgorithms
internal import QuorumCore

/// Parses plain numbers in text cells.
package enum NumberParser {
    package enum Cell {
        case integer(Int64)
        case real(Double)
        /// Blank, or one of the `nullSpellings` of a `MissingMarker`, such as `NA`.
        case missing
        /// Not a number. This includes integers with leading zeros or more than 64 bits, which are identifiers and
        /// could collide as doubles.
        case other

        package var isOther: Bool { if case .other = self { true } else { false } }
    }

    private static let infinities: Set = ["inf", "infinity"]
    private static let powersOfTen: [Double] = [
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18,
    ]

    /// Parses a cell, ignoring surrounding spaces and tabs.
    ///
    /// - Parameter readsCodes: whether to parse `007` as 7.
    package static func parse(_ cell: UnsafeRawBufferPointer, readsCodes: Bool) -> Cell {
        WorkCounter.parsedNumbers.add()
        var first = 0
        var end = cell.count
        while first < end, cell[first] == 0x20 || cell[first] == 0x09 { first += 1 }
        while first < end, cell[end - 1] == 0x20 || cell[end - 1] == 0x09 { end -= 1 }
        let bytes = UnsafeRawBufferPointer(rebasing: cell[first..<end])
        guard let sign = bytes.first else { return .missing }
        let isSigned = sign == UInt8(ascii: "-") || sign == UInt8(ascii: "+")
        let lead = isSigned && bytes.count > 1 ? bytes[1] : sign
        guard lead.isASCIIDigit || lead == UInt8(ascii: ".") else { return parseWord(bytes) }
        let start = isSigned ? 1 : 0
        if lead == 0x30, !readsCodes, bytes.count > start + 1, bytes[start...].allSatisfy({ $0.isASCIIDigit }) {
            return .other
        }
        return digits(bytes, from: start, negative: sign == UInt8(ascii: "-"))
    }

    package static func parse(_ cell: UnsafeRawBufferPointer) -> Cell { parse(cell, readsCodes: false) }

    /// Parses a cell such as `-12.5` from its `CellBytes.shortKey`, without a loop. Returns nil for any other form.
    @inline(__always)
    static func parse(shortKey key: UInt64) -> (value: Double, isInteger: Bool)? {
        if let value = integer(key, count: key &>> 56), key & 0xFF != 0x30 || key &>> 56 == 1 {
            return (Double(Int64(truncatingIfNeeded: value)), true)
        }
        let signs: UInt64 = key & 0xFF == 0x2D ? 1 : 0
        let text = (key & 0x00FF_FFFF_FFFF_FFFF) &>> (8 &* signs)
        let points = ByteChunk(bits: text).matches(".")
        let beforePoint = (points & (0 &- points)) &>> 7 &- 1
        let count = key &>> 56 &- signs &- (points == 0 ? 0 : 1)
        guard let value = integer(text & beforePoint | text &>> 8 & ~beforePoint, count: count) else { return nil }
        guard points != 0 else {
            let isCode = text & 0xFF == 0x30 && count > 1
            return isCode ? nil : (Double(Int64(truncatingIfNeeded: (value ^ (0 &- signs)) &+ signs)), true)
        }
        let decimals = Int(truncatingIfNeeded: count) &- ByteChunk.count(before: points)
        let magnitude = Double(Int64(truncatingIfNeeded: value)) / powersOfTen[decimals]
        return (Double(bitPattern: magnitude.bitPattern | signs &<< 63), false)
    }

    /// The value of the first `count` bytes, up to seven, if they are digits.
    @inline(__always)
    private static func integer(_ bytes: UInt64, count: UInt64) -> UInt64? {
        var value = (bytes ^ 0x3030_3030_3030_3030) &<< (64 &- 8 &* count)
        guard count > 0, (value | (value &+ 0x7676_7676_7676_7676)) & 0x8080_8080_8080_8080 == 0 else { return nil }
        WorkCounter.parsedNumbers.add()
        // Neighbouring digits are joined to numbers of two, four and eight digits.
        value = (value &* (10 << 8 + 1)) &>> 8 & 0x00FF_00FF_00FF_00FF
        value = (value &* (100 << 16 + 1)) &>> 16 & 0x0000_FFFF_0000_FFFF
        return (value &* (10_000 << 32 + 1)) &>> 32
    }

    package static func isNumber(_ cell: UnsafeRawBufferPointer) -> Bool {
        switch parse(cell) {
        case .integer, .real: true
        case .missing, .other: false
        }
    }

    private static func digits(_ bytes: UnsafeRawBufferPointer, from start: Int, negative: Bool) -> Cell {
        // Up to 18 digits always fit in an `Int64`.
        var mantissa: Int64 = 0
        var digits = 0
        var decimals = 0
        var position = start
        while position < bytes.count, bytes[position].isASCIIDigit {
            if digits < 18 { mantissa = mantissa * 10 + Int64(bytes[position] - 0x30) }
            digits += 1
            position += 1
        }
        if position == bytes.count, digits <= 18 { return .integer(negative ? -mantissa : mantissa) }
        if position < bytes.count, bytes[position] == UInt8(ascii: ".") {
            position += 1
            while position < bytes.count, bytes[position].isASCIIDigit {
                if digits < 18 { mantissa = mantissa * 10 + Int64(bytes[position] - 0x30) }
                digits += 1
                decimals += 1
                position += 1
            }
        }
        // Clinger's fast path: the mantissa and the power of ten are exact, so their quotient is correctly rounded.
        if position == bytes.count, digits > 0, digits <= 18, mantissa < 1 << 53 {
            let value = Double(mantissa) / powersOfTen[decimals]
            return .real(negative ? -value : value)
        }
        // Only an exponent may follow. This rejects dates and times without taking the slow path.
        guard position == bytes.count || bytes[position] | 0x20 == UInt8(ascii: "e") else { return .other }
        var value = 0.0
        if digits < bytes.count - start, scan_double(bytes.baseAddress, bytes.count, &value) { return .real(value) }
        return parseSlowly(bytes)
    }

    private static func parseSlowly(_ bytes: UnsafeRawBufferPointer) -> Cell {
        let text = String(decoding: bytes, as: UTF8.self)
        if let integer = Int64(text) { return .integer(integer) }
        // Unsigned 64-bit counters and hashes.
        if let integer = UInt64(text) { return .real(Double(integer)) }
        guard text.utf8.allSatisfy({ $0.isASCIIDigit || "+-.eE".utf8.contains($0) }),
            text.utf8.contains(where: { ".eE".utf8.contains($0) }), let value = Double(text)
        else { return .other }
        return .real(value)
    }

    private static func parseWord(_ bytes: UnsafeRawBufferPointer) -> Cell {
        guard bytes.count <= 9, !bytes[bytes.count - 1].isASCIIDigit else { return .other }
        if MissingMarker.isNullSpelling(bytes) { return .missing }
        let word = bytes.dropFirst(bytes[0] == UInt8(ascii: "-") || bytes[0] == UInt8(ascii: "+") ? 1 : 0)
        guard word.first.map({ $0 | 0x20 }) == UInt8(ascii: "i"),
            infinities.contains(String(decoding: word, as: UTF8.self).lowercased())
        else { return .other }
        return .real(bytes[0] == UInt8(ascii: "-") ? -.infinity : .infinity)
    }
}
