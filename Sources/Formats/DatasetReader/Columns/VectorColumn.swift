internal import QuorumCore
package import TableIO

/// A column of embeddings. It is kept outside its table, so that no check takes it for text.
package struct VectorColumn: Sendable {
    /// The cells of the whole files, by `Dataset.Split.position`.
    package let cells: Column
    /// Its place among the files' columns.
    fileprivate let index: Int

    /// Whether the cells are the bytes of 32-bit floats, as `TableOptions.vectorColumn` describes.
    package var isPacked: Bool { cells.isNested && !cells.isUTF8 }

    /// Some of the cells, in the form that any other list has.
    fileprivate func lists(at positions: [Int]) -> Column {
        let column = cells.rows(positions)
        guard isPacked else { return column }
        var lists = UTF8Column()
        column.asText().withCells { cells in
            for row in positions.indices { lists.append("\(Array(cells[row].bindMemory(to: Float.self)))".utf8) }
        }
        return Column(name: column.name, storage: .utf8(lists), validity: column.validity).markedNested(true)
    }
}

extension Dataset.Split {
    /// Moves a column of a split that has just been read from its table to `vectors`.
    mutating func separateVectors(_ wanted: String) throws(DatasetError) {
        guard let index = ColumnLookup.find(wanted, in: table).flatMap(columnNames.firstIndex) else {
            throw ColumnRoles.unknown(wanted, in: table, path: displayPath)
        }
        guard table.columns.count > 1 else {
            throw DatasetError("usage", displayPath, "the vectors are the only column; add the rows' texts or IDs")
        }
        var columns = table.columns
        vectors = VectorColumn(cells: columns.remove(at: index), index: index)
        table = table.replacing(columns)
    }

    /// The split with its vectors back in the table, for writing it.
    package var withVectorsInTable: Self {
        guard let vectors else { return self }
        var (split, columns) = (self, table.columns)
        columns.insert(vectors.lists(at: (0..<rowCount).map(position)), at: vectors.index)
        (split.table, split.vectors) = (table.replacing(columns), nil)
        return split
    }
}
