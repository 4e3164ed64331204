internal import Consensus
internal import CoreAlgorithms
package import QuorumCore
package import ServiceRecords

extension VersionStore {
    /// Returns the project's versions, oldest first, with the snapshots of trainings.
    package func all(of project: ProjectID) async throws(StoreError) -> [DatasetVersion] {
        try await read { (db) throws(StoreError) in try db.versions(of: project) }
    }

    package func version(_ id: VersionID) async throws(StoreError) -> DatasetVersion {
        try await read { (db) throws(StoreError) in
            try db.fetchOne(
                "SELECT \(DatasetVersion.columns) FROM version v WHERE v.id = $1 AND v.unfinished = 0", id,
                or: StoreError(.notFound, "There is no version \(id)."))
        }
    }

    package func versionHistory(of project: ProjectID) async throws(StoreError) -> VersionHistory {
        try await read { (db) throws(StoreError) in
            try VersionHistory(
                versions: db.versions(of: project), listed: db.listedVersions(in: project),
                tags: db.all("SELECT name, version FROM version_tag WHERE project = $1", project).decodeDictionary(),
                seeds: db.all("SELECT id, seed FROM version WHERE project = $1", project).decodeDictionary(),
                filters: db.all(
                    "SELECT id, task_filter FROM version WHERE project = $1 AND task_filter IS NOT NULL", project
                ).decodeDictionary(),
                judges: db.all(
                    "SELECT v.id, j.model FROM version v JOIN version_judge j ON j.version = v.id WHERE v.project = $1",
                    project
                ).decodeDictionary(),
                keepingSplits: Set(
                    db.all("SELECT id FROM version WHERE project = $1 AND keeps_splits = 1", project).decodeAll(
                        VersionID.self)),
                caveats: db.caveats(in: project))
        }
    }

    /// - Parameter name: A name such as `v1`, a tag, a digest, or a unique digest prefix of at least eight digits.
    package func version(named name: String, of project: ProjectID) async throws(StoreError) -> DatasetVersion {
        try await versionHistory(of: project).version(named: name)
    }

    /// Returns a range of a version's examples in order, without erased ones.
    ///
    /// - Parameter withAnnotations: Whether to list each label's supporting answers.
    package func examples(of version: VersionID, ordinals: Range<Int>, withAnnotations: Bool = false)
        async throws(StoreError) -> [VersionExample]
    {
        try await read { (db) throws(StoreError) in
            let supporters = withAnnotations ? try db.supporters(of: version, ordinals) : [:]
            let examples: [ExampleRow] = try db.fetchAll(
                ExampleRow.range(split: "COALESCE(d.split, g.split)", joining: VersionExample.groupJoin), version,
                ordinals.lowerBound, ordinals.upperBound)
            return try db.completed(examples, of: version, splits: nil, supporters: supporters)
        }
    }

    /// Returns a range of a version's examples as bytes, for `examples(of:unpacking:splits:)`.
    package func packedExamples(of version: VersionID, ordinals: Range<Int>) async throws(StoreError) -> PackedRows {
        try await read { (db) throws(StoreError) in
            try db.fetchPacked(ExampleRow.range(split: "d.split"), version, ordinals.lowerBound, ordinals.upperBound)
        }
    }

    /// Decodes the result of `packedExamples`, and adds each example's source and split.
    package func examples(of version: VersionID, unpacking rows: PackedRows, splits: GroupSplits)
        async throws(StoreError) -> [VersionExample]
    {
        try await read { (db) throws(StoreError) in
            try db.completed(rows.decodeAll(), of: version, splits: splits, supporters: [:])
        }
    }

    /// Returns some of a version's examples in any order, without erased ones.
    package func examples(of version: VersionID, at ordinals: [Int], splits: GroupSplits) async throws(StoreError)
        -> [VersionExample]
    {
        try await read { (db) throws(StoreError) in
            let rows = try db.query(ordinals, after: [version]) {
                """
                SELECT \(ExampleRow.columns(split: "d.split")) FROM version_example d
                JOIN task t ON t.id = d.task JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
                WHERE d.version = $1 AND d.ordinal IN \($0) AND \(VersionExample.hasContent)
                """
            }
            return try db.completed(rows.decodeAll(ExampleRow.self), of: version, splits: splits, supporters: [:])
        }
    }

