package import QuorumCore
package import TableIO

extension Column {
    package var isBinary: Bool { if case .binary = storage { true } else { false } }

    /// The cell as text, or nil if it is null. Integral doubles are written without `.0`.
    package func cell(_ row: Int) -> String? {
        guard !isNull(row) else { return nil }
        switch storage {
        case .utf8(let cells), .binary(let cells): return cells.string(row)
        case .int64(let values): return String(values[row])
        case .float64(let values): return Int64(exactly: values[row]).map { String($0) } ?? String(values[row])
        case .bool(let values): return values[row] ? "true" : "false"
        }
    }

    /// The cell with its type. Nested values, which tables hold as JSON text, are parsed.
    package func typedCell(_ row: Int) -> JSONTree {
        guard let cell = cell(row) else { return .null }
        guard isUTF8 else { return JSONTree(cell) ?? .null }
        guard ["{\"", "[\"", "[{", "[]"].contains(where: cell.hasPrefix) else { return .string(cell) }
        return JSONTree(cell) ?? .string(cell)
    }
}
