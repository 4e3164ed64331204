package import QuorumCore
package import ServiceRecords

/// Training jobs and their models.
package struct TrainingStore: Store {
    struct Transaction: JobEnding, ModelDisconnecting, ProjectReading, RevocationRecording {
        let open: OpenTransaction
    }

    let database: StoreDatabase

    /// The speech that a version would have if it were frozen now.
    package func labeledSpeech(in project: ProjectID) async throws(StoreError) -> Training.Speech {
        try await read { (db) throws(StoreError) in
            try db.fetchOne(
                """
                SELECT \(Training.Speech.columns) FROM task t JOIN chunk c ON c.id = t.chunk
                JOIN source s ON s.id = c.source
                WHERE t.project = $1 AND t.state = 'settled' AND t.discarded = 0 AND t.gold = 0
                AND \(VersionExample.hasContent) AND NOT \(Privacy.isWithheld) AND \(Training.Speech.fitsWhisper)
                """, project)
        }
    }

    package func speech(in split: Split, of version: VersionID) async throws(StoreError) -> Training.Speech {
        try await read { (db) throws(StoreError) in
            try db.fetchOne(
                """
                SELECT \(Training.Speech.columns) FROM version_example e JOIN task t ON t.id = e.task
                JOIN chunk c ON c.id = t.chunk
                WHERE e.version = $1 AND \(VersionExample.splitLookup) = $2 AND \(Training.Speech.fitsWhisper)
                """, version, split.rawValue)
        }
    }

    /// - Throws: `.conflict` if the project has an unfinished training.
    package func requireIdle(_ project: ProjectID) async throws(StoreError) {
        try await read { (db) throws(StoreError) in try db.requireIdle(project) }
    }

    /// - Parameter export: The options of the export to train on, as JSON.
    /// - Throws: `.conflict` if the project has an unfinished training.
    package func enqueue(
        _ settings: Training.Settings, on version: DatasetVersion, export: String, train: Training.Speech,
        test: Training.Speech, validationClips: Int, estimatedSeconds: Int, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> Training {
        try await write { (db) throws(StoreError) in
            try db.lockProject(version.project)
            try db.requireIdle(version.project)
            let job = try db.insertJob(
                .train, project: version.project, version: version.id, options: export, by: manager, at: at)
            try db.run(
                """
                INSERT INTO training (job, base_model, epochs, max_steps, learning_rate, train_clips, train_seconds,
                                      test_clips, test_seconds, validation_clips, estimated_seconds)
                VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)
                """, job, settings.baseModel, settings.epochs, settings.maxSteps, settings.learningRate, train.clips,
                train.seconds, test.clips, test.seconds, validationClips, estimatedSeconds)
            return try db.training(job, in: version.project)
        }
    }

    /// Newest first.
    package func all(in project: ProjectID) async throws(StoreError) -> [Training] {
        try await readAll("\(Training.select) WHERE j.project = $1 ORDER BY j.id DESC", project)
    }

    /// The unfinished trainings of all projects, in the order in which they run.
    package func queue() async throws(StoreError) -> [Training] {
        try await readAll(
            """
            \(Training.select) WHERE j.state IN ('queued', 'running') AND \(JobQueue.isActive("j"))
            ORDER BY j.state <> 'running', j.id
            """)
    }

    package func training(_ id: JobID, in project: ProjectID) async throws(StoreError) -> Training {
        try await read { (db) throws(StoreError) in try db.training(id, in: project) }
    }

    /// Records the stored model, and marks its job as done.
    ///
    /// - Returns: Whether the claim was valid. If not, nothing changes.
    package func complete(
        _ claim: JobClaim, files: [ModelFile], megabytes: Int, result: String, withoutQuotes: String, at: Timestamp
    ) async throws(StoreError) -> Bool {
        try await write { (db) throws(StoreError) in
            guard try db.lockJob(claim) else { return false }
            try db.run(
                "UPDATE training SET megabytes = $2, result = $3, result_without_quotes = $4 WHERE job = $1",
                claim.job.id, megabytes, result, withoutQuotes)
            try db.record(files, of: claim.job.id)
            try db.endJob(claim.job.id, as: .done, because: nil, at: at)
            return true
        }
    }

    /// Its files are only scheduled for deletion.
    package func deleteModel(
        of id: JobID, in project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            let training = try db.training(id, in: project)
            guard training.model != nil else { throw StoreError(.notFound, "This training has no model.") }
            try db.recordRevocations(db.removeModel(of: training, as: .deleted, by: manager, at: at), at: at)
        }
    }
}

extension TrainingStore.Transaction {
    fileprivate func training(_ id: JobID, in project: ProjectID) throws(StoreError) -> Training {
        try fetchOne(
            "\(Training.select) WHERE j.id = $1 AND j.project = $2", id, project,
            or: StoreError(.notFound, "There is no job \(id)."))
    }

    fileprivate func requireIdle(_ project: ProjectID) throws(StoreError) {
        let unfinished = "SELECT 1 FROM job WHERE project = $1 AND kind = 'train' AND state IN ('queued', 'running')"
        guard try exists(unfinished, project) else { return }
        throw StoreError(.conflict, "This project is already training a model; wait for it, or cancel it.")
    }
}
