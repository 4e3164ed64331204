internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Collects a row's unused columns into a JSON object.
struct ItemMetadata {
    private let columns: [Column]

    init(_ table: Table, without used: Set<String>) {
        columns = table.columns.filter { !$0.isBinary && !used.contains($0.name) }
    }

    /// The remaining fields of another tool's record, or nil if there are none.
    static func json(_ fields: [String: JSONTree]) -> String? {
        guard !fields.isEmpty else { return nil }
        return JSONTree.object(fields.mapValues { $0.hasOnlyStrictNumbers ? $0 : .string($0.json) }).json
    }

    /// Returns nil if every cell is empty.
    func json(_ row: Int) -> String? {
        var text: [UInt8] = []
        for column in columns where !column.isNull(row) {
            let start = text.count
            text.append(UInt8(ascii: text.isEmpty ? "{" : ","))
            text.appendJSONString(column.name)
            text.append(UInt8(ascii: ":"))
            if case .utf8(let cells) = column.storage {
                let cell = cells.string(row)
                guard !cell.isEmpty else {
                    text.removeSubrange(start...)
                    continue
                }
                // Keep a nested object or array as JSON instead of quoting it.
                if let first = cell.utf8.first, first == UInt8(ascii: "{") || first == UInt8(ascii: "["),
                    JSONTree(cell)?.hasOnlyStrictNumbers == true
                {
                    text.append(contentsOf: cell.utf8)
                } else {
                    text.appendJSONString(cell)
                }
            } else {
                // JSON cannot represent NaN or infinity.
                let cell = column.cell(row) ?? "null"
                text.append(contentsOf: (["nan", "inf", "-inf"].contains(cell) ? "null" : cell).utf8)
            }
        }
        guard !text.isEmpty else { return nil }
        text.append(UInt8(ascii: "}"))
        return String(decoding: text, as: UTF8.self)
    }
}
