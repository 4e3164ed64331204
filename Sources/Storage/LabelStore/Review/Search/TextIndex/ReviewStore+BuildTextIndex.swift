internal import QuorumCore
internal import ServiceRecords

/// A segment is built again once so many of its texts have changed. Until then, every search reads those.
private let maxChanges = 32

extension ReviewStore {
    /// Adds segments for new tasks, and returns those that have no filter or an outdated one.
    package func textSegmentsToBuild() async throws(StoreError) -> [TextSegment] {
        let projects: [ProjectID] = try await readAll("SELECT id FROM project WHERE deleted_at IS NULL ORDER BY id")
        for project in projects { try await addTextSegments(of: project) }
        let segments: [TextSegment] = try await readAll(
            """
            SELECT \(TextSegment.columns) FROM text_segment s JOIN project p ON p.id = s.project
            WHERE p.deleted_at IS NULL
                AND (s.pages IS NULL OR (SELECT COUNT(*) FROM text_change c WHERE c.segment = s.id) >= \(maxChanges))
            ORDER BY s.id
            """)
        guard !segments.isEmpty, try await outwaitOpenWrites() else { return [] }
        return segments
    }

    /// Replaces a segment's filter, unless the segment was reset or built since it was listed.
    package func build(_ segment: TextSegment) async throws(StoreError) {
        let (filter, stamp, changes) = try await read { (db) throws(StoreError) -> (GramFilter, Int64, [Int64]) in
            let texts = try SearchedTexts(of: db.project(segment.project), db: db)
            let changes: [Int64] = try db.fetchAll("SELECT id FROM text_change WHERE segment = $1", segment.id)
            return (try texts.filter(of: segment, db: db), texts.stamp, changes)
        }
        try await write { (db) throws(StoreError) in
            let updated = try db.run(
                """
                UPDATE text_segment SET pages = $4, revision = revision + 1 WHERE id = $1 AND revision = $2 AND stamp = $3
                """, segment.id, segment.revision, stamp, filter.pages.count)
            guard updated == 1 else { return }
            try db.run("DELETE FROM text_filter WHERE segment = $1", segment.id)
            try db.insert(
                filter.pages.enumerated().map { [segment.id.sql, $0.offset.sql, $0.element.sql] },
                into: "text_filter", ["segment", "page", "masks"])
            _ = try db.query(changes) { "DELETE FROM text_change WHERE id IN \($0)" }
        }
    }

    /// A number that changes with every answer, imported task and audited action.
    package func activityMark() async throws(StoreError) -> Int64 {
        try await read { (db) throws(StoreError) in
            try db.fetchOne(
                """
                SELECT sequence + COALESCE((SELECT MAX(id) FROM task), 0) + COALESCE((SELECT MAX(id) FROM annotation), 0)
                FROM audit_head
                """)
        }
    }

    /// Also resets the segments that were made for another choice of texts.
    private func addTextSegments(of project: ProjectID) async throws(StoreError) {
        let plan = try await read { (db) throws(StoreError) -> ([Int64], stamp: Int64, hasLabels: Bool)? in
            let numbers = try db.newSegmentNumbers(of: project)
            let texts = try SearchedTexts(of: db.project(project), db: db)
            let isOutdated = try db.exists(
                "SELECT 1 FROM text_segment WHERE project = $1 AND stamp <> $2 LIMIT 1", project, texts.stamp)
            return isOutdated || !numbers.isEmpty ? (numbers, texts.stamp, texts.hasLabels) : nil
        }
        guard let (numbers, stamp, hasLabels) = plan else { return }
        try await write { (db) throws(StoreError) in
            try db.run(
                """
                UPDATE text_segment SET \(TextSegment.reset), stamp = $2, has_labels = $3 WHERE project = $1 AND stamp <> $2
                """, project, stamp, hasLabels)
            for number in numbers {
                try db.run(
                    """
                    INSERT INTO text_segment (project, number, stamp, has_labels) VALUES ($1, $2, $3, $4)
                    ON CONFLICT DO NOTHING
                    """, project, number, stamp, hasLabels)
            }
        }
    }

    /// Waits for the transactions that are writing now. They may have changed tasks before there was a segment to note it.
    ///
    /// - Returns: False if they take more than ten seconds.
    private func outwaitOpenWrites() async throws(StoreError) -> Bool {
        if database.engine.dialect.hasSingleWriter { return true }
        let now = try await write { (db) throws(StoreError) -> Int64 in try db.fetchOne("SELECT txid_current()") }
        for _ in 0..<100 where !Task.isCancelled {
            if try await readExists("SELECT 1 WHERE txid_snapshot_xmin(txid_current_snapshot()) > $1", now) {
                return true
            }
            try? await Task.sleep(for: .milliseconds(100))
        }
        return false
    }
}

extension ReviewStore.Transaction {
    /// The ranges of IDs after the last segment in which the project has tasks. The last is left out, as it may get more.
    fileprivate func newSegmentNumbers(of project: ProjectID) throws(StoreError) -> [Int64] {
        let last: Int64 = try fetchOne("SELECT COALESCE(MAX(number), -1) FROM text_segment WHERE project = $1", project)
        var numbers: [Int64] = []
        while let task = try taskIDs(
            of: project, in: ((numbers.last ?? last) + 1) * TextSegment.size ..< .max, limit: 1
        ).first {
            numbers.append(task / TextSegment.size)
        }
        return numbers.dropLast()
    }
}
