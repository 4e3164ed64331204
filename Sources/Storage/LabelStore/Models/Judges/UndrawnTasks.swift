internal import QuorumCore
internal import ServiceRecords

/// Counts the tasks outside a project's sample by their verdicts and labels, without loading single tasks.
struct UndrawnTasks {
    /// Tasks that are alike in all of these properties.
    struct Group: Hashable {
        let kind: JudgeEvidence.Tally.Kind
        /// The key of the label, whoever gave it.
        let label: String?
        let source: JudgeEvidence.LabelSource?
        /// The first of `times` at which people had begun the task. nil for a task without a label.
        let begunBy: Timestamp?
        let slice: String?
        /// nil unless `namesTasks` is set.
        let task: TaskID?
    }

    /// For each group, the number of tasks by the key of their verdict.
    typealias Counts = [Group: [String?: Int]]

    let project: Project
    /// The times at which judges were changed.
    let times: [Timestamp]
    /// The only questions to keep in keys, or nil for all. Written answers would make a group of each task.
    let questions: [String]?
    /// The imported column by which to divide the tasks.
    let column: String?
    /// Whether each task is a group of its own.
    let namesTasks: Bool

    /// - Complexity: Reads the tasks once, and for several models also their predictions once.
    func counts(by models: [String], in db: any Connection) throws(StoreError) -> [String: Counts] {
        guard let first = models.first else { return [:] }
        let ofTasks = try rows(
            model: "CAST($2 AS TEXT)", verdict: JudgeEvidence.latest("answer_key", by: "$2"), from: "task t",
            where: Self.isUndrawn, models: [first], in: db)
        var counts = [first: ofTasks[first] ?? [:]]
        let others = Array(models.dropFirst())
        guard !others.isEmpty else { return counts }

        let latestIDs = """
            SELECT MAX(p.id) AS id FROM task t CROSS JOIN prediction p
            WHERE \(Self.isUndrawn) AND p.task = t.id AND p.model IN (\(placeholders(others.count, from: 2)))
            GROUP BY t.id, p.model
            """
        let judged = try rows(
            model: "p.model", verdict: "p.answer_key",
            from: "(\(latestIDs)) l CROSS JOIN prediction p CROSS JOIN task t", where: "p.id = l.id AND t.id = p.task",
            models: others, in: db)
        let totals = (ofTasks[first] ?? [:]).mapValues { $0.values.reduce(0, +) }
        for model in others {
            var own = judged[model] ?? [:]
            for (group, total) in totals {
                let unjudged = total - (own[group]?.values.reduce(0, +) ?? 0)
                if unjudged > 0 { own[group, default: [:]][nil] = unjudged }
            }
            counts[model] = own
        }
        return counts
    }

    private static let isUndrawn = "t.project = $1 AND t.gold = 0 AND t.discarded = 0 AND NOT \(RandomSample.hasTask)"

    private static let kind = """
        CASE WHEN NOT (\(JudgeEvidence.mayTakeVerdict) AND \(RandomSample.isAvailable))
                THEN '\(JudgeEvidence.Tally.Kind.other)'
            WHEN \(RandomSample.excludesTask) THEN '\(JudgeEvidence.Tally.Kind.excluded)'
            ELSE '\(JudgeEvidence.Tally.Kind.unanswered)' END
        """

    /// SQL for the `LabelSource` of `consensus d`, which is the label of `task t`.
    static let source = """
        CASE WHEN d.task IS NULL THEN NULL
            WHEN d.method = '\(ConsensusLabel.predicted)' THEN '\(JudgeEvidence.LabelSource.model)'
            WHEN \(RandomSample.isTouched) THEN '\(JudgeEvidence.LabelSource.prefilled)'
            ELSE '\(JudgeEvidence.LabelSource.people)' END
        """

    private var begunBy: String {
        guard !times.isEmpty else { return "CAST(NULL AS BIGINT)" }
        let cases = times.sorted().map { "WHEN MIN(w.begun) <= \($0.milliseconds) THEN \($0.milliseconds)" }
        return """
            CASE WHEN d.task IS NOT NULL THEN (SELECT CASE \(cases.joined(separator: " ")) END FROM (
                SELECT a.submitted_at AS begun FROM annotation a WHERE a.task = t.id
                UNION ALL SELECT o.created_at FROM adjudication o WHERE o.task = t.id) w) END
            """
    }

    /// - Parameter models: The arguments from `$2` on.
    private func rows(
        model: String, verdict: String, from tables: String, where condition: String, models: [String],
        in db: any Connection
    ) throws(StoreError) -> [String: Counts] {
        var arguments: [any SQLConvertible] = [project.id] + models.map { $0 as any SQLConvertible }
        func bind(_ text: String) -> String {
            arguments.append(text)
            return "$\(arguments.count)"
        }
        let slice = column.map { JudgeEvidence.slice(by: bind($0), in: db.dialect) } ?? "CAST(NULL AS TEXT)"
        let task = namesTasks ? "t.id" : "CAST(NULL AS BIGINT)"
        var sql = """
            SELECT \(model) AS model, \(verdict) AS verdict, \(Self.kind) AS kind, d.answer_key AS label,
                \(Self.source) AS source, \(begunBy) AS begun, \(slice) AS slice, \(task) AS task, COUNT(*) AS tasks
            FROM \(tables) LEFT JOIN consensus d ON d.task = t.id WHERE \(condition) GROUP BY 1, 2, 3, 4, 5, 6, 7, 8
            """
        if let names = questions?.map(bind) {
            let keys = ["g.verdict", "g.label"].map { db.dialect.object($0, reducedTo: names) }
            sql = """
                SELECT g.model, \(keys[0]), g.kind, \(keys[1]), g.source, g.begun, g.slice, g.task,
                    CAST(SUM(g.tasks) AS BIGINT)
                FROM (\(sql)) g GROUP BY 1, 2, 3, 4, 5, 6, 7, 8
                """
        }
        var counts: [String: Counts] = [:]
        for var row in try db.queryOnce(sql, arguments) {
            let model: String = try row.next()
            let verdict: String? = try row.next()
            let group = try Group(
                kind: row.next(), label: row.next(), source: row.next(), begunBy: row.next(), slice: row.next(),
                task: row.next())
            counts[model, default: [:]][group, default: [:]][verdict, default: 0] += try row.next(Int.self)
        }
        return counts
    }
}

extension Dialect {
    /// The text of a JSON object with only some of its members, or null for null.
    fileprivate func object(_ text: String, reducedTo names: [String]) -> String {
        let isNamed = "j.key IN (\(names.joined(separator: ", ")))"
        let reduced =
            isSQLite
            ? "SELECT json_group_object(j.key, j.value) FROM json_each(\(text)) j WHERE \(isNamed)"
            : """
            SELECT COALESCE(CAST(json_object_agg(j.key, j.value) AS TEXT), '{}')
            FROM json_each(CAST(\(text) AS JSON)) j WHERE \(isNamed)
            """
        return "CASE WHEN \(text) IS NOT NULL THEN (\(reduced)) END"
    }
}
