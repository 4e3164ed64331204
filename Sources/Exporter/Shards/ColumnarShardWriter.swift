internal import QuorumCore
internal import TableIO

/// Writes a shard as Parquet or as an Arrow stream, with exactly the Arrow types that `datasets` uses for its features.
/// Any other types would make `load_from_disk` convert the whole shard in memory.
final class ColumnarShardWriter: ShardWriter {
    private let file: HashingWriter
    private let columns: [ExportColumn]
    private let writer: RowWriter

    init(_ encoding: RowWriter.Encoding, columns: [ExportColumn], to file: HashingWriter) throws(ExportError) {
        self.file = file
        self.columns = columns
        writer = try Self.convertingErrors {
            try RowWriter(
                encoding, path: file.path, fields: columns.map(\.field.rowField),
                metadata: ["huggingface": HuggingFaceFeatures(columns).footer], write: { try file.write($0) })
        }
    }

    func write(_ record: ExportRecord) throws(ExportError) {
        for (column, node) in zip(columns, writer.columns) { append(column.value(of: record), to: node) }
        try Self.convertingErrors(writer.endRow)
    }

    func finish() throws(ExportError) {
        try Self.convertingErrors(writer.finish)
        try file.finish()
    }

    private func append(_ value: ColumnValue, to node: RowWriter.Node) {
        switch value {
        case .null: writer.appendNull(to: node)
        case .string(let text), .json(let text): writer.append(text, to: node)
        case .int64(let number): writer.append(number, to: node)
        case .float64(let number): writer.append(number, to: node)
        case .bool(let flag): writer.append(flag, to: node)
        case .list(let elements):
            writer.appendList(count: elements.count, to: node)
            for element in elements { append(element, to: node.children[0]) }
        case .structure(let members):
            writer.appendStruct(to: node)
            for (member, child) in zip(members, node.children) { append(member.value, to: child) }
        case .file(let bytes, let path):
            writer.appendStruct(to: node)
            writer.append(binary: bytes, to: node.children[0])
            writer.append(path, to: node.children[1])
        case .tensor(let array): append(tensor: array, to: node)
        }
    }

    /// Appends one level of lists for each dimension, and then all elements at once.
    private func append(tensor: FeatureArray, to root: RowWriter.Node) {
        var node = root
        var lists = 1
        for length in tensor.shape {
            for _ in 0..<lists { writer.appendList(count: length, to: node) }
            lists *= length
            node = node.children[0]
        }
        tensor.bytes.withUnsafeBytes { bytes in
            switch tensor.dtype {
            case .float16: writer.append(float16: bytes, to: node)
            case .float32: writer.append(float32: bytes, to: node)
            }
        }
    }

    private static func convertingErrors<Value>(_ body: () throws -> Value) throws(ExportError) -> Value {
        do {
            return try body()
        } catch let error as ExportError {
            throw error
        } catch {
            throw ExportError(.format, "export", "\(error)", remedy: "fix that, or choose another format")
        }
    }
}

extension ColumnField {
    fileprivate var rowField: RowField {
        guard case .tensor(let dtype, let shape) = type, shape.count > 1 else { return RowField(name, type.rowType) }
        let parameters = ColumnValue.list([.list(shape.map { ColumnValue($0) }), .string(dtype.rawValue)])
        return RowField(
            name, type.rowType,
            extensionType: ("datasets.features.features.Array\(shape.count)DExtensionType", parameters.text))
    }
}

extension ColumnType {
    fileprivate var rowType: RowField.FieldType {
        switch self {
        case .string, .json: return .string
        case .int64: return .int64
        case .float64: return .float64
        case .bool: return .bool
        case .list(let element): return .list(element.rowType)
        case .structure(let fields): return .structure(fields.map(\.rowField))
        case .audio, .image: return .structure([RowField("bytes", .binary), RowField("path", .string)])
        case .tensor(let dtype, let shape):
            let element: RowField.FieldType = dtype == .float16 ? .float16 : .float32
            return shape.reduce(element) { inner, _ in .list(inner) }
        }
    }
}
