internal import TableIO

/// Gives the columns of delimited files and sheets, which are all text, the types that a format such as Parquet needs.
package enum TypedColumns {
    /// Converts each column whose cells are all numbers or all booleans in every split. Codes such as `007`, numbers
    /// with units and dates stay text.
    package static func applied(to splits: [Dataset.Split]) -> [Dataset.Split] {
        var splits = splits
        for name in Set(splits.filter(lacksTypes).flatMap(\.columnNames)) {
            let having = splits.indices.filter { splits[$0].table[name] != nil }
            let columns = having.map {
                lacksTypes(splits[$0]) ? typed(name, in: splits[$0]) : splits[$0].original(name)!
            }
            var types = Set(columns.filter(\.hasValues).map(StorageType.init))
            if types == [.int64, .float64] { types = [.float64] }
            guard let type = types.first, types.count == 1, type != .utf8 else { continue }
            for (index, column) in zip(having, columns) where lacksTypes(splits[index]) {
                splits[index] = splits[index].rewriting(column.widened(to: type))
            }
        }
        return splits
    }

    package static func lacksTypes(_ split: Dataset.Split) -> Bool {
        split.files.contains { $0.records?.dialect != nil || $0.records?.syntax == .worksheet }
    }

    private static func typed(_ name: String, in split: Dataset.Split) -> Column {
        let original = split.original(name)!
        let written = Column(name: name, storage: original.storage, validity: original.validity)
        guard case .utf8(let text) = written.storage else { return written }
        return text.withCells { cells in
            let isFilled = (0..<text.count).map { !written.isNull($0) && !MissingMarker.matches(cells[$0]) }
            let filled = isFilled.indices.filter { isFilled[$0] }
            guard !filled.isEmpty else { return written }
            if filled.allSatisfy({ BooleanCells.value(of: cells[$0]) != nil }) {
                let values = isFilled.indices.map { BooleanCells.value(of: cells[$0]) ?? false }
                return Column(name: name, storage: .bool(values), validity: filled.count < text.count ? isFilled : [])
            }
            // The reader's numbers know about decimal commas, but have lost any units and frequent words.
            if let read = NumberColumn(split.table[name]!)?.column,
                filled.allSatisfy({ !read.isNull($0) && Notation.ofNumber(cells[$0]).isEmpty })
            {
                return read
            }
            return NumberColumn(written)?.column ?? written
        }
    }
}
