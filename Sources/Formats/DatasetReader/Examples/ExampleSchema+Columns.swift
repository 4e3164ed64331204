internal import TableIO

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
            let columns = parts.map { table[$0.column]! }
            return sorts
                ? Column.joining(columns, name: name) { $0.sorted { $0.lexicographicallyPrecedes($1) } }
                : Column.joining(columns, name: name)
        }
    }
}
