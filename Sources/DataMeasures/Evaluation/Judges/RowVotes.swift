internal import Consensus
internal import DatasetReader
internal import TableIO

/// Several people's answers to the tasks of a split, which has a column for each person or a row for each answer.
struct RowVotes {
    struct Task {
        /// The task's first row.
        var row: Int
        /// People's answers, in the order of the file.
        var answers: [String]
    }

    /// Every task of the split, also those without an answer.
    private(set) var tasks: [Task] = []
    /// Where the answers were found, and which were left out.
    let notes: [String]
    /// The columns of a split that has a row for each answer.
    private let columns: (task: String, worker: String?, label: Column)?

    /// Fails unless some task has two answers.
    ///
    /// - Parameter predictionColumns: The columns that hold a model's answers, even if they are named like a person's.
    init?(_ split: Dataset.Split, roles: ColumnRoles, predictionColumns: [String]) {
        if let people = VoteColumns.perWorker(in: split.table)?.filter({ !predictionColumns.contains($0.name) }) {
            tasks = (0..<split.rowCount).map { row in
                Task(row: row, answers: people.compactMap { $0.text(row) }.filter { !$0.isEmpty })
            }
            columns = nil
            notes = ["People's answers are in \(Wording.list(people.map(\.name)))"]
        } else {
            guard let votes = DetectedVotes(split.table, VoteColumns.Names(label: roles.label?.column)),
                let ids = votes.sourceColumns.task.flatMap({ split.table[$0] }),
                let label = votes.sourceColumns.label.flatMap({ split.table[$0] }),
                let voteIDs = votes.table[votes.columns.task], let answers = votes.table[votes.columns.label]
            else { return nil }
            var indices: [String: Int] = [:]
            for row in 0..<split.rowCount {
                let id = ids.text(row).flatMap { $0.isEmpty ? nil : $0 }
                guard id.flatMap({ indices[$0] }) == nil else { continue }
                if let id { indices[id] = tasks.count }
                tasks.append(Task(row: row, answers: []))
            }
            for vote in 0..<votes.table.rowCount {
                guard let answer = answers.text(vote), !answer.isEmpty else { continue }
                guard let task = voteIDs.text(vote).flatMap({ indices[$0] }) else { return nil }
                tasks[task].answers.append(answer)
            }
            columns = (ids.name, votes.sourceColumns.worker, label)
            notes = ["Rows with the same '\(ids.name)' are people's answers to one task"] + votes.notes
        }
        guard tasks.contains(where: { $0.answers.count > 1 }) else { return nil }
    }

    /// Returns whether the rows cannot be scored as they are, so that only `settle` gives something to score.
    ///
    /// A text can be the true answer of a row, and can match one prediction with all answers to a task.
    func needsLabels(
        _ data: Dataset, split: Int, for predictions: [ModelPredictions], options: EvaluationOptions
    ) -> Bool {
        let roles = data.roles
        let hasContent = roles.text != nil || roles.answer != nil || roles.audio != nil
        guard let columns else { return !hasContent || [.class, .rating].contains(options.kind) }
        return !hasContent && [nil, columns.task].contains(roles.id?.column)
            && [nil, .class, .rating].contains(options.kind) && data.votes?.areTranscripts != true
            && predictions.allSatisfy { $0.table.rowCount != data.splits[split].rowCount }
    }

    /// Returns the data with one labeled row for each task, and makes `tasks` refer to those rows.
    ///
    /// A label is the most frequent answer, or the median rating. A tie leaves no label. A split that has a column for each
    /// person and a label column keeps its labels.
    ///
    /// - Parameter options: Their `kind` is set if the labels are new.
    mutating func settle(_ data: Dataset, split index: Int, options: inout EvaluationOptions) -> Dataset {
        var (roles, splits) = (data.roles, data.splits)
        guard columns != nil || roles.label == nil && roles.target.isEmpty else { return data }
        let kind = options.kind ?? (columns.map { TrueAnswers.holdsRatings($0.label) } == true ? .rating : .class)
        let labels = tasks.map { [exactLabels = options.exactLabels] task in
            kind == .rating ? Self.median(task.answers) : Self.plurality(task.answers, exactLabels: exactLabels)
        }
        let column = Column(name: columns?.label.name ?? "label", storage: .utf8(UTF8Column(labels.map { $0 ?? "" })))
        let split = splits[index].taking(tasks.map(\.row), name: splits[index].name)
        splits[index] = split.table[column.name] == nil ? split.deriving([column]) : split.rewriting(column)
        for task in tasks.indices { tasks[task].row = task }
        options.kind = kind
        roles.label = ColumnRoles.Role(column.name)
        if let columns {
            roles.id = ColumnRoles.Role(columns.task)
            roles.groups.removeAll { $0.column == columns.worker }
        }
        return Dataset(splits: splits, roles: roles, reference: data.reference, bookkeeping: data.bookkeeping)
    }

    /// Measures how often a person and a model agree with the other people, on the tasks that the model has answered.
    ///
    /// - Parameter groups: The group of each row, or nil if rows are independent.
    func agreement(with predictions: [String?], of truth: TrueAnswers, groups: [String?]?) -> AlikeAgreement? {
        let voted = tasks.filter { $0.answers.count > 1 }
        let list = AnswerList(
            labels: voted.lazy.flatMap(\.answers), predictions: voted.compactMap { predictions[$0.row] }, of: truth)
        let units = groups.map(JudgedRows.units)
        func key(_ cell: String?) -> String? { list.index(of: cell).map { list.keys[$0] } }
        return AlikeAgreement(
            voted.compactMap { task in
                key(predictions[task.row]).map {
                    AlikeAgreement.Task(people: task.answers.compactMap(key), judge: $0, unit: units?[task.row])
                }
            })
    }

    private static func plurality(_ answers: [String], exactLabels: Bool) -> String? {
        let groups = Dictionary(grouping: answers) { exactLabels ? $0 : LabelSpellings.key($0) }.values
        let sorted = groups.sorted { $0.count > $1.count }
        return sorted.count > 1 && sorted[0].count == sorted[1].count ? nil : sorted.first?[0]
    }

    /// Of two middle ratings, returns the earlier one. Always taking the lower one would bias the mean.
    private static func median(_ answers: [String]) -> String? {
        let ratings = answers.map(TrueAnswers.rating(in:))
        // Scoring refuses an answer that is no rating, and names its row.
        if let invalid = ratings.firstIndex(of: nil) { return answers[invalid] }
        let sorted = ratings.compactMap(\.self).sorted()
        return zip(answers, ratings).first { $1 == sorted[(sorted.count - 1) / 2] || $1 == sorted[sorted.count / 2] }?.0
    }
}
