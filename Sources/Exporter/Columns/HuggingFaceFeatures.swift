internal import QuorumCore
internal import YAMLFiles

/// Column types as Hugging Face `datasets` features, in the spelling that versions 2 to 5 all read the same way.
///
/// `List` is unknown before version 4, and a `Sequence` of structures turns into a structure of lists. A list of
/// structures is therefore written as a bare JSON array, and any other list as a `Sequence`.
struct HuggingFaceFeatures: Sendable {
    private indirect enum Feature {
        case value(dtype: String)
        case sequence(Feature)
        case structure([ColumnField])
        case structureList([ColumnField])
        case audio(sampleRate: Int?)
        case image
        case array(dtype: String, shape: [Int?])

        init(_ type: ColumnType) {
            switch type {
            case .string: self = .value(dtype: "string")
            case .int64: self = .value(dtype: "int64")
            case .float64: self = .value(dtype: "float64")
            case .bool: self = .value(dtype: "bool")
            case .json: self = .value(dtype: "json")
            case .list(.structure(let fields)): self = .structureList(fields)
            case .list(let element): self = .sequence(Feature(element))
            case .structure(let fields): self = .structure(fields)
            case .audio(let sampleRate): self = .audio(sampleRate: sampleRate)
            case .image: self = .image
            case .tensor(let dtype, let shape) where shape.count == 1: self = .sequence(.value(dtype: dtype.rawValue))
            case .tensor(let dtype, let shape): self = .array(dtype: dtype.rawValue, shape: shape)
            }
        }
    }

    let fields: [ColumnField]

    /// The features as a JSON object, as in `dataset_info.json`.
    var json: String { Self.json(.structure(fields)) }

    /// The value of the `huggingface` key in the metadata of a Parquet or Arrow file.
    var footer: String { #"{"info":{"features":\#(json)}}"# }

    /// The value of `features` in a dataset card.
    var yaml: YAMLNode { Self.yaml(of: fields) }

    private static func json(_ feature: Feature) -> String {
        switch feature {
        case .value(let dtype): #"{"dtype":"\#(dtype)","_type":"Value"}"#
        case .sequence(let element): #"{"feature":\#(json(element)),"_type":"Sequence"}"#
        case .structure(let fields):
            JSONBuilder.object { object in
                for field in fields { object.member(field.name, json: json(Feature(field.type))) }
            }
        case .structureList(let fields): "[\(json(.structure(fields)))]"
        case .audio(let rate?): #"{"sampling_rate":\#(rate),"_type":"Audio"}"#
        case .image: #"{"_type":"Image"}"#
        case .audio(nil): #"{"_type":"Audio"}"#
        case .array(let dtype, let shape):
            #"{"shape":\#(list(shape)),"dtype":"\#(dtype)","_type":"Array\#(shape.count)D"}"#
        }
    }

    private static func yaml(of fields: [ColumnField]) -> YAMLNode {
        .list(fields.map { .mapping([("name", .quoted($0.name)), yaml(Feature($0.type))]) })
    }

    private static func yaml(_ feature: Feature) -> YAMLNode.Member {
        switch feature {
        case .value(let dtype): return ("dtype", .scalar(dtype))
        case .sequence(.value(let dtype)): return ("sequence", .scalar(dtype))
        case .sequence(let element): return ("sequence", .mapping([yaml(element)]))
        case .structure(let fields): return ("struct", yaml(of: fields))
        case .structureList(let fields): return ("list", yaml(of: fields))
        case .audio(let rate?): return ("dtype", .mapping([("audio", .mapping([("sampling_rate", .integer(rate))]))]))
        case .audio(nil): return ("dtype", .scalar("audio"))
        case .image: return ("dtype", .scalar("image"))
        case .array(let dtype, let shape):
            let lengths = shape.map { length in length.map { YAMLNode.integer($0) } ?? YAMLNode(content: .null) }
            let array = YAMLNode.mapping([("shape", .flowList(lengths)), ("dtype", .scalar(dtype))])
            return ("dtype", .mapping([("array\(shape.count)_d", array)]))
        }
    }

    private static func list(_ shape: [Int?]) -> String { ColumnValue.list(shape.map { ColumnValue($0) }).text }
}

extension HuggingFaceFeatures {
    init(_ columns: [ExportColumn]) { self.init(fields: columns.map(\.field)) }
}
