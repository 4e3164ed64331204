internal import Consensus
internal import QuorumCore
package import ServiceRecords

/// The tasks that go into a version, ordered by source and then by position in the source.
///
/// With a judge, the tasks that nobody has answered count as settled by its verdict.
struct SettledTasks {
    private struct Position: RowRecord {
        let task: TaskID
        let source: Int64
        let ordinal: Int
        /// The prediction that stands in for the task's label.
        var verdict: PredictionID?

        /// Columns of `task t` and `chunk c`.
        static let columns: ColumnList = "t.id, c.source, \(Chunk.position)"

        init(row: inout Row) throws(StoreError) {
            task = try row.next()
            source = try row.next()
            ordinal = try row.next()
        }
    }

    /// The number of tasks read at a time.
    static let pageSize = 1024

    private let project: Project
    private let judge: String?
    private var positions: [Position] = []
    /// The number of examples in each group.
    private(set) var groups: [String: Int] = [:]
    /// Names that equal a key of `groups` in another Unicode normalisation form. The database tells them apart.
    private var otherSpellings: Set<[UInt8]> = []
    /// The splits that each group's examples were imported with.
    private(set) var importedSplits: [String: Set<Split>] = [:]
    private(set) var evaluation: EvaluationGroups

    /// The number of tasks that were left out because they are private.
    private(set) var withheld = 0
    /// The number of unanswered tasks that were left out because the judge has no verdict with current labels.
    private(set) var unjudged = 0

    var count: Int { positions.count }
    var ids: [TaskID] { positions.map(\.task) }

    /// SQL for an example's split group: the item's group, the source's group, or the source itself.
    static let group = "COALESCE(c.group_name, s.group_name, s.sha256)"

    /// Lists the settled tasks whose content still exists and whose source has any required consent and licence.
    ///
    /// - Complexity: O(*n* log *n*) for *n* tasks, using 40 bytes each.
    init(
        of project: Project, matching filter: TaskFilter?, includingGold: Bool, judge: String?,
        in db: VersionStore.Transaction
    ) throws(StoreError) {
        self.project = project
        self.judge = judge
        evaluation = try EvaluationGroups(of: project, in: db)
        var filter = filter ?? TaskFilter()
        filter.state = .settled
        var settled = try TaskQuery(filter, in: project, db: db)
        settled.usesGoldLabels = includingGold
        let partial: Set<TaskID> = try includingGold ? Self.partialGold(in: project, db) : []
        try add(settled, includingGold: includingGold, except: partial, from: db)
        if let judge {
            try db.requirePredictions(by: judge, in: project.id)
            filter.state = .open
            var unanswered = try TaskQuery(filter, in: project, db: db)
            unanswered.require(JudgeEvidence.mayTakeVerdict)
            try add(unanswered, judgedBy: judge, from: db)
        }
        positions.sort { ($0.source, $0.ordinal) < ($1.source, $1.ordinal) }
    }

    /// Adds the tasks of a query, with their own labels or with a judge's verdicts.
    private mutating func add(
        _ tasks: TaskQuery, includingGold: Bool = false, except omitted: Set<TaskID> = [],
        judgedBy judge: String? = nil,
        from db: VersionStore.Transaction
    ) throws(StoreError) {
        var tasks = tasks
        let question = project.question
        let requirements = try db.storageRules(of: project.id).requirements
        let labels = try db.projectLabels(of: project.id)
        // Booleans are 0 or 1, so this admits gold tasks only with `includingGold`.
        let isAdmitted = "t.gold <= \(tasks.bind(includingGold))"
        let model = judge.map { tasks.bind($0) }
        let verdictID = model.map { JudgeEvidence.latest("id", by: $0) }
        let verdictKey = labels.retired.isEmpty ? nil : model.map { JudgeEvidence.latest("answer_key", by: $0) }
        var last = TaskID(0)
        while true {
            var query = tasks
            query.require("t.id > \(query.bind(last))", joining: .chunk, .source)
            let rows = try db.queryOnce(
                """
                SELECT \(Position.columns), \(Self.group), \(ImportedSplit.columns),
                    CASE WHEN \(isAdmitted) AND \(VersionExample.hasContent) \(requirements) THEN 1 ELSE 0 END,
                    CASE WHEN \(Privacy.isWithheld) THEN 1 ELSE 0 END, \(verdictID ?? "NULL"), \(verdictKey ?? "NULL"),
                    \(evaluation.columns)
                \(query.clauses) ORDER BY t.id LIMIT \(Self.pageSize)
                """, query.arguments)
            guard !rows.isEmpty else { break }
            for var row in rows {
                var position: Position = try row.next()
                let group: String = try row.next()
                let imported: ImportedSplit = try row.next()
                let isIncluded: Bool = try row.next()
                let isWithheld: Bool = try row.next()
                position.verdict = try row.next()
                let hasRetiredLabel = try row.next(String?.self).map { !labels.areCurrent(in: $0, of: question) }
                last = position.task
                guard isIncluded, !omitted.contains(position.task) else { continue }
                if isWithheld {
                    withheld += 1
                } else if judge != nil, position.verdict == nil || hasRetiredLabel == true {
                    unjudged += 1
                } else {
                    let example = UnsplitExample(task: position.task, group: group, imported: imported.split)
                    add(example, at: position)
                    let isDrawn: Bool = try row.next()
                    let isAccepted: Bool = try row.next()
                    evaluation.add(example, isDrawn: isDrawn, isPredicted: isAccepted || judge != nil)
                }
            }
        }
    }

