internal import MapReduce
internal import TableIO

extension Dataset {
    /// Assembles a dataset from raw tables in memory.
    ///
    /// - Parameter mayDivide: whether a single table may hold votes or several splits.
    init(
        assembling splits: [Split], reference: Split?, roles: ColumnRoles, options: ReadingOptions, mayDivide: Bool,
        account: ReadingAccount = ReadingAccount(), notes: [String] = [], threads: Int
    ) throws(DatasetError) {
        for split in splits.dropFirst() {
            try Split.checkClasses((split.table, split.displayPath), like: (splits[0].table, splits[0].displayPath))
        }
        var tables = splits + [reference].compactMap { $0 }
        for index in splits.indices { tables[index].audioRoot = options.audioRoot }
        for index in tables.indices { tables[index].opensPictureFiles = options.opensPictureFiles }
        if let name = options.tables.vectorColumn {
            for index in tables.indices { try tables[index].separateVectors(name) }
        }
        do {
            let assembly = try DatasetAssembly(
                PartitionedTables(whole: tables, hasReference: reference != nil), roles: roles, options: options,
                mayDivide: mayDivide, threads: threads)
            tables = try assembly.tables.parts.whole!
            self.init(
                splits: reference == nil ? tables : tables.dropLast(), votes: assembly.votes, roles: assembly.roles,
                reference: reference == nil ? nil : tables.last, leftOut: account.leftOutPaths,
                notes: notes + assembly.notes)
            self.account = account.completed(by: assembly.account, splits: self.splits.map(\.name))
        } catch {
            // Nothing else can be thrown, because a local job has no summary to wait for.
            throw error as! DatasetError
        }
    }
}

extension Dataset.Split {
    /// What errors and notes call the split.
    var displayPath: String { path ?? name }
}
