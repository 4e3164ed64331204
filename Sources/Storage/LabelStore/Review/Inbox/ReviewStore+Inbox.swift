package import QuorumCore
package import ServiceRecords

extension ReviewStore {
    /// Returns a page of what waits for a reviewer.
    ///
    /// Each kind is listed oldest first. Of the spot checks only the next one is listed, because a reviewer who could
    /// choose among them would bias the error rate. Nothing is recorded as seen.
    package func inbox(
        of reviewer: UserID, in project: ProjectID, matching filter: InboxFilter, after last: InboxItem.Key?,
        limit: Int, at: Timestamp
    ) async throws(StoreError) -> InboxPage {
        try await extendSpotCheckSample(of: project)
        // Only the filter reads answers, and none is returned.
        return try await read(for: nil) { (db) throws(StoreError) in
            let inbox = Inbox(db: db, project: project, reviewer: reviewer, filter: filter, at: at)
            var items: [InboxItem] = []
            for kind in InboxItem.Kind.allCases.drop(while: { last != nil && $0 != last?.kind })
            where filter.kinds.contains(kind) && items.count < limit {
                items += try inbox.items(of: kind, after: kind == last?.kind ? last?.id : nil, limit - items.count)
            }
            return try InboxPage(items: items, contents: db.contents(of: items.map(\.task)), counts: inbox.counts())
        }
    }
}

private struct Inbox {
    private static let batchSize = 256
    /// SQL condition: `task_group g` has a task without a label.
    private static let hasUnlabeledTask = "EXISTS (SELECT 1 \(TaskGroup.unlabeledTasks(of: "g.id")))"
    /// SQL condition: `task_group g` waits for a label.
    private static let isWaitingGroup = "(g.state IN ('proposed', 'confirmed') AND \(hasUnlabeledTask))"

    let db: ReviewStore.Transaction
    let project: ProjectID
    let reviewer: UserID
    let filter: InboxFilter
    let at: Timestamp

    func items(of kind: InboxItem.Kind, after last: Int64?, _ limit: Int) throws(StoreError) -> [InboxItem] {
        switch kind {
        case .flag: try flags(after: last ?? 0, limit)
        case .contested: try contestedTasks(after: last ?? 0, limit)
        case .group: try groups(after: last ?? 0, limit)
        case .spotCheck: last == nil ? try nextSpotCheck() : []
        }
    }

    func counts() throws(StoreError) -> [InboxItem.Kind: Int] {
        let (flags, contested, groups) = try db.one(
            """
            SELECT (SELECT COUNT(*) FROM flag f WHERE f.project = $1 AND f.resolved_at IS NULL),
                (SELECT COUNT(*) FROM task t WHERE t.project = $1 AND \(ContestedTask.awaits("$2"))),
                (SELECT COUNT(*) FROM task_group g WHERE g.project = $1 AND \(Self.isWaitingGroup))
            """, project, reviewer
        ).decode(Int.self, Int.self, Int.self)
        let spotChecks = try db.spotCheckCount(in: project, for: reviewer, at: at)
        return [.flag: flags, .contested: contested, .group: groups, .spotCheck: spotChecks]
    }

    private func flags(after last: Int64, _ limit: Int) throws(StoreError) -> [InboxItem] {
        try db.all(
            """
            SELECT id, task, reason FROM flag WHERE project = $1 AND resolved_at IS NULL AND id > $2
            ORDER BY id LIMIT $3
            """, project, last, limit
        ).decodeAll { (row) throws(StoreError) in
            try InboxItem(key: .init(kind: .flag, id: row.next()), task: row.next(), reason: row.next())
        }
    }

    private func contestedTasks(after last: Int64, _ limit: Int) throws(StoreError) -> [InboxItem] {
        var condition = "t.project = $1 AND t.id > $2 AND \(ContestedTask.awaits("$3"))"
        var arguments: [any SQLConvertible] = [project, last, reviewer]
        if let name = filter.annotator {
            condition += """
                 AND EXISTS (SELECT 1 FROM annotation a JOIN account u ON u.id = a.annotator
                             WHERE a.task = t.id AND a.pause IS NULL AND u.name_key = $4)
                """
            arguments.append(name.lowercased())
        }
        var found: [TaskID] = []
        if let isWanted = filter.isWanted {
            while found.count < limit {
                let batch = try db.details(condition, arguments, limit: Self.batchSize)
                found += batch.filter(isWanted).map(\.task.id)
                guard batch.count == Self.batchSize, let end = batch.last else { break }
                arguments[1] = end.task.id
            }
        } else {
            found = try db.query(
                "SELECT t.id FROM task t WHERE \(condition) ORDER BY t.id LIMIT $\(arguments.count + 1)",
                arguments + [limit]
            ).decodeAll()
        }
        return found.prefix(limit).map { InboxItem(key: .init(kind: .contested, id: $0.value), task: $0) }
    }

    private func groups(after last: Int64, _ limit: Int) throws(StoreError) -> [InboxItem] {
        let members = "FROM task_group_member m WHERE m.task_group = g.id"
        let isFinished = "g.state <> 'dissolved' AND NOT \(Self.isWaitingGroup) AND EXISTS (SELECT 1 \(members))"
        return try db.all(
            """
            SELECT g.id, (SELECT MIN(m.task) \(members)), (SELECT COUNT(*) \(members)) FROM task_group g
            WHERE g.project = $1 AND g.id > $2 AND \(filter.listsFinishedGroups ? isFinished : Self.isWaitingGroup)
            ORDER BY g.id LIMIT $3
            """, project, last, limit
        ).decodeAll { (row) throws(StoreError) in
            try InboxItem(key: .init(kind: .group, id: row.next()), task: row.next(), taskCount: row.next())
        }
    }

    private func nextSpotCheck() throws(StoreError) -> [InboxItem] {
        try db.spotCheckCandidates(in: project, for: reviewer, skipping: filter.skippedChecks, at: at).prefix(1)
            .map { InboxItem(key: .init(kind: .spotCheck, id: $0.value), task: $0) }
    }
}
