package import QuorumCore
package import ServiceRecords

/// How the snapshot of a training is split.
///
/// If the project has a version with a test split, the snapshot is split as the project's next version would be, and
/// holds out everything that the current versions hold out. Otherwise it holds out about a fifth of the tasks.
package struct TrainingSplits: Sendable {
    /// The share of the tasks that is tested on if the project has no test split.
    package static let defaultTestShare = 0.2
    private static let defaultSeed: UInt64 = 8020

    /// SQL condition: `version v` has an example in its test split.
    private static let hasTestSplit = """
        EXISTS (SELECT 1 FROM version_example e WHERE e.version = v.id AND \(VersionExample.splitLookup) = 'test')
        """

    private(set) var ratios: SplitRatios
    private(set) var seed = Self.defaultSeed
    private(set) var keepsImportedSplits = false
    /// Whether the settings above are those of a version of the project.
    private(set) var followsProject = false
    /// The groups and the tasks that the project's current versions have in validation or test.
    private var heldOutGroups: [String: Split] = [:]
    private var heldOutTasks: [TaskID: Split] = [:]

    fileprivate init(of project: ProjectID, in db: VersionStore.Transaction) throws(StoreError) {
        do {
            ratios = try SplitRatios(train: 1 - Self.defaultTestShare, validation: 0, test: Self.defaultTestShare)
        } catch {
            preconditionFailure("The default shares add up to 1.")
        }
        let current = ListedVersions.current(where: Self.hasTestSplit)
        // The settings come from the version of all tasks, or else from the latest filtered one. A benchmark has no
        // training split, so it only holds its tasks out.
        if let row = try db.first(
            """
            SELECT \(SplitRatios.columns), v.seed, v.keeps_splits FROM version v WHERE v.id IN (\(current)) AND v.train > 0
            ORDER BY CASE WHEN v.task_filter IS NULL THEN 0 ELSE 1 END, v.id DESC LIMIT 1
            """, project)
        {
            let (ratios, seed, keepsSplits) = try row.decode(SplitRatios.self, String.self, Bool.self)
            self.ratios = ratios
            self.seed = UInt64(seed) ?? 0
            keepsImportedSplits = keepsSplits
            followsProject = true
        }
        let groups = try db.all(
            "SELECT group_name, split FROM version_group WHERE version IN (\(current)) AND split <> 'train'", project)
        heldOutGroups = Dictionary(try groups.decodeAll(String.self, Split.self), uniquingKeysWith: max)
        let tasks = try db.all(
            """
            SELECT e.task, \(VersionExample.splitLookup) FROM version_example e
            WHERE e.version IN (\(current)) AND \(VersionExample.splitLookup) <> 'train'
            """, project)
        heldOutTasks = Dictionary(try tasks.decodeAll(TaskID.self, Split.self), uniquingKeysWith: max)
    }

    /// Returns the splits of the snapshot.
    ///
    /// - Parameter proposal: The splits that a version with the same settings would have.
    func plan(for tasks: SettledTasks, from proposal: SplitPlan) -> SplitPlan {
        let hasOwnTestTask = tasks.ids.contains { heldOutTasks[$0] == .test }
        let hasTestGroups = ratios.test > 0 && proposal.isNear(ratios, sizes: tasks.groups)
        var plan = proposal
        if !hasOwnTestTask, !hasTestGroups {
            plan = SplitPlan(groups: tasks.groups.keys, testing: tasks.tail(share: Self.defaultTestShare))
        }
        plan.holdOut(groups: heldOutGroups, tasks: heldOutTasks)
        return plan
    }
}

extension VersionStore {
    /// Freezes the project's present labels for a training. The result is not listed; see `ListedVersions`.
    ///
    /// - Throws: `.conflict` if no task is settled.
    package func freezeSnapshot(of project: ProjectID, by manager: UserID, at: Timestamp) async throws(StoreError)
        -> DatasetVersion
    {
        let splits = try await read { (db) throws(StoreError) in try TrainingSplits(of: project, in: db) }
        return try await freeze(
            FreezeRequest(
                project: project, ratios: splits.ratios, seed: splits.seed, includesGold: false,
                keepsSplits: splits.keepsImportedSplits, filter: nil, admin: manager, at: at, training: splits)
        ).version
    }
}
