internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Looks up and validates the columns that a file must have.
struct RequiredColumns {
    let table: Table
    let path: String
    /// The position of each row in the file, or nil if rows are in file order.
    var fileRows: [Int]?

    /// Returns the named column. Throws if it is absent or binary, or has empty or missing cells that are not allowed.
    func require(
        _ name: String, mayBeEmpty: Bool = false, mayBeMissing: Bool = false
    ) throws(DatasetError) -> Column {
        guard let column = table[name] else {
            let names = table.columns.map { "'\($0.name)'" }.joined(separator: ", ")
            throw DatasetError(
                "unknown_column", path,
                "there is no column '\(name)'; the columns are \(names); rename the matching one")
        }
        if case .binary = column.storage {
            throw DatasetError("malformed", path, "column '\(name)' is binary; write it as text")
        }
        if !mayBeMissing, let row = (0..<column.count).first(where: { column.isNull($0) }) {
            let remedy: Message =
                mayBeEmpty ? "fill it in, drop the row, or write \"\" for an empty answer" : "fill it in"
            throw DatasetError("missing_value", path, "row \(rowNumber(row)) has no \(name); \(remedy)")
        }
        guard !mayBeEmpty, case .utf8(let text) = column.storage else { return column }
        if let row = (0..<text.count).first(where: { text.range($0).isEmpty }) {
            throw DatasetError("missing_value", path, "row \(rowNumber(row)) has an empty \(name); fill it in")
        }
        return column
    }

    func rowNumber(_ row: Int) -> Int { (fileRows?[row] ?? row) + 1 }
}
