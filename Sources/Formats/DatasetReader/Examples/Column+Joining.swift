internal import CoreAlgorithms
internal import TableIO

extension Column {
    /// Joins the cells of each row by line feeds, leaving out empty ones. A row without any text is null.
    ///
    /// The texts are not copied.
    static func joining(_ columns: [Column], name: String) -> Column {
        let lines = JoinedLines(columns: columns.map { $0.asText() })
        var offsets = [0]
        offsets.reserveCapacity(columns[0].count + 1)
        for row in 0..<columns[0].count { offsets.append(offsets[row] + lines.byteCount(row)) }
        return Column(name: name, nonEmpty: UTF8Column(composing: lines, offsets: offsets))
    }

    /// The same for cells that are rearranged, which takes a copy.
    ///
    /// - Parameter arrange: Gets the cells of a row, one per column, and returns those to join.
    static func joining(
        _ columns: [Column], name: String, arrange: ([ArraySlice<UInt8>]) -> [ArraySlice<UInt8>]
    ) -> Column {
        let texts = columns.map { $0.asText() }
        var (bytes, offsets): ([UInt8], [Int]) = ([], [0])
        bytes.reserveCapacity(texts.reduce(0) { $0 + $1.byteCount + $1.count })
        for row in 0..<columns[0].count {
            for cell in arrange(texts.map { $0.cell(row) }) where !cell.isEmpty {
                if bytes.count > offsets[row] { bytes.append(UInt8(ascii: "\n")) }
                bytes += cell
            }
            offsets.append(bytes.count)
        }
        return Column(name: name, nonEmpty: UTF8Column(bytes: bytes, offsets: offsets))
    }

    /// A column in which the empty texts are null.
    init(name: String, nonEmpty texts: UTF8Column) {
        let validity = (0..<texts.count).map { !texts.range($0).isEmpty }
        self.init(name: name, storage: .utf8(texts), validity: validity.contains(false) ? validity : [])
    }
}

private struct JoinedLines: ComposedTexts {
    let columns: [UTF8Column]

    func byteCount(_ row: Int) -> Int {
        columns.reduce(0) { sum, column in
            column.range(row).isEmpty ? sum : sum + (sum > 0 ? 1 : 0) + column.range(row).count
        }
    }

    func write(_ row: Int, to cell: UnsafeMutableRawBufferPointer) {
        var end = 0
        for index in columns.indices {
            guard case let length = columns[index].range(row).count, length > 0 else { continue }
            if end > 0 { (cell[end], end) = (UInt8(ascii: "\n"), end + 1) }
            columns[index].copy(row, to: .init(rebasing: cell[end..<end + length]))
            end += length
        }
    }

    func prefetch(_ row: Int) {
        for column in columns { column.prefetch(row) }
    }
}