    /// Counts what `examples` returns, by split.
    package func splitSizes(of version: VersionID) async throws(StoreError) -> [Split: Int] {
        try await read { (db) throws(StoreError) in
            try db.all(
                """
                SELECT \(VersionExample.splitLookup), COUNT(*) FROM version_example e
                JOIN task t ON t.id = e.task JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
                WHERE e.version = $1 AND \(VersionExample.hasContent) GROUP BY 1
                """, version
            ).decodeDictionary()
        }
    }

    /// Returns a page of a version's votes in annotation ID order.
    package func votes(
        of version: VersionID, after: AnnotationID?, limit: Int
    ) async throws(StoreError) -> [VersionVote] {
        try await read { (db) throws(StoreError) in
            let votes =
                "version_vote o JOIN annotation a ON a.id = o.annotation WHERE o.version = $1 AND o.annotation > $2"
            let order = "ORDER BY o.annotation LIMIT $3"
            let arguments: [any SQLConvertible] = [version, after?.value ?? 0, limit]
            guard try db.hasRounds(version) else { return try db.votes("\(votes) \(order)", arguments) }
            // A person's later rounds belong to the page of their first.
            let first = try db.votes(
                """
                \(votes) AND NOT EXISTS (
                    SELECT 1 FROM annotation e CROSS JOIN version_vote v WHERE e.task = a.task AND e.annotator = a.annotator
                    AND e.id < a.id AND v.version = $1 AND v.annotation = e.id) \(order)
                """, arguments)
            let rows = try db.query(Set(first.map(\.task)).sorted(), after: [version]) {
                "SELECT \(VersionVote.columns) FROM annotation a \(VersionVote.lookup) AND a.task IN \($0) ORDER BY a.id"
            }
            let ids = Set(first.map(\.annotation))
            return try db.joiningRounds(rows.decodeAll(VersionVote.self)).filter { ids.contains($0.annotation) }
                .sorted { $0.annotation < $1.annotation }
        }
    }

    /// Returns a version's votes for the given tasks, sorted by task and annotation ID.
    package func votes(of version: VersionID, tasks: [TaskID]) async throws(StoreError) -> [VersionVote] {
        guard let first = tasks.min(), let last = tasks.max() else { return [] }
        return try await read { (db) throws(StoreError) in
            var votes: [VersionVote]
            if last.value - first.value < 2 * Int64(tasks.count) {
                // Reading a range saves a search of the index for each task.
                votes = try db.votes(
                    "annotation a \(VersionVote.lookup) AND a.task BETWEEN $2 AND $3", [version, first, last])
                let wanted = Set(tasks)
                if wanted.count <= last.value - first.value { votes.removeAll { !wanted.contains($0.task) } }
            } else {
                votes = try db.votes(
                    "annotation a \(VersionVote.lookup) AND a.task IN (\(placeholders(tasks.count, from: 2)))",
                    [version] + tasks)
            }
            // The rows are nearly sorted. Swift's sort benefits from that, and the database's does not.
            votes.sort { ($0.task, $0.annotation) < ($1.task, $1.annotation) }
            return try db.hasRounds(version) ? db.joiningRounds(votes) : votes
        }
    }
}

extension VersionStore.Transaction {
    fileprivate func versions(of project: ProjectID) throws(StoreError) -> [DatasetVersion] {
        _ = try self.project(project)
        return try fetchAll(
            "SELECT \(DatasetVersion.columns) FROM version v WHERE v.project = $1 AND v.unfinished = 0 ORDER BY v.id",
            project)
    }