    private mutating func add(_ example: UnsplitExample, at position: Position) {
        let group = example.group
        positions.append(position)
        if let known = groups.index(forKey: group), !groups.keys[known].utf8.elementsEqual(group.utf8) {
            otherSpellings.insert(Array(group.utf8))
        }
        groups[group, default: 0] += 1
        if let split = example.imported { importedSplits[group, default: []].insert(split) }
    }

    /// About this share of the tasks, from the end. It consists of whole files if some are near that size.
    func tail(share: Double) -> Set<TaskID> {
        let wanted = max(1, Int((share * Double(count)).rounded()))
        let sizesOfWholeFiles = positions.indices.dropFirst()
            .filter { positions[$0].source != positions[$0 - 1].source }.map { count - $0 }
        let size = sizesOfWholeFiles.filter { wanted <= 2 * $0 && $0 <= 2 * wanted }
            .min { abs($0 - wanted) < abs($1 - wanted) }
        return Set(positions.suffix(size ?? wanted).map(\.task))
    }

    /// The names of the groups, in each spelling that the database has.
    var storedGroupNames: [String] {
        (Array(groups.keys) + otherSpellings.map { String(decoding: $0, as: UTF8.self) }.filter { groups[$0] != nil })
            .sorted()
    }

    /// Leaves out the rows that would bring a model's label into validation or test. In train, they would leak their
    /// group.
    ///
    /// - Returns: Their number.
    mutating func omitModelLabels(evaluatedIn plan: SplitPlan) -> Int {
        let omitted = evaluation.predicted.filter { plan.split(of: $0) != .train }
        let ids = Set(omitted.map(\.task))
        positions.removeAll { ids.contains($0.task) }
        for example in omitted {
            groups[example.group, default: 0] -= 1
            if groups[example.group] == 0 { groups[example.group] = nil }
        }
        return omitted.count
    }

    /// The gold tasks whose correct answer leaves out a question of the form, and so is no label.
    fileprivate static func partialGold(in project: Project, _ db: VersionStore.Transaction) throws(StoreError) -> Set<
        TaskID
    > {

        let withRetired = project.withLabels(try db.projectLabels(of: project.id).all)
        var partial: Set<TaskID> = []
        for row in try db.all(
            "SELECT t.id, d.label FROM task t JOIN consensus d ON d.task = t.id WHERE t.project = $1 AND t.gold = 1",
            project.id)
        {
            let (task, answer) = try row.decode(TaskID.self, String.self)
            if try !db.isWholeLabel(answer, of: task, in: withRetired) { partial.insert(task) }
        }
        return partial
    }

    /// Calls `body` with each page of tasks and the ordinal of the page's first task.
    func read(
        from db: VersionStore.Transaction, _ body: (_ page: [SettledTask], _ first: Int) throws(StoreError) -> Void
    ) throws(StoreError) {
        for (index, batch) in positions.batches(of: Self.pageSize).enumerated() {
            try body(page(batch, from: db), index * Self.pageSize)
        }
    }

    /// Calls `body` with what decides the split of each task, and with the key and the origin of its label.
    func forEachExample(
        from db: VersionStore.Transaction, _ body: (UnsplitExample, _ key: String, VersionPreview.Origin) -> Void
    ) throws(StoreError) {
        let columns = "t.id, \(Self.group), \(ImportedSplit.columns), d.answer_key, d.method"
        for batch in positions.batches(of: Self.pageSize) {
            let (labeled, judged) = try rows(of: batch, selecting: columns, from: db)
            for (index, var row) in (labeled + judged).enumerated() {
                let example = try UnsplitExample(
                    task: row.next(), group: row.next(), imported: ImportedSplit(row: &row).split)
                let (key, method) = try row.decode(String.self, String.self)
                body(
                    example, key,
                    index >= labeled.count ? .verdict : method == ConsensusLabel.predicted ? .accepted : .people)
            }
        }
    }

