import Foundation
import Hummingbird
import LabelServices
import QuorumCore

/// A `QueryParameter` of any value type.
protocol QueryParameterProtocol: Sendable {
    var parameter: Parameter { get }
}

/// A query parameter that both documents and parses itself.
///
/// List it in an endpoint's `query`, and read it in the handler with `try request[parameter]`.
struct QueryParameter<Value>: QueryParameterProtocol {
    let parameter: Parameter
    /// Receives the decoded text, or nil if the parameter is absent.
    fileprivate let parse: @Sendable (String?) throws -> Value

    /// The same parameter, with an empty value (`?name=`) treated as absent.
    var ignoringEmptyValue: Self { Self(parameter: parameter) { try parse($0 == "" ? nil : $0) } }

    /// One case of an enumeration.
    static func choice<Choice: CaseIterable & RawRepresentable<String> & Sendable>(
        _ name: String, of type: Choice.Type
    ) -> Self
    where Value == Choice? {
        Self(parameter: Parameter(name: name, schema: .cases(of: type))) { text in
            try text.map { try FieldRules.choice($0, field: name, of: type) }
        }
    }

    /// The cursor of a list in ascending order: the last ID of the previous page.
    static func after<Entity: Sendable>(
        _ type: Identifier<Entity>.Type, noun: Message
    ) -> Self where Value == Identifier<Entity>? {
        Self(parameter: Parameter(name: "after", schema: .id)) { text in
            guard let text else { return nil }
            guard let id = Identifier<Entity>(text) else {
                throw DomainError.invalid("after", "\"after\" must be a \(noun) ID, as returned in \"next\".")
            }
            return id
        }
    }
}

extension QueryParameter<Int> {
    static func integer(_ name: String, in range: ClosedRange<Int>, default defaultValue: Int) -> Self {
        let schema = JSONSchema.integer(minimum: range.lowerBound, maximum: range.upperBound, default: defaultValue)
        return Self(parameter: Parameter(name: name, schema: schema)) { text in
            try text.map { try FieldRules.integer(parsing: $0, field: name, in: range) } ?? defaultValue
        }
    }

    /// The maximum number of items to return.
    static func limit(
        max: Int, default defaultValue: Int
    ) -> Self { integer("limit", in: 1...max, default: defaultValue) }
}

extension QueryParameter<Int?> {
    /// An empty value counts as absent.
    static func optionalInteger(_ name: String, in range: ClosedRange<Int>) -> Self {
        Self(parameter: Parameter(name: name, schema: .range(range))) { text in
            try text.map { try FieldRules.integer(parsing: $0, field: name, in: range) }
        }.ignoringEmptyValue
    }
}

extension QueryParameter<Int64> {
    /// The cursor of a list in descending order: the last ID of the previous page.
    static let before = Self(parameter: Parameter(name: "before", schema: .id)) { text in
        try text.map { Int64(try FieldRules.integer(parsing: $0, field: "before", in: 1...Int.max)) } ?? .max
    }
}

extension QueryParameter<String?> {
    /// An option of an import, which the request validates.
    init(_ option: ImportRequest.Option) {
        let schema: JSONSchema =
            switch option.value {
            case .choice(let choices): .enumeration(choices)
            case .integer(let range): .range(range)
            case .flag, .invertibleFlag: .enumeration(["true", "false"])
            case .text, .list, .pairs: .string()
            }
        self = Self(parameter: Parameter(name: option.name, schema: schema)) { $0 }.ignoringEmptyValue
    }

    /// Optional text. An empty value counts as absent.
    static func string(_ name: String) -> Self {
        Self(parameter: Parameter(name: name, schema: .string())) { $0 }.ignoringEmptyValue
    }
}

extension QueryParameter<String> {
    /// The name of the file in the request body.
    static let filename = Self(parameter: Parameter(name: "filename", schema: .nonEmptyString, isRequired: true)) {
        text in
        guard let text, !text.isEmpty else {
            throw DomainError.invalid("filename", "The file name is missing from the URL; add ?filename=NAME.")
        }
        return text
    }
}

extension Request {
    /// The value of a query parameter. If it is repeated, the first one wins.
    ///
    /// - Throws: `DomainError` if the value is invalid.
    subscript<Value>(query: QueryParameter<Value>) -> Value {
        get throws { try query.parse(queryValue(named: query.parameter.name)) }
    }

    /// Reads the query string as form-encoded, so `+` is a space.
    private func queryValue(named name: String) -> String? {
        func decode(_ text: Substring) -> String? { text.replacing("+", with: " ").removingPercentEncoding }
        for pair in (uri.query ?? "").split(separator: "&") {
            let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            if parts.count == 2, decode(parts[0]) == name, let value = decode(parts[1]) { return value }
        }
        return nil
    }
}
