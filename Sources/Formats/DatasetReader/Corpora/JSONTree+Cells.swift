package import QuorumCore

extension JSONTree {
    /// The value as a cell of a table would show it, or nil if it is null or empty.
    package var nonEmptyCell: String? {
        switch self {
        case .null, .string(""): nil
        case .string(let text), .number(let text): text
        case .bool, .array, .object: json
        }
    }

    /// A time such as `65.5`, `65,5` or `1:05.5`. `1,500` is none, because its comma may separate thousands.
    package var seconds: Double? {
        if let finiteNumber { return finiteNumber }
        guard let parts = text?.withoutOuterSpace.split(separator: ":"), (1...3).contains(parts.count),
            parts.count > 1 || parts[0].dropLast(3).last != ","
        else { return nil }
        let total = parts.reduce(0.0) { $0 * 60 + (Double($1.replacing(",", with: ".")) ?? .nan) }
        return total.isFinite ? total : nil
    }

    /// A finite number, also if it is written as a string.
    package var finiteNumber: Double? { (numeral ?? text).flatMap { Double($0) }.flatMap { $0.isFinite ? $0 : nil } }

    /// False if a number has a form that `JSONTree` accepts but other parsers reject: `01`, `+1`, `.5`, `1.` or
    /// `1e999999`.
    package var hasOnlyStrictNumbers: Bool {
        switch self {
        case .null, .bool, .string: return true
        case .array(let elements): return elements.allSatisfy(\.hasOnlyStrictNumbers)
        case .object(let members): return members.values.allSatisfy(\.hasOnlyStrictNumbers)
        case .number(let text):
            let mantissa = text.drop { $0 == "-" }.prefix { $0 != "e" && $0 != "E" }
            guard text.drop(while: { $0 != "e" && $0 != "E" }).count(where: \.isNumber) <= 3 else { return false }
            let integerPart = mantissa.prefix(while: \.isNumber)
            return !integerPart.isEmpty && (integerPart == "0" || integerPart.first != "0") && mantissa.last != "."
        }
    }
}