    /// Selects columns of `task t`, `chunk c`, `source s` and `consensus d`. A verdict takes the place of `d` as the row
    /// that accepting it would give.
    private func rows(of batch: [Position], selecting columns: String, from db: VersionStore.Transaction)
        throws(StoreError) -> (labeled: [Row], judged: [Row])
    {
        let labeled = try db.query(batch.filter { $0.verdict == nil }.map(\.task)) {
            """
            SELECT \(columns) FROM task t JOIN consensus d ON d.task = t.id JOIN chunk c ON c.id = t.chunk
            JOIN source s ON s.id = c.source WHERE t.id IN \($0)
            """
        }
        let judged = try db.query(batch.compactMap(\.verdict)) {
            """
            SELECT \(columns) FROM (
                SELECT p.task, p.label, p.answer_key, 0 AS support, 0 AS votes,
                    CAST('\(ConsensusLabel.predicted)' AS TEXT) AS method, p.created_at AS decided_at
                FROM prediction p WHERE p.id IN \($0)) d
            CROSS JOIN task t CROSS JOIN chunk c CROSS JOIN source s
            WHERE t.id = d.task AND c.id = t.chunk AND s.id = c.source
            """
        }
        return (labeled, judged)
    }

    private func page(_ batch: [Position], from db: VersionStore.Transaction) throws(StoreError)
        -> [SettledTask]
    {
        let ids = batch.map(\.task)
        var tasks: [TaskID: SettledTask] = [:]
        let (labeled, judged) = try rows(of: batch, selecting: "\(SettledTask.columns)", from: db)
        for row in labeled + judged {
            let task = try row.decode(SettledTask.self)
            tasks[task.label.task] = task
        }
        let answerRows = try db.query(ids) {
            """
            SELECT a.task, a.id, a.annotator, a.answer FROM annotation a
            WHERE a.task IN \($0) AND a.pause IS NULL ORDER BY a.id
            """
        }
        for row in answerRows {
            let (task, id, annotator, answer) = try row.decode(TaskID.self, Int64.self, UserID.self, String.self)
            tasks[task]?.answers.append(.init(id: id, author: annotator.description, text: answer))
        }
        try readDecisions(of: ids, from: db, into: &tasks)
        for position in batch {
            if let judge, let verdict = position.verdict { tasks[position.task]?.take(verdict, of: judge, in: project) }
        }
        return try ids.map { (id) throws(StoreError) in
            guard let task = tasks[id] else {
                throw StoreError(
                    .corrupt, "Task \(id) is settled and has no label; restore the database from a backup.")
            }
            return task
        }
    }

    /// Adds the adjudications and accepted predictions behind the tasks' labels. A corrected label rests on its latest
    /// correction alone.
    private func readDecisions(
        of ids: [TaskID], from db: VersionStore.Transaction, into tasks: inout [TaskID: SettledTask]
    ) throws(StoreError) {
        let adjudicated = ids.filter { tasks[$0]?.label.method == ConsensusLabel.adjudicated }
        let decisionRows = try db.query(adjudicated) {
            """
            SELECT o.answer_key, o.task, o.id, o.expert, o.label FROM adjudication o JOIN consensus d ON d.task = o.task
            WHERE o.task IN \($0) AND o.undone_at IS NULL AND o.action = 'decide'
                AND (o.answer_key = d.answer_key OR o.is_partial = 1)
                AND NOT EXISTS (SELECT 1 FROM adjudication l WHERE l.task = o.task AND l.id > o.id
                                AND l.is_correction = 1 AND l.undone_at IS NULL)
            ORDER BY o.id
            """
        }
        for var row in decisionRows {
            let key: String = try row.next()
            let (task, id, expert, label) = try row.decode(TaskID.self, Int64.self, UserID.self, String.self)
            // Annotators may have completed the decision with added questions.
            guard let whole = tasks[task]?.label.key, key == whole || FormAnswer(key).isPart(of: FormAnswer(whole))
            else { continue }
            tasks[task]?.decisions.append(.init(id: id, author: expert.description, text: label))
        }
        let predicted = ids.filter { tasks[$0]?.label.method == ConsensusLabel.predicted }
        let predictionRows = try db.query(predicted) {
            """
            SELECT p.task, p.id, p.model, p.label FROM acceptance_task x JOIN prediction p ON p.id = x.prediction
            WHERE x.task IN \($0) AND x.outcome = 'accepted' ORDER BY p.id
            """
        }
        for row in predictionRows {
            let (task, id, model, label) = try row.decode(TaskID.self, Int64.self, String.self, String.self)
            tasks[task]?.predictions.append(.init(id: id, author: model, text: label))
        }
    }
}

