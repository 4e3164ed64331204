internal import MapReduce
internal import QuorumCore
internal import TableIO

/// The decimal and grouping separators of a column, inferred from all of its values.
struct NumberFormat: Equatable, Codable {
    enum DecimalSeparator: UInt8, Codable {
        case point = 0x2E
        case comma = 0x2C
    }

    let decimalSeparator: DecimalSeparator
    /// Whether numbers such as `1.234` are read as thousands although they may be decimals.
    let isAmbiguous: Bool

    /// How commas and points are used in the values seen so far.
    struct Evidence: Mergeable {
        /// The separators seen as a decimal mark (`1,5`), between groups (`1,234,567`), and as either (`1,234`).
        private var decimal: Set<DecimalSeparator> = []
        private var grouping: Set<DecimalSeparator> = []
        private var ambiguous: Set<DecimalSeparator> = []

        mutating func merge(_ other: Evidence) {
            decimal.formUnion(other.decimal)
            grouping.formUnion(other.grouping)
            ambiguous.formUnion(other.ambiguous)
        }

        mutating func add(_ number: LocalisedNumber) {
            let digits = number.digits.prefix { $0 != UInt8(ascii: "e") }
            let commas = digits.count { $0 == DecimalSeparator.comma.rawValue }
            let points = digits.count { $0 == DecimalSeparator.point.rawValue }
            guard commas + points > 0 else { return }
            if commas > 0, points > 0 {
                let last = digits.last {
                    $0 == DecimalSeparator.comma.rawValue || $0 == DecimalSeparator.point.rawValue
                }!
                let separator = DecimalSeparator(rawValue: last)!
                decimal.insert(separator)
                grouping.insert(separator == .comma ? .point : .comma)
                return
            }
            let separator: DecimalSeparator = commas > 0 ? .comma : .point
            if commas + points > 1 {
                grouping.insert(separator)
                return
            }
            let index = digits.firstIndex(of: separator.rawValue)!
            let (whole, fraction) = (digits[..<index], digits[(index + 1)...])
            let mayGroup = fraction.count == 3 && (1...3).contains(whole.count) && whole.first != UInt8(ascii: "0")
            if mayGroup { ambiguous.insert(separator) } else { decimal.insert(separator) }
        }

        /// Returns nil if the values contradict each other.
        ///
        /// - Parameter hint: the separator to assume if the values are ambiguous.
        func format(hint: DecimalSeparator?) -> NumberFormat? {
            guard decimal.count <= 1, grouping.count <= 1, decimal.isDisjoint(with: grouping) else { return nil }
            if let separator = provenSeparator { return NumberFormat(decimalSeparator: separator, isAmbiguous: false) }
            let separator = hint ?? .point
            return NumberFormat(
                decimalSeparator: separator, isAmbiguous: ambiguous.contains(separator == .comma ? .point : .comma))
        }

        /// The decimal separator, if the values determine it.
        var provenSeparator: DecimalSeparator? {
            guard decimal.isDisjoint(with: grouping) else { return nil }
            if let separator = decimal.first { return decimal.count == 1 ? separator : nil }
            guard grouping.count == 1 else { return nil }
            return grouping == [.comma] ? .point : .comma
        }
    }

    /// The number in plain form. Returns nil for invalid grouping (`1,23,4`) and for codes (`007`).
    func plainText(_ number: LocalisedNumber) -> [UInt8]? {
        let isCode = number.digits.count > 1 && number.digits[0] == 0x30 && number.digits[1].isASCIIDigit
        guard !isCode else { return nil }
        var plain: [UInt8] = number.isNegative ? [UInt8(ascii: "-")] : []
        var groupLength = 0
        var isGrouped = false
        var isIntegerPart = true
        for byte in number.digits {
            if byte == decimalSeparator.rawValue {
                guard isIntegerPart, !isGrouped || groupLength == 3 else { return nil }
                isIntegerPart = false
                plain.append(UInt8(ascii: "."))
            } else if [DecimalSeparator.comma.rawValue, DecimalSeparator.point.rawValue, LocalisedNumber.groupingMark]
                .contains(
                    byte)
            {
                // Lakhs and crores are groups of two: 12,34,567.
                guard isIntegerPart, isGrouped ? groupLength == 2 || groupLength == 3 : (1...3).contains(groupLength)
                else { return nil }
                isGrouped = true
                groupLength = 0
            } else {
                groupLength += 1
                plain.append(byte)
            }
        }
        guard !isIntegerPart || !isGrouped || groupLength == 3 else { return nil }
        return plain
    }
}
