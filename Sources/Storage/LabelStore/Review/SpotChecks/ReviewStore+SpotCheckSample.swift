package import QuorumCore
package import ServiceRecords

/// The range of task IDs that one transaction draws from.
private let windowSize: Int64 = 20_000

/// Decides which of a project's tasks are spot-checked.
///
/// Each task has a fixed draw: a hash of its ID under the project's secret seed. The sample is the tasks whose draw is
/// below a threshold, so a larger share only adds tasks. Any prefix of the sample in draw order is a random sample too.
private struct SpotCheckSample: RowRecord {
    let share: Double
    let seed: Int64
    let drawnThrough: Int64

    /// Columns of `spot_check_sample`.
    static let columns: ColumnList = "share, seed, drawn_through"

    init(row: inout Row) throws(StoreError) {
        share = try row.next()
        seed = try row.next()
        drawnThrough = try row.next()
    }

    /// Draws have 53 bits, which a `Double` holds exactly.
    var threshold: Int64 { Int64(share * 0x1p53) }

    func draw(of task: TaskID) -> Int64 {
        Int64(SplitMix64.mix(UInt64(bitPattern: seed) ^ SplitMix64.mix(UInt64(task.value))) >> 11)
    }
}

extension ReviewStore {
    /// Sets the fraction of a project's tasks to spot-check. Checks that are done remain if the share is lowered.
    ///
    /// - Complexity: O(*n*) for *n* tasks.
    package func setSpotCheckShare(
        _ share: Double, in project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            let sample: SpotCheckSample = try db.fetchOne(
                """
                INSERT INTO spot_check_sample (project, share, seed, drawn_through) VALUES ($1, $2, $3, 0)
                ON CONFLICT (project) DO UPDATE SET share = excluded.share, drawn_through = CASE
                    WHEN excluded.share > spot_check_sample.share THEN 0 ELSE spot_check_sample.drawn_through END
                RETURNING \(SpotCheckSample.columns)
                """, project, share, Int64.random(in: 0 ... .max))
            try db.run(
                "DELETE FROM spot_check WHERE project = $1 AND checked_at IS NULL AND draw >= $2", project,
                sample.threshold)
            db.audit("spot_checks.changed", "project \(project)", detail: "share \(share)", by: manager, at: at)
        }
        try await extendSpotCheckSample(of: project)
    }

    /// Draws from the tasks that were added since the last call.
    func extendSpotCheckSample(of project: ProjectID) async throws(StoreError) {
        while try await read({ (db) throws(StoreError) in try db.hasUndrawnTasks(in: project) }) {
            try await write { (db) throws(StoreError) in try db.drawNextWindow(in: project) }
        }
    }
}

extension ReviewStore.Transaction {
    fileprivate func hasUndrawnTasks(in project: ProjectID) throws(StoreError) -> Bool {
        guard let sample = try sample(of: project, ""), sample.share > 0 else { return false }
        return try firstTask(in: project, after: sample.drawnThrough) != nil
    }

    fileprivate func drawNextWindow(in project: ProjectID) throws(StoreError) {
        // Tasks are created under a shared lock on the project. Waiting for it ensures that no task with a lower ID
        // commits after the window has passed it.
        try lockProject(project)
        guard let sample = try sample(of: project, dialect.forUpdate),
            let start = try firstTask(in: project, after: sample.drawnThrough)
        else { return }
        let end = start + windowSize
        let tasks: [TaskID] = try fetchAll(
            """
            SELECT id FROM task WHERE project = $1 AND state IN ('open', 'contested', 'settled')
                AND discarded IN (0, 1) AND id >= $2 AND id < $3
            """, project, start, end)
        let sampled = try Set(
            all("SELECT task FROM spot_check WHERE task >= $1 AND task < $2", start, end).decodeAll(TaskID.self))
        let rows = tasks.filter { sample.draw(of: $0) < sample.threshold && !sampled.contains($0) }
            .map { [$0.sql, project.sql, sample.draw(of: $0).sql] }
        try insert(rows, into: "spot_check", ["task", "project", "draw"])
        try run(
            "UPDATE spot_check_sample SET drawn_through = $2 WHERE project = $1", project, tasks.max()?.value ?? start)
    }

    private func sample(of project: ProjectID, _ lock: String) throws(StoreError) -> SpotCheckSample? {
        try fetchFirst("SELECT \(SpotCheckSample.columns) FROM spot_check_sample WHERE project = $1 \(lock)", project)
    }

    /// The lowest ID above `id` among the project's tasks. One query per state makes each a single index seek.
    private func firstTask(in project: ProjectID, after id: Int64) throws(StoreError) -> Int64? {
        var ids: [Int64?] = []
        for (state, isDiscarded) in [
            (TaskState.open, false), (.settled, false), (.contested, false), (.contested, true),
        ] {
            let row = try one(
                "SELECT MIN(id) FROM task WHERE project = $1 AND state = $2 AND discarded = $3 AND id > $4", project,
                state.rawValue, isDiscarded, id)
            ids.append(try row.decode(Int64?.self))
        }
        return ids.compactMap(\.self).min()
    }
}
