internal import DurableFiles
internal import Glibc
internal import TableIO

/// A file that is written batch by batch, in any `OutputFormat`.
enum TableFile {
    case text(OutputFile)
    case parquet(ParquetWriter)
    case arrow(RowWriter)

    /// - Parameter columns: Any batch's columns, for their names and types.
    init(path: String, format: OutputFormat, columns: [Column]) throws {
        switch format {
        case .jsonl: self = .text(try OutputFile(path))
        case .csv:
            self = .text(try OutputFile(path))
            try write(format.encode(Table(columns: columns.map { Column(name: $0.name, strings: [$0.name]) })))
        case .parquet:
            let fields = columns.map { ParquetField(name: $0.name, type: Self.types(of: $0).parquet) }
            self = .parquet(try ParquetWriter(path: path, schema: fields, metadata: [:]))
        case .arrow:
            let file = try OutputFile(path)
            let fields = columns.map { RowField($0.name, Self.types(of: $0).arrow) }
            self = .arrow(try RowWriter(.arrowStream, path: path, fields: fields, metadata: [:]) { try file.write($0) })
        }
    }

    func write(_ batch: OutputFormat.Batch) throws {
        switch (self, batch) {
        case (.text(let file), .lines(let bytes)): try bytes.withUnsafeBytes { try file.write($0) }
        case (.parquet(let writer), .table(let table)): if table.rowCount > 0 { try writer.write(table) }
        case (.arrow(let writer), .table(let table)): try Self.append(table, to: writer)
        default: preconditionFailure("the batch was encoded for another format")
        }
    }

    func finish() throws {
        switch self {
        case .text: break
        case .parquet(let writer): try writer.close()
        case .arrow(let writer): try writer.finish()
        }
    }

    private static func types(of column: Column) -> (parquet: ParquetField.FieldType, arrow: RowField.FieldType) {
        switch column.storage {
        case .utf8, .binary: (.utf8, .string)
        case .int64: (.int64, .int64)
        case .float64: (.float64, .float64)
        case .bool: (.bool, .bool)
        }
    }

    private static func append(_ table: Table, to writer: RowWriter) throws {
        for row in 0..<table.rowCount {
            for (column, node) in zip(table.columns, writer.columns) {
                guard !column.isNull(row) else {
                    writer.appendNull(to: node)
                    continue
                }
                switch column.storage {
                case .utf8(let text), .binary(let text): writer.append(text.string(row), to: node)
                case .int64(let values): writer.append(values[row], to: node)
                case .float64(let values): writer.append(values[row], to: node)
                case .bool(let values): writer.append(values[row], to: node)
                }
            }
            try writer.endRow()
        }
    }
}

/// A new file without buffering. It is closed when it is released.
final class OutputFile {
    private let path: String
    private let descriptor: CInt

    init(_ path: String) throws {
        let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o666)
        guard descriptor >= 0 else { throw FileError.unwritable(path, "create the file") }
        self.path = path
        self.descriptor = descriptor
    }

    deinit { close(descriptor) }

    func write(_ bytes: UnsafeRawBufferPointer) throws {
        var written = 0
        while let base = bytes.baseAddress, written < bytes.count {
            let count = Glibc.write(descriptor, base + written, bytes.count - written)
            guard count >= 0 || errno == EINTR else { throw FileError.unwritable(path, "write") }
            written += max(0, count)
        }
    }
}
