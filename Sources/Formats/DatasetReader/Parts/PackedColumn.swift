package import TableIO

/// A column that can be sent to another task.
package struct PackedColumn: Codable, Sendable {
    package let column: Column

    private enum CodingKeys: CodingKey { case name, type, values, offsets, validity }

    package init(_ column: Column) { self.column = column }

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        func cells() throws -> UTF8Column {
            UTF8Column(
                bytes: try fields.decode([UInt8].self, forKey: .values),
                offsets: try fields.decode([Int].self, forKey: .offsets))
        }
        func flags(_ key: CodingKeys) throws -> [Bool] { try fields.decode([UInt8].self, forKey: key).map { $0 != 0 } }
        let storage: Column.Storage =
            switch try fields.decode(StorageType.self, forKey: .type) {
            case .utf8: .utf8(try cells())
            case .binary: .binary(try cells())
            case .int64: .int64(try fields.decode([Int64].self, forKey: .values))
            case .float64: .float64(try fields.decode([Double].self, forKey: .values))
            case .bool: .bool(try flags(.values))
            }
        column = Column(
            name: try fields.decode(String.self, forKey: .name), storage: storage, validity: try flags(.validity))
    }

    package func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: CodingKeys.self)
        func bytes(_ flags: [Bool]) -> [UInt8] { flags.map { $0 ? 1 : 0 } }
        try fields.encode(column.name, forKey: .name)
        try fields.encode(StorageType(column), forKey: .type)
        try fields.encode(bytes(column.validity), forKey: .validity)
        switch column.storage {
        case .utf8(let cells), .binary(let cells):
            try fields.encode(cells.bytes, forKey: .values)
            try fields.encode(Array(cells.bounds), forKey: .offsets)
        case .int64(let values): try fields.encode(values, forKey: .values)
        case .float64(let values): try fields.encode(values, forKey: .values)
        case .bool(let values): try fields.encode(bytes(values), forKey: .values)
        }
    }
}