    /// Fetches each source once instead of with each of its many chunks.
    func sources(_ ids: Set<SourceID>) throws(StoreError) -> [SourceID: Source] {
        try query(ids.sorted()) { "SELECT s.id, \(Source.columns) FROM source s WHERE s.id IN \($0)" }
            .decodeDictionary()
    }

    fileprivate func supporters(
        of version: VersionID, _ ordinals: Range<Int>
    ) throws(StoreError) -> [TaskID: [Annotation]] {
        let rows = try all(
            """
            SELECT \(Annotation.frozenColumns) FROM version_example e JOIN annotation a ON a.task = e.task
            \(VersionVote.lookup) AND e.version = $1 AND e.ordinal >= $2 AND e.ordinal < $3
            ORDER BY a.id
            """, version, ordinals.lowerBound, ordinals.upperBound)
        return Dictionary(grouping: try joiningRounds(rows.decodeAll(Annotation.self)), by: \.task)
    }

    fileprivate func hasRounds(_ version: VersionID) throws(StoreError) -> Bool {
        let form: String? = try fetchFirst(
            "SELECT form FROM version_project WHERE version = $1 AND form IS NOT NULL", version)
        return try Form.stored(form)?.hasGrown ?? false
    }

    /// Adds the sources and splits to the rows of examples.
    fileprivate func completed(
        _ examples: [ExampleRow], of version: VersionID, splits: GroupSplits?, supporters: [TaskID: [Annotation]]
    ) throws(StoreError) -> [VersionExample] {
        // Consecutive examples usually share a source, so only a change of source needs a lookup.
        var ids: [SourceID] = []
        for index in examples.indices where examples[index].chunk.source != ids.last {
            ids.append(examples[index].chunk.source)
        }
        let sources = try sources(Set(ids), in: version).mapValues(SharedSource.init)
        var source: SharedSource?
        return try examples.map { (example) throws(StoreError) in
            if source?.value.id != example.chunk.source { source = sources[example.chunk.source] }
            guard let source, let split = example.split ?? splits?[example.group] else {
                throw StoreError(.corrupt, "Example \(example.ordinal) has no source or no split.")
            }
            return VersionExample(
                ordinal: example.ordinal, split: split, group: example.group, chunk: example.chunk,
                sharedSource: source, label: example.label.consensus(among: supporters[example.label.task] ?? []),
                item: example.item)
        }
    }

    /// - Parameter source: The query after `FROM`, with `annotation a` and `version_vote o`.
    fileprivate func votes(_ source: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [VersionVote] {
        try fetchAll("SELECT \(VersionVote.columns) FROM \(source)", arguments: arguments)
    }
}

/// The split of each group of a version. Looking each one up in the database would read its pages in random order.
package struct GroupSplits: Sendable {
    /// A group's name, compared by its bytes. Unequal hashes decide most comparisons without reading the names.
    fileprivate struct Group: Hashable {
        private let hash: UInt64
        private let name: String

        init(_ name: String) {
            var name = name
            hash = name.withUTF8 { ByteHash.hash(UnsafeRawBufferPointer($0), seed: 0) }
            self.name = name
        }

        static func == (left: Group, right: Group) -> Bool {
            left.hash == right.hash && left.name.utf8.elementsEqual(right.name.utf8)
        }

        func hash(into hasher: inout Hasher) { hasher.combine(hash) }
    }

    fileprivate let outsideTraining: [Group: Split]

    fileprivate subscript(group: String) -> Split { outsideTraining[Group(group)] ?? .train }
}

extension VersionStore {
    package func groupSplits(of version: VersionID) async throws(StoreError) -> GroupSplits {
        try await read { (db) throws(StoreError) in
            let groups = try db.all(
                "SELECT group_name, split FROM version_group WHERE version = $1 AND split <> 'train'", version
            )
            .decodeAll(String.self, Split.self)
            return GroupSplits(
                outsideTraining: Dictionary(uniqueKeysWithValues: groups.map { (GroupSplits.Group($0), $1) }))
        }
    }
}

/// A `VersionExample` without its source, which is looked up separately.
private struct ExampleRow {
    let ordinal: Int
    let group: String
    let label: StoredLabel
    let chunk: Chunk
    let item: String?
    let split: Split?
}

extension ExampleRow: RowDecodable {
    static let columnCount = columns(split: "d.split").count

