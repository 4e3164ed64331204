internal import TableIO

/// Spreadsheets write `TRUE`, pandas `True` and JSON `true`. Every reader takes them for the same value.
package enum BooleanCells {
    package static func value(of cell: UnsafeRawBufferPointer) -> Bool? {
        guard cell.count == 4 || cell.count == 5 else { return nil }
        let value = cell.count == 4
        return cell.elementsEqual((value ? "true" : "false").utf8) { $0 | 0x20 == $1 } ? value : nil
    }

    /// The column with its booleans in lower case, and nulls for its markers of missing values. Nil unless it is text.
    static func normalised(_ column: Column) -> Column? {
        guard case .utf8(let text) = column.storage else { return nil }
        var (cells, validity) = (UTF8Column(), [Bool]())
        text.withCells { source in
            for row in 0..<column.count {
                cells.append(value(of: source[row]).map { Array("\($0)".utf8) } ?? Array(source[row]))
                validity.append(!column.isNull(row) && !MissingMarkers.contains(source[row]))
            }
        }
        return Column(name: column.name, storage: .utf8(cells), validity: validity.contains(false) ? validity : [])
    }
}
