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
        if case .utf8(let text) = read.storage, text.hasCells(of: written) {
            return read.validity.indices.count { read.isNull($0) && !original.isNull($0) && !text.range($0).isEmpty }
        }
        let numbers = read.isNumeric ? read.asNumbers() : nil
        return UTF8Column.withCells([written, numbers == nil ? read.asText() : written]) { cells in
            let (before, after) = (cells[0], cells[1])
            return (0..<rowCount).count { row in
                guard !original.isNull(row), !before[row].isEmpty else { return false }
                guard !read.isNull(row) else { return true }
                guard let numbers else { return !before[row].hasBytes(of: after[row]) }
                switch NumberParser.parse(before[row]) {
                case .integer(let value): return Double(value) != numbers[row]
                case .real(let value): return value != numbers[row]
                case .missing, .other: return true
                }
            }
        }
    }
}
