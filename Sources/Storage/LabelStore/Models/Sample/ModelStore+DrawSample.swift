package import QuorumCore
package import ServiceRecords

/// What a manager asks of the sample. Whatever is nil stays as it is, or is as proposed.
package struct SampleRequest: Sendable {
    let share: Double?
    let unit: RandomSample.Unit?
    let comesFirst: Bool?

    package init(share: Double? = nil, unit: RandomSample.Unit? = nil, comesFirst: Bool? = nil) {
        self.share = share
        self.unit = unit
        self.comesFirst = comesFirst
    }
}

/// The sample that suits a project.
package struct SampleProposal: Sendable {
    private static let size = 500.0
    private static let usualShare = 0.1
    private static let maxShare = 0.25
    /// With fewer groups, too few of them would be drawn.
    private static let minGroups = 200.0

    package let share: Double
    package let unit: RandomSample.Unit
    package let tasks: Int

    /// Aims at 500 tasks, and at more if they come in groups, which tell less.
    fileprivate init(tasks: Int, groups: Double, unit: RandomSample.Unit?) {
        self.unit = unit ?? (groups >= min(Self.minGroups, Double(tasks)) ? .group : .task)
        let forUnits = min(Self.usualShare, Self.size / (self.unit == .group ? groups : Double(tasks)))
        share = tasks == 0 ? Self.usualShare : min(Self.maxShare, max(Self.size / Double(tasks), forUnits))
        self.tasks = Int((share * Double(tasks)).rounded())
    }
}

extension ModelStore {
    /// The number of tasks from which the size of groups is estimated.
    private static let maxGroupedTasks = 20_000

    package func proposedSample(
        for project: ProjectID, unit: RandomSample.Unit? = nil
    ) async throws(StoreError) -> SampleProposal {
        try await read { (db) throws(StoreError) in
            let sizes: [Int] = try db.fetchAll(
                """
                SELECT COUNT(*) FROM (SELECT chunk FROM task WHERE project = $1 ORDER BY chunk LIMIT \(Self.maxGroupedTasks)) t
                JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source GROUP BY \(SettledTasks.group)
                """, project)
            let tasks = try db.sampleCoverage(in: project).tasks
            // Kish's effective number, by which a few large groups among many small ones count as few.
            let groups = Double(tasks * sizes.reduce(0, +)) / Double(max(sizes.reduce(0) { $0 + $1 * $1 }, 1))
            return SampleProposal(tasks: tasks, groups: groups, unit: unit)
        }
    }

    /// Returns whether the project has a sample to which a larger share would add tasks.
    package func sampleCanGrow(in project: ProjectID) async throws(StoreError) -> Bool {
        try await read { (db) throws(StoreError) in
            guard try db.randomSample(of: project) != nil else { return false }
            return try db.allowedSampleChange(in: project) != .nothing
        }
    }

    /// Draws a project's sample or changes it, and returns when all tasks are placed. A larger share keeps the tasks of
    /// a smaller one.
    ///
    /// - Throws: `.conflict` if it cannot change any more.
    package func drawSample(
        _ request: SampleRequest, in project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        let proposal = try await proposedSample(for: project, unit: request.unit)
        let allowed = try await read { (db) throws(StoreError) in try db.allowedSampleChange(in: project) }
        try await write { (db) throws(StoreError) in
            try db.lockProject(project)
            let old = try db.randomSample(of: project)
            let share = request.share ?? old?.share ?? proposal.share
            let unit = request.unit ?? old?.unit ?? proposal.unit
            let isRedrawn = share != old?.share || unit != old?.unit
            let grows = unit == old?.unit && share > old?.share ?? 0
            guard !isRedrawn || allowed == .any || allowed == .growth && grows else {
                throw StoreError(
                    .conflict,
                    "Tasks have been prefilled or accepted since the sample was drawn, so it cannot change; remove it "
                        + "and draw a new one.")
            }
            try db.run(
                """
                INSERT INTO random_sample (project, share, unit, comes_first) VALUES ($1, $2, $3, $4)
                ON CONFLICT (project) DO UPDATE
                SET share = excluded.share, unit = excluded.unit, comes_first = excluded.comes_first,
                    deleted_drawn_units = CASE WHEN random_sample.unit = excluded.unit
                        THEN random_sample.deleted_drawn_units ELSE 0 END
                """, project, share, unit.rawValue, request.comesFirst ?? old?.comesFirst ?? false)
            guard isRedrawn else { return }
            try db.beginDrawing(old == nil ? .first : .changed, share: share, in: project)
            db.audit("sample.drawn", "project \(project)", detail: "\(share) by \(unit.rawValue)", by: manager, at: at)
        }
        try await OperationStore(database: database).finish(in: project, at: at)
    }

    /// Returns the sample's tasks to the others. The next sample is drawn independently.
    ///
    /// - Throws: `.notFound` if there is none, or `.conflict` while the built-in model needs it.
    package func removeSample(of project: ProjectID, by manager: UserID, at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            try db.lockProject(project)
            guard try db.randomSample(of: project) != nil else {
                throw StoreError(.notFound, "The project has no sample.")
            }
            guard try !db.exists("SELECT 1 FROM classifier WHERE project = $1 AND is_active = 1", project) else {
                throw StoreError(.conflict, "The built-in model is measured on the sample; stop the model first.")
            }
            try db.run("UPDATE random_sample SET share = 0, draw = draw + 1 WHERE project = $1", project)
            try db.beginDrawing(.changed, share: 0, in: project)
            db.audit("sample.removed", "project \(project)", by: manager, at: at)
        }
        try await OperationStore(database: database).finish(in: project, at: at)
    }
}

private enum SampleChange { case any, growth, nothing }

extension ModelStore.Transaction {
    /// Returns how the sample may still change.
    ///
    /// Tasks that are prefilled or accepted were spared while they were in the sample. Excluding them now would leave the
    /// sample with a kind of task that the rest lacks. It may grow past a few prefilled tasks, such as the one that is
    /// served after its last, as long as it stays representative.
    fileprivate func allowedSampleChange(in project: ProjectID) throws(StoreError) -> SampleChange {
        guard try randomSample(of: project) != nil else { return .any }
        let isTouched = "t.project = $1 AND t.sample = 0 AND t.gold = 0 AND \(RandomSample.isTouched)"
        let (tasks, excluded) = try sampleCoverage(in: project)
        let maxTouched = max(0, Int(RandomSample.tolerance * Double(tasks)) - excluded)
        let touched: [TaskID] = try fetchAll(
            "SELECT t.id FROM task t WHERE \(isTouched) LIMIT $2", project, maxTouched + 1)
        guard !touched.isEmpty else { return .any }
        guard touched.count <= maxTouched else { return .nothing }
        let accepted = try query(touched) {
            "SELECT 1 FROM acceptance_task WHERE task IN \($0) AND outcome = 'accepted'"
        }
        return accepted.isEmpty ? .growth : .nothing
    }

    fileprivate func beginDrawing(_ drawing: SampleDrawing, share: Double, in project: ProjectID) throws(StoreError) {
        try run("UPDATE random_sample SET revision = revision + 1 WHERE project = $1", project)
        try run("UPDATE project SET holdout = $2, holdout_is_implied = 0 WHERE id = $1", project, share)
        try run("UPDATE classifier SET is_requested = 1 WHERE project = $1", project)
        try enqueue(.sampling, drawing.rawValue, in: project)
    }
}
