internal import QuorumCore

extension ModelDisconnecting where Self: RuleApplying {
    /// Schedules the deletion of a training's files, and stops its model from writing suggestions.
    func removeModel(
        of training: Training, as removal: Training.Removal, by manager: UserID?, at: Timestamp
    ) throws(StoreError) {
        let job = training.job
        // A job that is not done may have stored its files already.
        try scheduleDeletion(of: .model("\(job.id)"))
        guard let name = training.model else { return }
        try run("UPDATE training SET removed = $2 WHERE job = $1", job.id, removal.rawValue)
        if try exists("SELECT 1 FROM model WHERE project = $1 AND name = $2 AND url = ''", job.project, name) {
            _ = try disconnectModel(of: job.project, at: at)
        }
        audit("training.deleted", "job \(job.id)", detail: removal.rawValue, by: manager, at: at)
    }
}

extension ErasureStore.Transaction {
    /// Removes the models that have learned from chunks which are about to be erased.
    ///
    /// - Parameter condition: SQL for `chunk c`, which gets `argument` as `$1`.
    func removeModels(trainedOn condition: String, _ argument: any SQLConvertible, at: Timestamp) throws(StoreError) {
        try removeModels(
            where: """
                j.version IN (
                    SELECT e.version FROM chunk c JOIN task t ON t.chunk = c.id JOIN version_example e ON e.task = t.id
                    WHERE \(condition) AND \(VersionExample.splitLookup) = 'train')
                """, argument, at: at)
    }

    /// - Parameter condition: SQL for `job j`, which gets `argument` as `$1`.
    func removeModels(where condition: String, _ argument: any SQLConvertible, at: Timestamp) throws(StoreError) {
        // The lock keeps a running job from finishing before the erasure fails it.
        let jobs: [JobID] = try fetchAll(
            """
            SELECT j.id FROM job j WHERE j.id IN (SELECT job FROM training WHERE removed IS NULL) AND \(condition)
            ORDER BY j.id \(dialect.forUpdate)
            """, argument)
        for job in jobs {
            try removeModel(of: fetchOne("\(Training.select) WHERE j.id = $1", job), as: .erased, by: nil, at: at)
        }
    }
}
