internal import QuorumCore

/// One cell of an export. Its case is that of the column's `ColumnType`, or `null`.
enum ColumnValue: Sendable {
    case null
    case string(String)
    case int64(Int64)
    case float64(Double)
    case bool(Bool)
    case list([ColumnValue])
    /// The members, in the order of the type's fields.
    case structure([(name: String, value: ColumnValue)])
    case json(String)
    /// A recording or a picture.
    indirect case file([UInt8], path: String)
    indirect case tensor(FeatureArray)

    init(_ text: String?) { self = text.map(Self.string) ?? .null }

    init(_ number: Int?) { self = number.map { .int64(Int64($0)) } ?? .null }

    init(_ span: LabeledSpan) {
        self = .structure([("start", Self(span.start)), ("end", Self(span.end)), ("label", .string(span.label))])
    }

    /// Decodes an answer from its stored form (see `CanonicalAnswer`).
    init(answer: String, as type: ColumnType) {
        self = type == .string ? .string(answer) : ColumnValue(json: JSONTree(answer), as: type)
    }

    /// Where the type has a string, any other value becomes JSON text.
    init(json value: JSONTree?, as type: ColumnType) {
        switch (value ?? .null, type) {
        case (.null, _): self = .null
        case (let value, .string): self = .string(value.text ?? value.json)
        case (let value, .json): self = .json(value.json)
        case (let value, .int64): self = ColumnValue(value.integer)
        case (.array(let values), .list(let element)): self = .list(values.map { ColumnValue(json: $0, as: element) })
        case (.object(let members), .structure(let fields)):
            self = .structure(fields.map { ($0.name, ColumnValue(json: members[$0.name], as: $0.type)) })
        default: self = .null
        }
    }

    /// The value for formats without types, such as CSV: a string as it is, null as nothing, and the rest as JSON.
    var text: String {
        switch self {
        case .null: return ""
        case .string(let text), .json(let text), .file(_, let text): return text
        case .int64(let number): return String(number)
        case .float64(let number): return String(number)
        case .bool, .list, .structure, .tensor: return JSONBuilder.members { $0.value(self) }
        }
    }
}
