internal import DatasetReader
internal import Foundation
internal import QuorumCore
internal import TableIO

/// Writes a table as Parquet, with lists and structs where its source had them.
enum NestedParquetFile {
    /// - Returns: Notes on the columns that are stored as JSON text, wholly or in part.
    static func write(_ table: Table, to path: String) throws -> [String] {
        let texts = table.columns.map { $0.isNested ? json(of: $0) : nil }
        let types = try texts.map { try $0.map { try type(ofJSON: [$0]) } }
        try Data().write(to: URL(filePath: path))
        let file = try FileHandle(forWritingTo: URL(filePath: path))
        let fields = zip(table.columns, types).map { $1?.field($0.name) ?? RowField($0.name, fieldType(of: $0)) }
        let writer = try RowWriter(.parquet, path: path, fields: fields, metadata: [:]) {
            try file.write(contentsOf: $0)
        }
        for row in 0..<table.rowCount {
            for (index, node) in writer.columns.enumerated() {
                if let type = types[index] {
                    try read(texts[index]!, row: row) { try type.append(&$0, to: node, of: writer) }
                } else {
                    append(table.columns[index], row: row, to: node, of: writer)
                }
            }
            try writer.endRow()
        }
        try writer.finish()
        try file.close()
        return zip(table.columns, types).filter { $1?.hasText == true }.map { column, _ in
            "values of mixed types in '\(column.name)' are stored as JSON text; \(option: .cleanFormat, "input") "
                + "keeps JSON files as they are"
        }
    }

    /// The type that holds all cells of these columns of lists or objects.
    static func type(of columns: [Column]) throws -> NestedType { try type(ofJSON: columns.map(json)) }

    private static func type(ofJSON columns: [UTF8Column]) throws -> NestedType {
        var type = NestedType.unknown
        for cells in columns {
            for row in 0..<cells.count { try read(cells, row: row) { try type.include(&$0) } }
        }
        return type
    }

    /// Every cell as JSON, including those that are plain texts among lists.
    private static func json(of column: Column) -> UTF8Column {
        var json = UTF8Column()
        column.asText().withCells { cells in
            for row in 0..<column.count {
                if column.isNull(row) {
                    json.append("null".utf8)
                } else if NestedCell.isJSON(cells[row]) {
                    json.append(cells[row])
                } else {
                    json.append(JSONTree.string(String(decoding: cells[row], as: UTF8.self)).json.utf8)
                }
            }
        }
        return json
    }

    private static func read(_ cells: UTF8Column, row: Int, _ body: (inout JSONCursor) throws -> Void) throws {
        try cells.cell(row).withUnsafeBufferPointer { bytes in
            var cursor = JSONCursor(bytes)
            try body(&cursor)
        }
    }

    private static func fieldType(of column: Column) -> RowField.FieldType {
        switch column.storage {
        case .utf8: .string
        case .binary: .binary
        case .int64: .int64
        case .float64: .float64
        case .bool: .bool
        }
    }

    private static func append(_ column: Column, row: Int, to node: RowWriter.Node, of writer: RowWriter) {
        guard !column.isNull(row) else { return writer.appendNull(to: node) }
        switch column.storage {
        case .utf8(let text): writer.append(text.string(row), to: node)
        case .binary(let bytes): writer.append(binary: Array(bytes.cell(row)), to: node)
        case .int64(let values): writer.append(values[row], to: node)
        case .float64(let values): writer.append(values[row], to: node)
        case .bool(let values): writer.append(values[row], to: node)
        }
    }
}
