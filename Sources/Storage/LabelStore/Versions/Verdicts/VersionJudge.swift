internal import Consensus
package import QuorumCore
package import ServiceRecords

/// The judge whose verdicts a version has, with what the sample said about it when the version was frozen.
///
/// The evidence has only the answers that a `KeepCondition` can test, so it holds no text of a task or of a person.
package struct VersionJudge: Sendable {
    /// The name of the judge's predictions.
    package let model: String
    package let evidence: JudgeEvidence

    /// The number of tasks that were drawn. Whatever is missing from the stored ones later has been erased.
    private var drawnCount: Int { evidence.drawn.count + evidence.erased }

    /// The tallies in an order that depends only on their values.
    private var tallies: [(key: JudgeEvidence.Tally, value: Int)] {
        evidence.others.sorted { $0.key.fields.lexicographicallyPrecedes($1.key.fields) }
    }

    /// Makes the evidence part of a version's identity, so that better evidence gives a new version.
    func add(to digest: inout NetstringDigest) {
        digest.add(
            "judge", model, evidence.problem?.rawValue ?? "", String(drawnCount), String(evidence.olderLabels),
            String(evidence.flatters), String(evidence.mayKnowLabels))
        for task in evidence.drawn {
            digest.add(
                "drawn", String(task.unit), field(task.verdict), field(task.label), field(task.isCorrect),
                String(task.isRevised))
        }
        for (tally, tasks) in tallies {
            for value in tally.fields + [String(tasks)] { digest.add(value) }
        }
    }

    func insert(into version: VersionID, in db: VersionStore.Transaction) throws(StoreError) {
        let row = [
            version.sql, model.sql, (evidence.problem?.rawValue).sql, drawnCount.sql, evidence.olderLabels.sql,
            evidence.flatters.sql, evidence.mayKnowLabels.sql,
        ]
        try db.insert(
            [row], into: "version_judge",
            ["version", "model", "problem", "drawn", "older_labels", "flatters", "may_know_labels"])
        try db.insert(
            evidence.drawn.enumerated().map { ordinal, task -> [SQLValue] in
                [
                    version.sql, ordinal.sql, task.task.sql, task.unit.sql, task.verdict.sql, task.label.sql,
                    task.isCorrect.sql, task.isRevised.sql,
                ]
            }, into: "version_judge_sample",
            ["version", "ordinal", "task", "unit", "verdict", "label", "is_correct", "is_revised"])
        try db.insert(
            tallies.enumerated().map { ordinal, entry -> [SQLValue] in
                let tally = entry.key
                return [
                    version.sql, ordinal.sql, tally.kind.rawValue.sql, tally.verdict.sql, tally.label.sql,
                    tally.isCorrect.sql, entry.value.sql,
                ]
            }, into: "version_judge_tally", ["version", "ordinal", "kind", "verdict", "label", "is_correct", "tasks"])
    }
}

extension VersionJudge {
    /// Reads the present evidence.
    init(_ model: String, of project: Project, in db: VersionStore.Transaction) throws(StoreError) {
        let form = project.form
        let whole = try db.judgeEvidence(of: model, namingTasks: !form.testedListQuestions.isEmpty, in: project)
        let emptyLists = try db.emptyLists(
            of: whole.drawn.compactMap(\.task) + whole.others.keys.compactMap(\.task), in: form)
        func choices(in key: String?, of task: TaskID?) -> String? {
            key.map { form.choices(in: $0, emptyLists: task.flatMap { emptyLists[$0] }) }
        }
        var evidence = whole
        // A task without a label counts against the judge already, and nothing must keep it from being cut again.
        evidence.drawn = whole.drawn.map {
            JudgeEvidence.Drawn(
                task: $0.label == nil ? nil : $0.task, unit: $0.unit, verdict: choices(in: $0.verdict, of: $0.task),
                label: choices(in: $0.label, of: $0.task), isCorrect: $0.isCorrect, isRevised: $0.isRevised)
        }
        evidence.others = [:]
        for (tally, tasks) in whole.others {
            let reduced = JudgeEvidence.Tally(
                kind: tally.kind, verdict: choices(in: tally.verdict, of: tally.task),
                label: choices(in: tally.label, of: tally.task), isCorrect: tally.isCorrect)
            evidence.others[reduced, default: 0] += tasks
        }
        self.init(model: model, evidence: evidence)
    }

    /// Reads the evidence that was frozen. Returns nil if the version has no judge.
    fileprivate init?(of version: VersionID, in db: VersionStore.Transaction) throws(StoreError) {
        guard
            var row = try db.first(
                """
                SELECT model, drawn, problem, older_labels, flatters, may_know_labels FROM version_judge
                WHERE version = $1
                """, version)
        else { return nil }
        let model: String = try row.next()
        let drawnCount: Int = try row.next()
        var evidence = try JudgeEvidence(
            problem: row.next(), olderLabels: row.next(), flatters: row.next(), mayKnowLabels: row.next())
        evidence.drawn = try db.all(
            """
            SELECT task, unit, verdict, label, is_correct, is_revised FROM version_judge_sample
            WHERE version = $1 ORDER BY ordinal
            """, version
        ).decodeAll { (row) throws(StoreError) in
            try JudgeEvidence.Drawn(
                task: row.next(), unit: row.next(), verdict: row.next(), label: row.next(), isCorrect: row.next(),
                isRevised: row.next())
        }
        evidence.erased = drawnCount - evidence.drawn.count
        for var row in try db.all(
            "SELECT kind, verdict, label, is_correct, tasks FROM version_judge_tally WHERE version = $1", version)
        {
            let tally = try JudgeEvidence.Tally(
                kind: row.next(), verdict: row.next(), label: row.next(), isCorrect: row.next())
            evidence.others[tally, default: 0] += try row.next(Int.self)
        }
        self.init(model: model, evidence: evidence)
    }
}

extension VersionStore {
    /// Returns nil if the version was frozen without a judge.
    package func judge(of version: VersionID) async throws(StoreError) -> VersionJudge? {
        try await read { (db) throws(StoreError) in try VersionJudge(of: version, in: db) }
    }

    /// Returns the key of each verdict in a range of a version's examples, by ordinal, with its task's empty lists marked.
    package func verdicts(of version: VersionID, ordinals: Range<Int>, form: Form) async throws(StoreError)
        -> [Int: String]
    {
        try await read { (db) throws(StoreError) in
            let rows = try db.all(
                """
                SELECT ordinal, task, answer_key FROM version_example
                WHERE version = $1 AND ordinal >= $2 AND ordinal < $3 AND is_verdict = 1
                """, version, ordinals.lowerBound, ordinals.upperBound
            ).map { (row) throws(StoreError) in try row.decode(Int.self, TaskID.self, String.self) }
            let emptyLists = try db.emptyLists(of: rows.map(\.1), in: form)
            return rows.reduce(into: [Int: String]()) { verdicts, row in
                let (ordinal, task, key) = row
                let lists = emptyLists[task] ?? EmptyLists()
                verdicts[ordinal] = form.answer(of: lists.marked(in: form.values(in: key), of: form))
            }
        }
    }
}

extension JudgeEvidence.Tally {
    fileprivate var fields: [String] { [kind.rawValue, field(verdict), field(label), field(isCorrect)] }
}

/// Spells a value so that it differs from a missing one, even if it is empty.
private func field(_ value: (some CustomStringConvertible)?) -> String { value.map { "=\($0)" } ?? "" }
