internal import CoreAlgorithms

extension Column {
    /// Returns a copy of a text column in which `rows` are null and empty. The copy shares the column's parsed values.
    ///
    /// - Parameter rows: In ascending order.
    package func nulling(_ rows: [Int]) -> Column {
        var isValid = validity.isEmpty && !rows.isEmpty ? Array(repeating: true, count: count) : validity
        for row in rows { isValid[row] = false }
        let column = Column(name: name, storage: .utf8(asText().emptying(rows)), validity: isValid)
        column.typedCache.value { typed.nulling(rows) }
        return column
    }
}

extension TypedCells {
    fileprivate func nulling(_ rows: [Int]) -> TypedCells {
        var (kinds, reals) = (kinds, reals)
        for row in rows {
            kinds[row] = .null
            // Markers have no value, so the array of values is seldom copied.
            if !reals.isEmpty, !reals[row].isNaN { reals[row] = .nan }
        }
        return TypedCells(kinds: kinds, reals: reals, integers: integers)
    }
}

extension UTF8Column {
    /// Copies the runs of cells between `rows`, and leaves those rows empty.
    fileprivate func emptying(_ rows: [Int]) -> UTF8Column {
        guard rows.contains(where: { !range($0).isEmpty }) else { return self }
        let source = bytes
        var kept: [UInt8] = []
        kept.reserveLargeCapacity(source.count)
        var start = 0
        for row in rows {
            kept += source[start..<bounds[row]]
            start = bounds[row + 1]
        }
        kept += source[start...]

        var offsets = CellOffsets()
        var (passedRows, removedBytes) = (0, 0)
        offsets.append(count: count) { row in
            if passedRows < rows.count, rows[passedRows] == row {
                passedRows += 1
                removedBytes += range(row).count
            }
            return bounds[row + 1] - removedBytes
        }
        return UTF8Column(bytes: kept, bounds: offsets)
    }
}
