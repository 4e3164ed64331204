internal import QuorumCore

/// A number formatted for people: `1.234,50 €`, `(1,200)`, `45 %`, `１２`, `12 kg`.
///
/// The meaning of its commas and points is decided per column by `NumberFormat`.
package struct LocalisedNumber {
    /// ASCII digits, points, commas and grouping marks, optionally followed by an exponent.
    package private(set) var digits: [UInt8] = []
    package private(set) var isNegative = false
    /// The prefix and suffix, such as a currency or unit.
    package private(set) var unit = ""
    /// Whether the digits have at most a sign, a currency symbol before them and a percent sign after them.
    private(set) var isBare = true

    /// Represents a space or apostrophe used to group digits.
    package static let groupingMark = UInt8(ascii: "'")
    /// No currency or unit has more bytes.
    private static let maxAffixLength = 40
    /// Includes the full-width forms.
    private static let separators: [Unicode.Scalar: UInt8] = [".": 0x2E, ",": 0x2C, "．": 0x2E, "，": 0x2C]
    private static let currencies: Set<String> = [
        "$", "€", "£", "¥", "₹", "₽", "₩", "₺", "₴", "₪", "฿", "us$", "r$", "a$", "c$", "usd", "eur", "gbp", "jpy",
        "chf", "cny", "inr", "cad", "aud", "brl", "rs", "rs.", "kr", "kr.", "sek", "nok", "dkk", "zł", "pln", "fr.",
    ]

    package init?(_ cell: UnsafeRawBufferPointer) { self.init(cell, maxLength: 40) }

    init?(_ cell: UnsafeRawBufferPointer, maxLength: Int) {
        guard cell.count <= maxLength, cell.contains(where: { $0.isASCIIDigit || $0 >= 0x80 }) else { return nil }
        if let plain = Self.plain(cell) {
            (isNegative, digits) = plain
            return
        }
        var prefix = ""
        var suffix = ""
        // A space or apostrophe after a digit is a grouping mark only if another digit follows.
        var hasPendingMark = false
        for scalar in String(decoding: cell, as: UTF8.self).unicodeScalars {
            guard max(prefix.utf8.count, suffix.utf8.count) <= Self.maxAffixLength else { return nil }
            if let digit = Self.digit(scalar) {
                // What looked like the start of a unit was an exponent.
                if ["e", "e+", "e-"].contains(suffix) {
                    digits += suffix.utf8
                    suffix = ""
                }
                guard suffix.isEmpty else { return nil }
                if hasPendingMark { digits.append(Self.groupingMark) }
                hasPendingMark = false
                digits.append(digit)
            } else if scalar == ".", digits.isEmpty, prefix.last?.isLetter == true {
                // The point of an abbreviation, as in `Rs.500`.
                prefix += "."
            } else if let sign = Self.separators[scalar], suffix.isEmpty, !hasPendingMark {
                digits.append(sign)
            } else if scalar.properties.isWhitespace || scalar == "'" || scalar == "’", !digits.isEmpty, suffix.isEmpty
            {
                hasPendingMark = true
            } else if digits.isEmpty {
                if !scalar.properties.isWhitespace { prefix += scalar.properties.lowercaseMapping }
            } else {
                suffix += scalar.properties.lowercaseMapping
            }
        }
        isBare = !prefix.contains(where: \.isLetter) && (suffix.isEmpty || suffix == "%")
        guard digits.contains(where: { $0.isASCIIDigit }), takeSign(&prefix, &suffix),
            prefix.isEmpty || Self.currencies.contains(prefix), Self.isUnit(suffix)
        else { return nil }
        // Reject a separator directly before the unit: `0.wav` is a file name.
        guard suffix.isEmpty || digits.last!.isASCIIDigit else { return nil }
        unit = prefix + suffix
    }

    /// The fast path for the common case: digits and separators with an optional minus sign.
    private static func plain(_ cell: UnsafeRawBufferPointer) -> (isNegative: Bool, digits: [UInt8])? {
        let isNegative = cell.first == UInt8(ascii: "-")
        let digits = cell.dropFirst(isNegative ? 1 : 0)
        let isPlain = digits.allSatisfy { $0.isASCIIDigit || $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: ",") }
        return isPlain && !digits.isEmpty ? (isNegative, Array(digits)) : nil
    }

    /// Strips a sign or accounting parentheses. Returns false if the prefix has another.
    private mutating func takeSign(_ prefix: inout String, _ suffix: inout String) -> Bool {
        if prefix.hasPrefix("("), suffix.hasSuffix(")") {
            prefix.removeFirst()
            suffix.removeLast()
            isNegative = true
        }
        for sign in ["-", "−", "–", "+"] where prefix.hasPrefix(sign) || prefix.hasSuffix(sign) {
            isNegative = isNegative != (sign != "+")
            if prefix.hasPrefix(sign) { prefix.removeFirst() } else { prefix.removeLast() }
            break
        }
        return !prefix.contains { $0 == "(" || $0 == "-" }
    }

    /// The ASCII form of an ASCII, full-width or Arabic-Indic digit.
    private static func digit(_ scalar: Unicode.Scalar) -> UInt8? {
        switch scalar.value {
        case 0x30...0x39: UInt8(scalar.value)
        case 0xFF10...0xFF19: UInt8(scalar.value - 0xFF10 + 0x30)
        case 0x660...0x669: UInt8(scalar.value - 0x660 + 0x30)
        default: nil
        }
    }

    /// Percent, a currency, or a short word of letters such as `kg` or `km/h`.
    private static func isUnit(_ text: String) -> Bool {
        guard !text.isEmpty, !currencies.contains(text) else { return true }
        let scalars = text.unicodeScalars
        return scalars.count <= 8
            && scalars.allSatisfy { $0.properties.isAlphabetic || "%‰°²³/µ\"'".unicodeScalars.contains($0) }
    }
}
