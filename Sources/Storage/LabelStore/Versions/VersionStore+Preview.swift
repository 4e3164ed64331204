package import QuorumCore
package import ServiceRecords

/// What freezing would give now.
package struct VersionPreview: Sendable {
    /// An example whose split would differ from the one that it has in an earlier version.
    package struct Move: Sendable {
        package let task: TaskID
        package let from: Split
        package let to: Split
    }

    /// How the examples would differ from those of an earlier version.
    package struct Comparison: Sendable {
        package let added: Int
        package let removed: Int
        /// Those that leave test come first, and then those that leave validation.
        package let moves: [Move]
        /// The added tasks that are near duplicates, and connect a moved example with others.
        package let copies: [TaskID]
    }

    /// Where a label comes from.
    package enum Origin: Sendable {
        case people, accepted, verdict
    }

    /// What decides whether an export keeps a row, and where it puts the row.
    struct RowKind: Sendable, Hashable {
        let split: Split
        let origin: Origin
        /// The answers that a condition can test.
        let choices: String
    }

    /// The name of the version with this content, or else the next free one.
    package let name: String
    package let isFrozen: Bool
    package let sizes: [Split: Int]
    /// The tasks that are left out because they are private.
    package let withheld: Int
    /// The tasks that are left out because they have a model's label and belong to validation or test.
    package let omittedModelLabels: Int
    /// The unanswered tasks that are left out because the judge has no usable verdict.
    package let unjudged: Int
    /// The tasks of the project's random sample that wait for a label. They never take a verdict.
    package let waitingInSample: Int
    /// The examples of the random sample that are in validation and test.
    package let heldOutSample: Int
    package let comparison: Comparison?
    let form: Form
    let judge: VersionJudge?
    let rows: [RowKind: Int]
}

extension VersionStore {
    /// Plans a version as `freeze` does, and stores nothing.
    ///
    /// - Parameter earlier: The version to compare with.
    package func preview(
        project: ProjectID, ratios: SplitRatios, seed: UInt64, includingGold: Bool, keepingSplits: Bool,
        matching filter: VersionFilter?, judge: String? = nil, tying search: TextTies.Search?,
        since earlier: VersionID?, by user: UserID,
        at: Timestamp
    ) async throws(StoreError) -> VersionPreview {
        let request = FreezeRequest(
            project: project, ratios: ratios, seed: seed, includesGold: includingGold, keepsSplits: keepingSplits,
            filter: filter, admin: user, at: at, judge: judge, tieSearch: search)
        try await OperationStore(database: database).finish(in: project, at: at)
        // One at a time, because each holds all texts in memory and a connection for as long as the search takes.
        return try await database.freezeLock.withLock("preview") { () async throws(StoreError) in
            try await self.read { (db) throws(StoreError) in try db.preview(request, since: earlier) }
        }
    }

    /// The IDs of the project's versions that have been exported, also if the files were deleted since.
    package func exportedVersions(in project: ProjectID) async throws(StoreError) -> Set<VersionID> {
        let ids: [VersionID] = try await readAll(
            """
            SELECT v.id FROM version v
            WHERE v.project = $1 AND EXISTS (SELECT 1 FROM version_export x WHERE x.version = v.id)
            """, project)
        return Set(ids)
    }
}

extension VersionStore.Transaction {
    fileprivate func preview(_ request: FreezeRequest, since earlier: VersionID?) throws(StoreError) -> VersionPreview {
        let draft = try SplitPreview(of: request, in: self)
        let plan = try draft.finalPlan(from: self)
        var tasks = draft.tasks
        let omitted = tasks.omitModelLabels(evaluatedIn: plan.splits)
        var former: [TaskID: Split] = [:]
        if let earlier {
            former = try all(
                "SELECT e.task, \(VersionExample.splitLookup) FROM version_example e WHERE e.version = $1", earlier
            ).decodeDictionary()
        }
        var sizes: [Split: Int] = [:]
        var keptCount = 0
        var moves: [VersionPreview.Move] = []
        var movedGroups: Set<String> = []
        var rows: [VersionPreview.RowKind: Int] = [:]
        var choicesByKey: [EmptyLists?: [String: String]] = [:]
        let emptyLists = try emptyLists(of: tasks.ids, in: draft.form)
        try tasks.forEachExample(from: self) { example, key, origin in
            let split = plan.splits.split(of: example)
            let lists = emptyLists[example.task]
            let choices = choicesByKey[lists]?[key] ?? draft.form.choices(in: key, emptyLists: lists)
            if choicesByKey[lists, default: [:]].count < SettledTasks.pageSize {
                choicesByKey[lists, default: [:]][key] = choices
            }
            rows[VersionPreview.RowKind(split: split, origin: origin, choices: choices), default: 0] += 1
            sizes[split, default: 0] += 1
            guard let before = former[example.task] else { return }
            keptCount += 1
            guard before != split else { return }
            moves.append(VersionPreview.Move(task: example.task, from: before, to: split))
            movedGroups.insert(example.group)
        }
        let comparison = earlier.map { _ in
            let connected = plan.nearDuplicates(connectedWith: movedGroups, through: draft.ties)
            return VersionPreview.Comparison(
                added: tasks.count - keptCount, removed: former.count - keptCount,
                moves: moves.sorted { ($1.from, $0.task) < ($0.from, $1.task) },
                copies: connected.filter { former[$0] == nil }.sorted())
        }
        let nextName = try nextVersionName(in: request.project)
        var existing: DatasetVersion?
        // The digest reads every label and answer, so it is computed only if a version could have it.
        if try exists(
            "SELECT 1 FROM version WHERE project = $1 AND unfinished = 0 AND examples = $2", request.project,
            tasks.count)
        {
            let content = try FrozenContent(of: request, draft, splitBy: plan, in: self)
            existing = try version(of: request.project, digest: content.summary.digest)
        }
        let waitingInSample: Int = try fetchOne(
            """
            SELECT COUNT(*) FROM task t
            WHERE t.project = $1 AND \(RandomSample.hasTask) AND t.discarded = 0 AND t.state IN ('open', 'contested')
            """, request.project)
        return VersionPreview(
            name: existing?.name ?? nextName, isFrozen: existing != nil, sizes: sizes, withheld: tasks.withheld,
            omittedModelLabels: omitted, unjudged: tasks.unjudged, waitingInSample: waitingInSample,
            heldOutSample: tasks.evaluation.heldOutSample(in: plan.splits), comparison: comparison, form: draft.form,
            judge: draft.judge, rows: rows)
    }
}

extension SplitPreview.FinalPlan {
    /// The near duplicates that join different groups, and lead to one of `groups` directly or through others.
    fileprivate func nearDuplicates(connectedWith groups: Set<String>, through ties: [[String]]) -> Set<TaskID> {
        let joining = nearDuplicates.filter { set in set.contains { $0.group != set[0].group } }
        let leaders = GroupSplit.leaders(of: ties + joining.map { $0.map(\.group) })
        let wanted = Set(groups.compactMap { leaders[$0] })
        return Set(joining.joined().filter { leaders[$0.group].map(wanted.contains) == true }.map(\.task))
    }
}
