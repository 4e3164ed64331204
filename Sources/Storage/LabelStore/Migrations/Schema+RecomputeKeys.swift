internal import Consensus
internal import QuorumCore
internal import ServiceRecords

extension Schema {
    /// Recomputes keys in transcription projects.
    ///
    /// - Parameter isAffected: Whether the key of a transcript may have changed.
    static func recomputeUnsettledKeys(_ db: any Connection, isAffected: (String) -> Bool) throws(StoreError) {
        var questions: [ProjectID: any Question] = [:]
        for row in try db.all("SELECT id, normalisation FROM project WHERE kind = 'transcription'") {
            let (id, rules) = try row.decode(ProjectID.self, Int.self)
            var matching = Matching()
            matching.normalisation = TextNormalisation(rawValue: rules)
            questions[id] = QuestionSettings(kind: .transcription, matching: matching).question
        }
        try recomputeUnsettledKeys(db, by: questions, isAffected: isAffected)
    }

    /// Recomputes the keys of gold answers, and of everything on tasks that are neither settled nor frozen.
    ///
    /// - Parameter questions: The projects to change, each with the question that gives its keys.
    static func recomputeUnsettledKeys(
        _ db: any Connection, by questions: [ProjectID: any Question], isAffected: (String) -> Bool
    ) throws(StoreError) {
        /// - Parameter condition: Selects the rows by their task, `t`.
        func recompute(_ table: String, id: String = "id", text: String, where condition: String) throws(StoreError) {
            var last: Int64 = 0
            while true {
                let rows = try db.all(
                    """
                    SELECT r.\(id), r.\(text), r.answer_key, t.project FROM \(table) r CROSS JOIN task t
                    WHERE r.\(id) > $1 AND t.id = r.task AND r.\(text) IS NOT NULL AND \(condition)
                    ORDER BY r.\(id) LIMIT 10000
                    """, last)
                guard !rows.isEmpty else { return }
                for row in rows {
                    let (number, answer, stored, project) = try row.decode(
                        Int64.self, String.self, String?.self, ProjectID.self)
                    last = number
                    guard let question = questions[project], isAffected(answer) else { continue }
                    let key = question.key(of: answer)
                    if key != stored { try db.run("UPDATE \(table) SET answer_key = $2 WHERE \(id) = $1", number, key) }
                }
            }
        }

        guard !questions.isEmpty else { return }
        let isUnsettled = """
            (t.gold = 1 OR NOT EXISTS (SELECT 1 FROM consensus d WHERE d.task = t.id))
            AND NOT EXISTS (SELECT 1 FROM version_example e WHERE e.task = t.id)
            """
        try recompute("annotation", text: "answer", where: isUnsettled)
        try recompute("adjudication", text: "label", where: isUnsettled)
        try recompute("prediction", text: "label", where: isUnsettled)
        try recompute("gold", text: "answer", where: "t.gold = 1")
        try recompute("consensus", id: "task", text: "label", where: "t.gold = 1")
    }
}
