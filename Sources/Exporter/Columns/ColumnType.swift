internal import Consensus

/// The type of a column, independent of the file format. Every type is nullable.
enum ColumnType: Sendable, Hashable {
    case string, int64, float64, bool
    indirect case list(of: ColumnType)
    case structure([ColumnField])
    /// An encoded recording. `sampleRate` is nil if the recordings' rates differ.
    case audio(sampleRate: Int?)
    /// Any JSON value. Only JSON Lines can hold it.
    case json
    /// An encoded picture.
    case image
    /// A dense array. A nil dimension varies between examples.
    case tensor(dtype: FeatureDType, shape: [Int?])

    init(_ type: ValueType) {
        switch type {
        case .text, .choice: self = .string
        case .integer: self = .int64
        case .list(let element): self = .list(of: ColumnType(element))
        case .record(let members): self = .structure(members.map { ColumnField($0.name, ColumnType($0.type)) })
        case .optional(let type): self = ColumnType(type)
        }
    }

    static let span = structure([
        ColumnField("start", .int64), ColumnField("end", .int64), ColumnField("label", .string),
    ])
}

extension ColumnType: CustomStringConvertible {
    var description: String {
        switch self {
        case .string: "string"
        case .int64: "int64"
        case .float64: "float64"
        case .bool: "bool"
        case .json: "JSON"
        case .list(let element): "list of \(element)"
        case .structure(let fields): "{\(fields.map(\.name).joined(separator: ", "))}"
        case .audio: "audio"
        case .image: "image"
        case .tensor(let dtype, let shape):
            "\(dtype.rawValue) array (\(shape.map { $0?.description ?? "n" }.joined(separator: " × ")))"
        }
    }
}

/// A name and a type: a column of a table, or a member of a structure.
struct ColumnField: Sendable, Hashable {
    let name: String
    let type: ColumnType

    init(_ name: String, _ type: ColumnType) {
        self.name = name
        self.type = type
    }
}
