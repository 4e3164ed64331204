internal import QuorumCore
public import TableIO

extension Dataset {
    /// Creates a dataset from tables in memory, with the same validation and role detection as for files.
    ///
    ///     let dataset = try Dataset(tables: [("train", train), ("test", test)], roles: ColumnRoles(label: "y"))
    ///
    /// - Parameters:
    ///   - tables: The rows of each split. A single table is divided by its split column, if it has one.
    ///   - roles: The columns whose roles are known. The rest are detected.
    public init(
        tables: [(split: String, table: Table)], roles: ColumnRoles = ColumnRoles(),
        options: ReadingOptions = ReadingOptions(), threads: Int = 1
    ) throws(DatasetError) {
        guard !tables.isEmpty else { throw DatasetError("empty", "tables", "the list is empty; pass at least one") }
        var names: Set<String> = []
        for (name, table) in tables {
            guard names.insert(name).inserted else {
                throw DatasetError("usage", name, "two splits have this name; rename one")
            }
            guard table.rowCount > 0 else { throw DatasetError("empty", name, "the split has no rows; leave it out") }
        }
        try self.init(
            assembling: tables.map { Split(name: $0.split, table: $0.table) }, reference: nil, roles: roles,
            options: options, mayDivide: true, threads: threads)
    }
}
