extension Dataset {
    /// Reads all parts of a job in one process. Rows are ordered and named as in the job's tasks.
    ///
    /// - Parameter inputs: The file of each part. No split may have more than one.
    package init(
        _ layout: PartLayout, inputs: [String], roles: ColumnRoles, options: ReadingOptions, threads: Int
    ) throws(DatasetError) {
        precondition(layout.isOnePartPerTable && inputs.count == layout.partCount)
        try layout.requireApplicableSplitColumn(roles)
        var tables: [Split] = []
        for (number, input) in inputs.enumerated() {
            let part = try PartFile(
                number, of: layout, input: input, options: options, hashesFile: true, threads: threads)
            let tally = Census(part, number: number, of: layout).tables[number]!
            tables.append(
                try JoinedTable(tally, split: layout.tables[number], of: layout).split(of: part, number: number))
        }
        let reference = layout.reference == nil ? nil : tables.removeLast()
        try self.init(
            assembling: tables, reference: reference, roles: roles, options: options, mayDivide: layout.mayDivide,
            account: layout.account, notes: layout.notes, threads: threads)
    }
}
