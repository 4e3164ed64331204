internal import TableIO

extension BooleanCells {
    /// The column with its booleans in lower case, and nulls for its markers of missing values. Nil unless it is text.
    static func normalised(_ column: Column) -> Column? {
        guard case .utf8(let text) = column.storage else { return nil }
        var (cells, validity) = (UTF8Column(), [Bool]())
        text.withCells { source in
            for row in 0..<column.count {
                cells.append(value(of: source[row]).map { Array("\($0)".utf8) } ?? Array(source[row]))
                validity.append(!column.isNull(row) && !MissingMarker.matches(source[row]))
            }
        }
        return Column(name: column.name, storage: .utf8(cells), validity: validity.contains(false) ? validity : [])
    }
}