extension VersionStore {
    /// The number of tasks that a version leaves out now because of their flags.
    package func withheldCount(
        in id: ProjectID, matching filter: TaskFilter?, includingGold: Bool, judge: String? = nil
    )
        async throws(StoreError) -> Int
    {
        try await read { (db) throws(StoreError) in
            var filter = filter ?? TaskFilter()
            filter.isFlagged = filter.isFlagged ?? true
            return try SettledTasks(
                of: db.project(id), matching: filter, includingGold: includingGold, judge: judge, in: db
            ).withheld
        }
    }

    /// The number of gold tasks that no version can include, because they leave out a question.
    package func partialGoldCount(in project: ProjectID) async throws(StoreError) -> Int {
        try await read { (db) throws(StoreError) in try SettledTasks.partialGold(in: db.project(project), db).count }
    }
}

/// A task with its label and the evidence for that label.
struct SettledTask: Sendable {
    /// An answer, an expert's decision or a prediction.
    struct Evidence: Sendable {
        let id: Int64
        /// The ID of the annotator or expert, or the name of the model.
        let author: String
        let text: String
    }

    private(set) var label: StoredLabel
    let group: String
    let sourceSHA256: String
    /// The start of the chunk in its source, in samples or bytes.
    let start: Int64
    let end: Int64
    let importedSplit: Split?
    var answers: [Evidence] = []
    var decisions: [Evidence] = []
    var predictions: [Evidence] = []
    /// Whether the label is a judge's verdict, which the project itself does not have as a label.
    private(set) var isVerdict = false

    /// Marks the label as the verdict in a prediction, and removes what the judge wrote where people write comments.
    fileprivate mutating func take(_ prediction: PredictionID, of judge: String, in project: Project) {
        isVerdict = true
        predictions = [Evidence(id: prediction.value, author: judge, text: label.text)]
        label = StoredLabel(
            task: label.task, text: project.label(from: label.text), key: label.key, support: 0, votes: 0,
            method: label.method, decidedAt: label.decidedAt)
    }

    /// The questions on which a reader of its version can no longer vote blind.
    func revealedQuestions(of form: Form?) -> QuestionSet {
        guard let form, form.hasGrown else { return .originals }
        return QuestionSet(([label.text] + answers.map(\.text)).map(form.set(coveredBy:))).union(.originals)
    }

    /// Hashes everything except the decision time, so that identical content gives the same version.
    func add(to digest: inout NetstringDigest, split: Split) {
        digest.add(
            "example", split.rawValue, label.task.description, group, sourceSHA256, String(start), String(end),
            label.text, label.key, String(label.support), String(label.votes), label.method)
        if isVerdict { digest.add("verdict") }
        for (name, evidence) in [("vote", answers), ("adjudication", decisions), ("prediction", predictions)] {
            for item in evidence {
                digest.add(name, String(item.id), item.author, item.text)
            }
        }
    }
}

extension SettledTask: RowRecord {
    /// Columns of `consensus d`, `chunk c` and `source s`.
    static let columns: ColumnList = """
        \(StoredLabel.columns), \(SettledTasks.group), s.sha256, c.first_unit, c.end_unit, \(ImportedSplit.columns)
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            label: row.next(), group: row.next(), sourceSHA256: row.next(), start: row.next(), end: row.next(),
            importedSplit: ImportedSplit(row: &row).split)
    }
}

extension VersionStore.Transaction {
    /// - Throws: `.invalid` for the field `judge`, with the models that exist, unless the model has a prediction.
    fileprivate func requirePredictions(by model: String, in project: ProjectID) throws(StoreError) {
        let predictions = "FROM task t CROSS JOIN prediction p WHERE t.project = $1 AND p.task = t.id"
        if !model.containsNUL, try exists("SELECT 1 \(predictions) AND p.model = $2 LIMIT 1", project, model) {
            return
        }
        let models: [String] = try fetchAll("SELECT DISTINCT p.model \(predictions)", project)
        guard !models.isEmpty else {
            throw StoreError(
                .invalid, "The project has no verdicts; run a judge or import its predictions first.", field: "judge")
        }
        let names = models.sorted().joined(separator: ", ")
        throw StoreError(.invalid, "No model is named \"\(model)\"; choose one of \(names).", field: "judge")
    }
}

extension StorageRules {
    /// SQL conditions that exclude a `source s` uploaded before a consent or licence became required.
    fileprivate var requirements: String {
        (needsConsent ? "AND s.consent IS NOT NULL " : "") + (needsLicence ? "AND s.licence IS NOT NULL" : "")
    }
}
