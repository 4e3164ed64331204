internal import QuorumCore

extension JSONBuilder {
    /// Appends a member for each column. Nulls are written too, so that every row has the same keys.
    mutating func members(of record: ExportRecord, columns: [ExportColumn]) {
        for column in columns {
            key(column.name)
            value(column.value(of: record))
        }
    }

    /// Appends a cell. Binary data belongs in a separate file, so a recording is its path and a tensor is null.
    mutating func value(_ value: ColumnValue) {
        switch value {
        case .null, .tensor: null()
        case .string(let text), .file(_, let text): string(text)
        case .int64(let value): number(value)
        case .float64(let value): number(value)
        case .bool(let value): bool(value)
        case .json(let text): members(json: text)
        case .list(let elements):
            array { json in
                for element in elements { json.value(element) }
            }
        case .structure(let members):
            object { json in
                for member in members {
                    json.key(member.name)
                    json.value(member.value)
                }
            }
        }
    }
}
