internal import CoreAlgorithms

extension Column {
    /// Returns a copy of a text column in which `rows` are null. The copy shares the column's text and parsed values.
    package func nulling(_ rows: [Int]) -> Column {
        var isValid = validity.isEmpty && !rows.isEmpty ? Array(repeating: true, count: count) : validity
        for row in rows { isValid[row] = false }
        let column = Column(name: name, storage: storage, validity: isValid)
        if let cells = typedCache.stored { column.typedCache.value { cells.nulling(rows) } }
        return column
    }

    /// Returns the text of a column in which every null is empty, for scans that read the bytes without the validity.
    package func textWithEmptyNulls() -> UTF8Column {
        let text = asText()
        let filledNulls = validity.indices.filter { !validity[$0] && !text.range($0).isEmpty }
        return filledNulls.isEmpty ? text : text.emptying(filledNulls)
    }
}

extension UTF8Column {
    /// Copies the runs of cells between `rows`, and leaves those rows empty.
    ///
    /// - Parameter rows: In ascending order.
    fileprivate func emptying(_ rows: [Int]) -> UTF8Column {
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
        withCells { cells in
            var remaining = rows.makeIterator()
            var (nextEmptied, removedBytes) = (remaining.next(), 0)
            offsets.append(count: count) { row in
                let range = cells.range(row)
                if row == nextEmptied { (nextEmptied, removedBytes) = (remaining.next(), removedBytes + range.count) }
                return range.upperBound &- removedBytes
            }
        }
        return UTF8Column(bytes: kept, bounds: offsets)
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
