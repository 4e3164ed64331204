internal import TableIO

/// Finds the label in datasets with an unlabeled split: a column that the first split has and another lacks.
enum WithheldLabel {
    /// A missing column with a typical label name.
    static func byName(_ tables: PartitionedTables) -> ColumnRoles.Role? {
        let names = missing(tables)
        let named = RoleNames.labels.lazy.compactMap { label in names.first { ColumnName.snakeCased($0) == label } }
            .first
        return named.map { ColumnRoles.Role($0, .byName) }
    }

    /// The only column that is missing, if it has classes or numbers.
    static func byValues(_ tables: PartitionedTables) throws -> ColumnRoles.Role? {
        let names = missing(tables)
        guard names.count == 1, let name = names.first else { return nil }
        let (areNumbers, first) = (tables.areNumbers(name), tables.firstValues(name))
        let few = tables.labelValues(name)
        if try first.get()[0].distinct > 1, try areNumbers.get()[0] { return ColumnRoles.Role(name, .byValues) }
        let known = tables.types(of: name).count == 1 ? try few.get().count : nil
        let count = try known ?? tables.distinctCount(name, in: 0)
        let isPredictable = try count > 1 && (count * 2 <= tables.rowCounts[0] || areNumbers.get()[0])
        return isPredictable ? ColumnRoles.Role(name, .byValues) : nil
    }

    private static func missing(_ tables: PartitionedTables) -> [String] {
        let shared = Set(tables.sharedColumns)
        return tables.splits[0].columnNames.filter { !shared.contains($0) }
    }
}
