internal import QuorumCore
package import TableIO

/// Votes in long format, with one row per vote. The source can be:
///
/// - long format, under many column names;
/// - wide format, with a row per task and a column per annotator;
/// - the export of a `LabelingTool`.
///
/// Rejected, skipped and cancelled answers are dropped.
package struct DetectedVotes: Sendable {
    package let table: Table
    package let columns: VoteColumns
    /// Notes on dropped answers, as sentences without a final period.
    package let notes: [String]
    /// The source row of each vote, if rows of a long-format table were dropped; otherwise nil.
    package let sourceRows: [Int]?
    /// The source's columns that hold the tasks, workers and labels. A name is nil if no single column does.
    package private(set) var sourceColumns = VoteColumns.Names()
    /// What the user has to choose before there are votes.
    package private(set) var openChoice: String?

    /// - Parameters:
    ///   - specified: the column names that the user specified.
    ///   - areVotes: whether the table is known to contain votes.
    ///   - areRankings: whether the lists in a tool's export are orders.
    /// - Returns: nil if no votes are recognised.
    package init?(
        _ source: Table, _ specified: VoteColumns.Names = VoteColumns.Names(), areVotes: Bool = false,
        areRankings: Bool = false
    ) {
        if let tool = LabelingTool(detectedIn: source), areVotes || Self.namesAnnotators(tool, source),
            let votes = DetectedVotes(source, of: tool, specified, areRankings: areRankings)
        {
            self = votes
            return
        }
        if let builder = VoteTableBuilder(wideFormat: source, specified, areVotes: areVotes) {
            (table, columns, notes, sourceRows) = (builder.table(), VoteTableBuilder.columns, builder.notes, nil)
            sourceColumns = VoteColumns.Names(task: VoteTableBuilder.tasks(inWideFormat: source, specified)?.name)
            return
        }
        guard let columns = VoteColumns(source, specified, areVotes: areVotes) else { return nil }
        self.columns = columns
        (table, notes, sourceRows) = Self.droppingExcluded(source, task: columns.task)
        sourceColumns = VoteColumns.Names(
            task: columns.task, worker: columns.worker, label: source[columns.label]?.name)
    }

    private static func namesAnnotators(_ tool: LabelingTool, _ source: Table) -> Bool {
        tool.namesAnnotators
            || tool == .doccano && (source.has(DoccanoLayout.annotatorColumn) || EarlyDoccanoLayout.matches(source))
    }

    /// If the user has to choose a question, there are no votes and a note says so.
    ///
    /// - Returns: nil if the user named a column of labels that is none of the tool's questions.
    private init?(_ source: Table, of tool: LabelingTool, _ specified: VoteColumns.Names, areRankings: Bool) {
        var builder = VoteTableBuilder()
        do {
            var choices = ToolExport.Choices(id: specified.task, annotator: specified.worker, question: specified.label)
            choices.readsRankings = areRankings
            let export = try ToolExport(source, of: tool, choices)
            let question = try export.question(for: nil)
            builder = VoteTableBuilder(export, question: question)
            sourceColumns = export.voteColumns
            sourceColumns.label = question.flatMap { source[$0.name]?.name }
        } catch {
            if let label = specified.label, source.has(label) { return nil }
            builder.remark(error.message.text)
            openChoice = error.message.text
        }
        // With the source's names, other checks can tell that its rows are votes.
        let (task, worker) = (sourceColumns.task ?? "task", sourceColumns.worker ?? "worker")
        let isDistinct = Set([task, worker, "label", "seconds", "gold"]).count == 5
        columns = isDistinct ? VoteColumns(task: task, worker: worker, label: "label") : VoteTableBuilder.columns
        (table, notes, sourceRows) = (builder.table(columns), builder.notes, nil)
    }

    private static func droppingExcluded(_ table: Table, task: String) -> (Table, [String], sourceRows: [Int]?) {
        let exclusions = ExcludedAnswers(table)
        let tasks = table[task]
        var dropped = VoteTableBuilder()
        let rows = (0..<table.rowCount).filter { row in
            guard let reason = exclusions.reason(row) else {
                return tasks?.isNull(row) != true || !table.isEmpty(row: row)
            }
            dropped.leaveOut(reason.text)
            return false
        }
        guard rows.count < table.rowCount else { return (table, [], nil) }
        return (Table(columns: table.columns.map { $0.rows(rows) }), dropped.notes, rows)
    }
}
