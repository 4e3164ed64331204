package import QuorumCore
package import ServiceRecords

/// The kinds of job that wait for one another. A model can run for hours, so its jobs have queues of their own.
package enum JobQueue: CaseIterable, Sendable {
    /// First come, first served.
    case general
    /// Projects take turns, with one file at a time.
    case captions
    /// First come, first served. Projects take turns, because each has at most one unfinished training.
    case trainings

    package var kinds: [JobKind] {
        switch self {
        case .general: [.chunk, .measure, .export]
        case .captions: [.caption]
        case .trainings: [.train]
        }
    }

    /// SQL condition: the project of a job lets it run.
    static func isActive(_ job: String) -> String {
        """
        EXISTS (SELECT 1 FROM project p WHERE p.id = \(job).project AND p.deleted_at IS NULL
                AND (p.archived_at IS NULL OR \(job).kind <> 'chunk'))
        """
    }
}

/// What there is to say about a job besides its own row.
package struct JobStanding: Sendable, Hashable {
    /// 1 for the job that its queue starts next; nil unless the job waits there.
    package var place: Int?
    /// Whether the job is queued, and no live worker takes its kind.
    package var waitsForWorker = false
    package var isResultDeleted = false

    package init() {}
}

/// The unfinished jobs of one kind.
package struct JobBacklog: Sendable {
    package let queued: Int
    package let running: Int
    /// When the oldest queued job was created. Jobs that wait for their project to be restored or reopened do not count.
    package let waitingSince: Timestamp?
}

extension JobStore {
    /// Returns a standing for each job, in the same order.
    package func standings(of jobs: [Job], at: Timestamp) async throws(StoreError) -> [JobStanding] {
        try await read { (db) throws(StoreError) in
            let queued = jobs.filter { $0.state == .queued }
            var places: [JobID: Int] = [:]
            for queue in JobQueue.allCases {
                let ids = queued.filter { queue.kinds.contains($0.kind) }.map(\.id)
                guard let first = ids.min(), let last = ids.max() else { continue }
                places.merge(try db.places(in: queue, covering: first...last)) { $1 }
            }
            let unserved = try queued.isEmpty ? [] : db.workers(at: at).unservedKinds
            let deleted = Set(
                try db.query(jobs.filter { $0.kind == .export && $0.state == .done }.map(\.id)) {
                    "SELECT id FROM job WHERE id IN \($0) AND result_deleted_at IS NOT NULL"
                }.decodeAll(JobID.self))
            return jobs.map { job in
                var standing = JobStanding()
                standing.place = job.state == .queued ? places[job.id] : nil
                standing.waitsForWorker = job.state == .queued && unserved.contains(job.kind)
                standing.isResultDeleted = deleted.contains(job.id)
                return standing
            }
        }
    }

    /// The kinds without unfinished jobs are left out, and so are the jobs of deleted projects.
    package func backlogs() async throws(StoreError) -> [JobKind: JobBacklog] {
        try await read { (db) throws(StoreError) in
            var backlogs: [JobKind: JobBacklog] = [:]
            for row in try db.all(
                """
                SELECT kind, COUNT(*), COUNT(CASE WHEN state = 'running' THEN 1 END),
                       MIN(CASE WHEN state = 'queued' AND \(JobQueue.isActive("job")) THEN created_at END)
                FROM job WHERE state IN ('queued', 'running')
                AND project IN (SELECT id FROM project WHERE deleted_at IS NULL) GROUP BY kind
                """)
            {
                let (kind, count, running, since) = try row.decode(JobKind.self, Int.self, Int.self, Timestamp?.self)
                backlogs[kind] = JobBacklog(queued: count - running, running: running, waitingSince: since)
            }
            return backlogs
        }
    }
}

extension JobStore.Transaction {
    /// The projects with unfinished captions, beginning with the one that has waited longest since its last turn.
    func projectsInTurnForCaptions() throws(StoreError) -> [ProjectID] {
        try all(
            """
            SELECT MIN(j.created_at), COALESCE(
                       (SELECT MAX(l.started_at) FROM job l WHERE l.project = j.project AND l.kind = 'caption'), 0),
                   MIN(j.id), j.project
            FROM job j WHERE j.state IN ('queued', 'running') AND j.kind = 'caption' GROUP BY j.project
            """
        ).map { (row) throws(StoreError) in try row.decode(Int64.self, Int64.self, Int64.self, ProjectID.self) }
            .sorted { (max($0.0, $0.1), $0.1, $0.2) < (max($1.0, $1.1), $1.1, $1.2) }.map(\.3)
    }

    /// The places of at least the queued jobs in a range.
    fileprivate func places(in queue: JobQueue, covering range: ClosedRange<JobID>) throws(StoreError) -> [JobID: Int] {
        let waiting = """
            FROM job WHERE state IN ('queued', 'running') AND state <> 'running' AND kind IN (\(queue.kinds.sqlList))
            AND \(JobQueue.isActive("job"))
            """
        var ahead = 0
        var order: [JobID] = []
        if queue == .captions {
            let jobs: [ProjectID: [JobID]] = try all("SELECT project, id \(waiting) ORDER BY id").decodeGroups()
            let lines = try projectsInTurnForCaptions().compactMap { jobs[$0] }
            for round in 0..<(lines.map(\.count).max() ?? 0) {
                order += lines.compactMap { round < $0.count ? $0[round] : nil }
            }
        } else {
            ahead = try fetchOne("SELECT COUNT(*) \(waiting) AND id < $1", range.lowerBound)
            order = try fetchAll(
                "SELECT id \(waiting) AND id BETWEEN $1 AND $2 ORDER BY id", range.lowerBound, range.upperBound)
        }
        return Dictionary(uniqueKeysWithValues: zip(order, (ahead + 1)...))
    }
}

extension [JobKind] {
    var sqlList: String { map { "'\($0.rawValue)'" }.joined(separator: ", ") }
}
