extension Column {
    /// Returns a copy of a text column in which `rows` are null. The copy shares the column's text and parsed values.
    package func nulling(_ rows: [Int]) -> Column {
        var isValid = validity.isEmpty && !rows.isEmpty ? Array(repeating: true, count: count) : validity
        for row in rows { isValid[row] = false }
        let column = Column(name: name, storage: storage, validity: isValid)
        if let cells = typedCache.stored { column.typedCache.value { cells.nulling(rows) } }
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
