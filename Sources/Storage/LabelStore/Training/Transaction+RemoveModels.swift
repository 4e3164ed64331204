internal import QuorumCore
internal import ServiceRecords

extension ModelDisconnecting where Self: RuleApplying {
    /// Schedules the deletion of a training's files, and stops its model from writing suggestions.
    ///
    /// - Returns: A revocation, if the training had a model.
    func removeModel(
        of training: Training, as removal: Training.Removal, by manager: UserID?, at: Timestamp
    ) throws(StoreError) -> [Revocation] {
        let job = training.job
        // A job that is not done may have stored its files already.
        try scheduleDeletion(of: .model("\(job.id)"))
        guard let name = training.model else { return [] }
        try run("UPDATE training SET removed = $2 WHERE job = $1", job.id, removal.rawValue)
        try run("DELETE FROM model_file WHERE job = $1", job.id)
        if try exists("SELECT 1 FROM model WHERE project = $1 AND name = $2 AND url = ''", job.project, name) {
            _ = try disconnectModel(of: job.project, at: at)
        }
        return noteDeletion(
            of: .models, storedBy: [job], as: removal == .erased ? .erased : .deleted, by: manager, at: at)
    }
}

extension ErasureStore.Transaction {
    func countModels(trainedOn subject: ErasureSubject, in project: ProjectID) throws(StoreError) -> Int {
        let models = "FROM training n JOIN job j ON j.id = n.job WHERE j.project = $1 AND \(Training.hasModel)"
        guard try exists("SELECT 1 \(models)", project) else { return 0 }
        return try fetchOne(
            "SELECT COUNT(*) \(models) AND \(Self.hasLearned(from: "s.project = $1 AND \(subject.chunkCondition)"))",
            project, subject.value)
    }

    /// Removes the models that have learned from chunks which are about to be erased, and adds them to the erasure's
    /// counts. Replaying the erasure removes them again, so they need no revocations of their own.
    ///
    /// - Parameter condition: SQL for `chunk c`, which gets `argument` as `$1`.
    func removeModels(trainedOn condition: String, _ argument: any SQLConvertible, under erasure: Int64, at: Timestamp)
        throws(StoreError)
    {
        let count = try removeModels(where: Self.hasLearned(from: condition), argument, at: at)
        if count > 0 { try run("UPDATE erasure SET models = models + $2 WHERE id = $1", erasure, count) }
    }

    /// - Parameter condition: SQL for `job j`, which gets `argument` as `$1`.
    /// - Returns: The number of removed models.
    @discardableResult
    func removeModels(where condition: String, _ argument: any SQLConvertible, at: Timestamp) throws(StoreError) -> Int
    {
        // The lock keeps a running job from finishing before the erasure fails it.
        let jobs: [JobID] = try fetchAll(
            """
            SELECT j.id FROM job j WHERE j.id IN (SELECT job FROM training WHERE removed IS NULL) AND \(condition)
            ORDER BY j.id \(dialect.forUpdate)
            """, argument)
        var count = 0
        for job in jobs { count += try removeModel(of: training(job), as: .erased, by: nil, at: at).count }
        return count
    }

    func training(_ job: JobID) throws(StoreError) -> Training {
        try fetchOne("\(Training.select) WHERE j.id = $1", job)
    }

    /// SQL condition: `job j` trains on a `chunk c` of `source s` that meets a condition.
    private static func hasLearned(from condition: String) -> String {
        """
        j.version IN (
            SELECT e.version FROM chunk c JOIN source s ON s.id = c.source JOIN task t ON t.chunk = c.id
            JOIN version_example e ON e.task = t.id WHERE \(condition) AND \(VersionExample.splitLookup) = 'train')
        """
    }
}
