internal import QuorumCore
internal import ServiceRecords

extension ProjectReading {
    /// Returns when a judge was last changed, or nil if Quorum knows of no change. A change can be made to fit the labels
    /// that exist by then.
    func lastChange(of model: String, in project: ProjectID) throws(StoreError) -> Timestamp? {
        try [instructionsChange(of: model, in: project), verdictsChange(of: model, in: project)].compactMap { $0 }.max()
    }

    /// When the project first used a judge's instructions, unless they are the project's first. The judge's name does not
    /// matter, because instructions that were tuned for one model can be given to another.
    private func instructionsChange(of model: String, in project: ProjectID) throws(StoreError) -> Timestamp? {
        let versions = try judgeVersions(of: project)
        guard let own = versions.first(where: { $0.model == model }),
            let origin = versions.last(where: { $0.instructions.asksSame(as: own.instructions) })
        else { return nil }
        return origin == versions.last && origin.number == 1 ? nil : origin.createdAt
    }

    /// When a verdict on a task of the sample was last replaced by a different one, as by a second import.
    private func verdictsChange(of model: String, in project: ProjectID) throws(StoreError) -> Timestamp? {
        try fetchOne(
            """
            SELECT MAX(p.created_at) FROM task t CROSS JOIN prediction p
            WHERE t.project = $1 AND \(RandomSample.hasTask) AND p.task = t.id AND p.model = $2 AND EXISTS (
                SELECT 1 FROM prediction q CROSS JOIN chunk c CROSS JOIN source s
                WHERE q.task = t.id AND q.model = p.model AND q.id < p.id AND q.answer_key <> p.answer_key
                    AND c.id = t.chunk AND s.id = c.source AND q.id > s.last_outdated_prediction \(Dialect.perRow))
            """, project, model)
    }
}
