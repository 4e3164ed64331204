package import TableIO

/// The task, annotator and label columns of a table with one row per vote.
package struct VoteColumns: Equatable, Sendable {
    package let task: String
    package let worker: String
    package let label: String

    /// The column names that the user specified.
    package struct Names: Equatable, Sendable {
        package var task: String?
        /// In wide format, a comma-separated list with one column per annotator.
        package var worker: String?
        package var label: String?

        package init(task: String? = nil, worker: String? = nil, label: String? = nil) {
            self.task = task
            self.worker = worker
            self.label = label
        }
    }

    package init(task: String, worker: String, label: String) {
        self.task = task
        self.worker = worker
        self.label = label
    }

    /// Returns nil if the columns cannot be found.
    ///
    /// - Parameter areVotes: whether the table is known to contain votes. The label column can then have any name.
    package init?(_ table: Table, _ specified: Names = Names(), areVotes: Bool = false) {
        guard let task = specified.task ?? Self.task(in: table),
            let worker = specified.worker
                ?? Self.find(RoleNames.annotators + (areVotes ? Self.otherWorkerNames : []), in: table),
            let label = specified.label ?? Self.label(in: table)
                ?? (areVotes ? AnswerColumn.find(in: table, task, worker) : nil),
            Set([task, worker, label]).count == 3
        else { return nil }
        // Users rate items by their own taste, so such a log is data for a recommender.
        let isLogOfRatings = [worker, label].map(ColumnName.snakeCased) == ["user_id", "rating"]
        guard !isLogOfRatings || areVotes || specified.worker != nil else { return nil }
        self.init(task: task, worker: worker, label: label)
    }

    /// Finds the task and label columns in a table of gold answers.
    package static func gold(_ table: Table) -> (task: String, label: String)? {
        guard let task = task(in: table), let label = find(labelNames + ["gold", "gold_label"], in: table) else {
            return nil
        }
        return (task, label)
    }

    /// The columns of a table that has one for each annotator, such as `rater_1` and `rater_2`.
    package static func perWorker(in table: Table, _ specified: String? = nil, areVotes: Bool = false) -> [Column]? {
        VoteTableBuilder.workers(in: table, specified, areVotes: areVotes)
    }

    // MARK: - By name

    private static let taskNames = [
        "task", "task_id", "assignment_task_id", "item", "item_id", "unit", "unit_id", "hit_id", "question_id",
        "example_id", "document_id", "task_hash", "id",
    ]
    /// Only used if the table is known to contain votes. Elsewhere they could be the authors of reviews, for example.
    private static let otherWorkerNames = ["judge", "reviewer", "user", "username", "person"]
    private static let labelNames = [
        "label", "answer", "annotation", "rating", "vote", "response", "judgment", "judgement",
    ]
    /// The prefixes that crowdsourcing platforms add to output and input fields.
    private static let (answerPrefixes, questionPrefixes) = (["answer_", "output_"], ["input_"])

    package static func task(in table: Table) -> String? {
        find(taskNames, in: table) ?? uniqueColumn(questionPrefixes, in: table)
    }

    private static func label(in table: Table) -> String? {
        find(labelNames, in: table) ?? uniqueColumn(answerPrefixes, in: table) ?? questionWithGold(in: table)
    }

    /// Appen stores the gold answers for `topic` in `topic_gold`.
    private static func questionWithGold(in table: Table) -> String? {
        let questions = table.columns.map(\.name).filter { $0.hasSuffix("_gold") }.map { String($0.dropLast(5)) }
            .filter { table[$0] != nil }
        return questions.count == 1 ? questions[0] : nil
    }

    private static func find(_ wanted: [String], in table: Table) -> String? {
        wanted.lazy.compactMap { word in table.columns.first { ColumnName.snakeCased($0.name) == word }?.name }.first
    }

    /// The column with one of the prefixes, if there is exactly one.
    private static func uniqueColumn(_ prefixes: [String], in table: Table) -> String? {
        let found = table.columns.map(\.name).filter { name in
            prefixes.contains { ColumnName.snakeCased(name).hasPrefix($0) }
        }
        return found.count == 1 ? found[0] : nil
    }
}
