internal import CoreAlgorithms

extension Column {
    /// The cell as text, or nil if it is null.
    package func text(_ row: Int) -> String? {
        guard !isNull(row) else { return nil }
        switch storage {
        case .utf8(let column): return column.string(row)
        case .binary(let column): return "\(column.range(row).count) bytes"
        case .int64(let values): return "\(values[row])"
        case .float64(let values): return "\(values[row])"
        case .bool(let values): return values[row] ? "true" : "false"
        }
    }

    /// All cells as text. A null is empty or keeps its marker, such as `NA`, so check `validity`.
    package func asText() -> UTF8Column {
        if case .utf8(let column) = storage { return column }
        if case .binary(let column) = storage { return column }
        return UTF8Column((0..<count).lazy.map { text($0) ?? "" })
    }

    package var isUTF8: Bool {
        guard case .utf8 = storage else { return false }
        return true
    }

    package var isBoolean: Bool {
        guard case .bool = storage else { return false }
        return true
    }

    /// Whether any cell is non-null.
    package var hasValues: Bool { validity.isEmpty ? count > 0 : validity.contains(true) }

    /// A column of the given rows, in the given order.
    package func rows(_ rows: [Int]) -> Column {
        let storage: Storage =
            switch storage {
            case .utf8(let column): .utf8(column.rows(rows))
            case .binary(let column): .binary(column.rows(rows))
            case .int64(let values): .int64(rows.map { values[$0] })
            case .float64(let values): .float64(rows.map { values[$0] })
            case .bool(let values): .bool(rows.map { values[$0] })
            }
        let column = Column(name: name, storage: storage, validity: validity.isEmpty ? [] : rows.map { validity[$0] })
            .markedNested(isNested).stored(as: storedTypes.isEmpty ? [] : rows.map { storedTypes[$0] })
        if let typed = typedCache.stored { column.typedCache.value { typed.rows(rows) } }
        return column
    }
}

extension UTF8Column {
    package func rows(_ rows: [Int]) -> UTF8Column {
        let ends = [Int](count: rows.count + 1) { ends in
            ends[0] = 0
            for index in rows.indices { ends[index + 1] = ends[index] + range(rows[index]).count }
        }
        let copied = [UInt8](unsafeUninitializedCapacity: ends[rows.count]) { buffer, length in
            let target = UnsafeMutableRawBufferPointer(buffer)
            let isSparse = rows.count < count / 4
            withCells { cells in
                for (row, start) in zip(rows, ends) {
                    UnsafeMutableRawBufferPointer(rebasing: target[start...])
                        .copyMemory(from: isSparse ? cells[scattered: row] : cells[row])
                }
            }
            length = ends[rows.count]
        }
        return UTF8Column(bytes: copied, offsets: ends)
    }
}
