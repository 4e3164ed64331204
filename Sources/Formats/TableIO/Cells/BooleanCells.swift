/// Spreadsheets write `TRUE`, pandas `True` and JSON `true`. Every reader takes them for the same value.
package enum BooleanCells {
    package static func value(of cell: UnsafeRawBufferPointer) -> Bool? {
        guard cell.count == 4 || cell.count == 5 else { return nil }
        let value = cell.count == 4
        return cell.elementsEqual((value ? "true" : "false").utf8) { $0 | 0x20 == $1 } ? value : nil
    }
}
