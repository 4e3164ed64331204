package import MapReduce
internal import TableIO

/// A dataset whose rows may be spread over the tasks of a job.
///
/// Every part has all splits, with the columns and types of the outline, and holds some of their rows in order.
package struct PartitionedDataset {
    package let outline: DatasetOutline
    package let parts: Partitioned<Dataset>

    /// A dataset in memory, as the only part of a local job.
    package init(_ whole: Dataset) {
        outline = DatasetOutline(whole)
        parts = Job().parts { _ in whole }
    }

    /// Reads a dataset in a distributed job.
    ///
    /// - Parameter input: The file with this task's part, if the layout does not list it.
    package init(
        _ layout: PartLayout, input: String?, roles: ColumnRoles, options: ReadingOptions, threads: Int, job: Job
    ) throws {
        try layout.requireApplicableSplitColumn(roles)
        var tables = try PartitionedTables(layout, input: input, options: options, threads: threads, job: job)
        let decided = try job.remember("reading.decisions") {
            Decisions(
                try DatasetAssembly(
                    tables, roles: roles, options: options, mayDivide: layout.mayDivide, threads: threads))
        }
        for edit in decided.edits { tables.apply(edit, threads: threads) }
        var shape = Dataset(
            splits: tables.splits, votes: decided.votes?.votes(Table(columns: [])), roles: decided.roles,
            reference: tables.hasReference ? tables.shapes.last : nil, leftOut: layout.account.leftOutPaths,
            notes: layout.notes + decided.notes)
        shape.account = layout.account.completed(by: decided.account, splits: tables.splits.map(\.name))
        var outline = DatasetOutline(shape, rowCounts: tables.rowCounts, facts: decided.facts)
        outline.mayHaveRewrittenCells = decided.edits.contains(where: \.mayRewriteCells)
        self.outline = outline
        parts = tables.parts.map { [outline] in Dataset(tables: $0, of: outline) }
    }

    /// The outcome of the assembly. Later rounds apply it without looking at the summaries behind it.
    private struct Decisions: Codable {
        let edits: [TableEdit]
        let roles: ColumnRoles
        let votes: VoteSource?
        let notes: [String]
        let account: ReadingAccount
        let facts: WholeColumnFacts?

        init(_ assembly: DatasetAssembly) {
            edits = assembly.tables.edits
            roles = assembly.roles
            notes = assembly.notes
            facts = assembly.facts
            account = assembly.account
            votes = assembly.votes.map { VoteSource(task: $0.task, worker: $0.worker, label: $0.label) }
        }
    }
}