    /// Columns of `version_example d`, `chunk c` and `task t`.
    static func columns(split: String) -> ColumnList {
        "d.ordinal, d.group_name, \(StoredLabel.columns), \(Chunk.columns), t.item, \(split)"
    }

    /// SQL for the examples of version `$1` with ordinals from `$2` to before `$3`, in order and without erased ones.
    static func range(split: String, joining join: String = "") -> String {
        """
        SELECT \(columns(split: split)) FROM version_example d \(join)
        JOIN task t ON t.id = d.task JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
        WHERE d.version = $1 AND d.ordinal >= $2 AND d.ordinal < $3 AND \(VersionExample.hasContent)
        ORDER BY d.ordinal
        """
    }

    init(row: inout Row) throws(StoreError) {
        try self.init(
            ordinal: row.next(), group: row.next(), label: row.next(), chunk: row.next(), item: row.next(),
            split: row.next())
    }
}

extension VersionVote: RowRecord {
    /// Columns of `annotation a` and `version_vote o`.
    static let columns: ColumnList =
        "a.id, a.task, a.annotator, \(answerAndKey), COALESCE(o.frozen_knew_others, a.knew_others)"
    /// The answer and its key as they were frozen. A key is kept only if it differs from its answer.
    static let answerAndKey =
        "COALESCE(o.frozen_answer, a.answer), COALESCE(o.frozen_key, o.frozen_answer, a.answer_key)"
    /// SQL that keeps the rows of `annotation a` that are votes of version `$1`. CROSS JOIN makes SQLite start from these
    /// few answers instead of scanning all of the version's votes.
    static let lookup = "CROSS JOIN version_vote o WHERE o.version = $1 AND o.annotation = a.id"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            annotation: row.next(), task: row.next(), author: row.next(),
            answer: row.next(), key: row.next(), isBlind: !row.next(Bool.self))
    }
}

extension VersionExample {
    /// Joins `version_example d` to its group, which holds the split unless the example has its own.
    fileprivate static let groupJoin =
        "JOIN version_group g ON g.version = d.version AND g.group_name = d.group_name"

    /// SQL for the split of `version_example e`. Unlike a join, it cannot make the planner start from the groups.
    static let splitLookup =
        "COALESCE(e.split, (SELECT g.split FROM version_group g "
        + "WHERE g.version = e.version AND g.group_name = e.group_name))"

    /// SQL condition: the content of `chunk c` in `source s` still exists. Retention deletes audio but never text.
    static let hasContent = "((s.media_erased_at IS NULL OR c.text IS NOT NULL) AND c.files_erased = 0)"
}

extension DatasetVersion: RowRecord {
    /// Columns of `version v`.
    static let columns: ColumnList = """
        v.id, v.project, v.name, v.digest, v.parent, \(SplitRatios.columns), v.examples, \
        (SELECT COALESCE(CAST(SUM(ve.examples) AS BIGINT), 0) FROM version_erasure ve WHERE ve.version = v.id), \
        v.created_at, v.contested, v.test_origin
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), project: row.next(), name: row.next(), digest: row.next(), parent: row.next(),
            ratios: row.next(), exampleCount: row.next(), erasedCount: row.next(), createdAt: row.next())
        contestedCount = try row.next()
        testOrigin = try row.next()
    }
}

extension SplitRatios: RowRecord {
    /// Columns of `version v`.
    static let columns: ColumnList = "v.train, v.validation, v.test"

    init(row: inout Row) throws(StoreError) {
        do {
            self = try SplitRatios(train: row.next(), validation: row.next(), test: row.next())
        } catch {
            throw StoreError(.corrupt, "The stored split ratios of a version are invalid: \(error)")
        }
    }
}
