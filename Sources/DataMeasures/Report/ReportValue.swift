/// A JSON value whose objects preserve the order of their members.
///
/// Its `Codable` form only passes it between processes. `Report.json()` writes the documented JSON.
public enum ReportValue: Equatable, Codable, Sendable {
    case null
    case bool(Bool)
    case integer(Int)
    /// NaN and infinities are written as `null`.
    case number(Double)
    case text(String)
    case list([ReportValue])
    case object([Member])

    public struct Member: Equatable, Codable, Sendable {
        public let name: String
        public let value: ReportValue
    }

    /// The value of the named member, or `nil` if this is not an object or has no such member.
    public subscript(name: String) -> ReportValue? {
        guard case .object(let members) = self else { return nil }
        return members.first { $0.name == name }?.value
    }

    /// The element at `index`, or `nil` if this is not a list or the index is out of range.
    public subscript(index: Int) -> ReportValue? {
        guard case .list(let elements) = self, elements.indices.contains(index) else { return nil }
        return elements[index]
    }
}

extension ReportValue {
    init(_ value: Int?) { self = value.map { .integer($0) } ?? .null }
    init(_ value: Double?) { self = value.map { .number($0) } ?? .null }
    init(_ value: String?) { self = value.map { .text($0) } ?? .null }

    /// Creates an object from `members` followed by more key-value pairs.
    init(_ members: [Member], adding pairs: KeyValuePairs<String, ReportValue>) {
        self = .object(members + pairs.map { Member(name: $0.key, value: $0.value) })
    }
}

extension ReportValue: ExpressibleByDictionaryLiteral, ExpressibleByArrayLiteral {
    public init(dictionaryLiteral members: (String, ReportValue)...) {
        self = .object(members.map { Member(name: $0, value: $1) })
    }

    public init(arrayLiteral elements: ReportValue...) { self = .list(elements) }
}

extension ReportValue: ExpressibleByStringLiteral, ExpressibleByIntegerLiteral, ExpressibleByBooleanLiteral {
    public init(stringLiteral value: String) { self = .text(value) }
    public init(integerLiteral value: Int) { self = .integer(value) }
    public init(booleanLiteral value: Bool) { self = .bool(value) }
}
