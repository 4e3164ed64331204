internal import TableIO

extension Dataset.Split {
    /// The number of a column's cells that were read as something other than what the file says, such as `1.234,5` as
    /// 1234.5, `?` as missing, or `Yes` as `yes`. Parsing a plain number does not count.
    package func rewrittenCellCount(in name: String) -> Int {
        guard let original = originals[name], let read = table[name] else { return 0 }
        guard case .utf8(let written) = original.storage else {
            let isSameKind = original.isNumeric == read.isNumeric
            return (0..<rowCount).count { !original.isNull($0) && (read.isNull($0) || !isSameKind) }
        }
        @inline(__always) func countRewritten(where differs: (_ row: Int) -> Bool) -> Int {
            (0..<rowCount).count {
                !original.isNull($0) && !written.range($0).isEmpty && (read.isNull($0) || differs($0))
            }
        }
        if case .utf8(let text) = read.storage, text.hasCells(of: written) { return countRewritten { _ in false } }
        if read.isNumeric, let numbers = read.asNumbers() {
            let parsed = original.typed
            return countRewritten { !parsed.kinds[$0].isNumber || parsed.number($0) != numbers[$0] }
        }
        return UTF8Column.withCells([written, read.asText()]) { cells in
            countRewritten { !cells[0][$0].hasBytes(of: cells[1][$0]) }
        }
    }
}
