package import TableIO

/// Derives the columns of the parts, and then those of the whole input and target.
extension ExampleSchema {
    /// The part columns that a split lacks. They are null if it lacks their source too, as a withheld target is.
    func partColumns(of split: Dataset.Split, threads: Int) -> [Column] {
        var names = Set(split.table.columns.map(\.name))
        let missing = parts.filter { names.insert($0.column).inserted }
        var seen: Set<String> = []
        return missing.map(\.source).filter { seen.insert($0).inserted }.flatMap { source in
            let parts = missing.filter { $0.source == source }
            guard let column = split.table[source] else {
                return parts.map { Column(nulls: split.rowCount, name: $0.column) }
            }
            return PartReader(column, of: split, parts: parts).columns(threads: threads)
        }
    }

    /// The input and target columns, unless they are the column of a single part.
    func joinedColumns(of table: Table) -> [Column] {
        [(joinedInput, inputColumn, isUnordered), (target, targetColumn, false)].compactMap { parts, name, sorts in
            guard parts.count > 1, let name else { return nil }
            return Column.joining(parts.map { table[$0.column]! }, name: name) { cells in
                sorts ? cells.sorted { $0.lexicographicallyPrecedes($1) } : cells
            }
        }
    }
}

extension Column {
    /// Joins the cells of each row by line feeds, leaving out empty ones. A row without any text is null.
    ///
    /// - Parameter arrange: Gets the cells of a row, one per column, and returns those to join.
    package static func joining(
        _ columns: [Column], name: String, arrange: ([ArraySlice<UInt8>]) -> [ArraySlice<UInt8>] = { $0 }
    ) -> Column {
        let texts = columns.map { $0.asText() }
        var (bytes, offsets, validity): ([UInt8], [Int], [Bool]) = ([], [0], [])
        bytes.reserveCapacity(texts.reduce(0) { $0 + $1.bytes.count + $1.count })
        for row in 0..<columns[0].count {
            let start = bytes.count
            for cell in arrange(texts.map { $0.bytes[$0.range(row)] }) where !cell.isEmpty {
                if bytes.count > start { bytes.append(UInt8(ascii: "\n")) }
                bytes += cell
            }
            offsets.append(bytes.count)
            validity.append(bytes.count > start)
        }
        return Column(
            name: name, storage: .utf8(UTF8Column(bytes: bytes, offsets: offsets)),
            validity: validity.contains(false) ? validity : [])
    }
}
