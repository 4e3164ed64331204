internal import QuorumCore
internal import ServiceRecords

extension SourceStore.Transaction {
    /// Creates tasks for the new items and fills in their task IDs.
    func addItems(
        _ items: inout [ValidatedItem], from file: ImportFile, to project: Project, by actor: UserID?,
        _ counts: inout ImportCounts, at: Timestamp
    ) throws(StoreError) {
        let newItems = items.allSatisfy(\.isNew) ? items : items.filter(\.isNew)
        counts.items = newItems.count
        counts.itemsPresent = items.count { !$0.isNew && $0.content != nil }
        guard !newItems.isEmpty else { return }
        let source = try importSource(of: file, in: project.id, by: actor, at: at)
        try insert(
            newItems.compactMap { item in
                item.content.map { content in
                    [
                        source.sql, item.row.sql, 0.sql, content.bytes.sql, content.text.sql, (content.pair?.a).sql,
                        (content.pair?.b).sql, content.group.sql, content.metadata.sql,
                    ]
                }
            }, into: "chunk",
            ["source", "ordinal", "first_unit", "end_unit", "text", "option_a", "option_b", "group_name", "metadata"])
        let rowsWithColumns = newItems.filter { $0.content?.metadata != nil }.map(\.row)
        if let first = rowsWithColumns.min(), let last = rowsWithColumns.max() {
            try recordColumns(of: source, rows: first...last)
            try recordFiles(of: source, rows: first...last, in: project)
        }
        try insertTasks(of: newItems, from: source, in: project)
        let rows = newItems.map(\.row)
        let ordinals = (rows.min() ?? 0)...(rows.max() ?? 0)
        try allocateNewTasks(of: source, ordinals: ordinals, in: project.id, at: at)
        try queuePredictions(of: source, ordinals: ordinals, in: project.id, at: at)
        try fillInTaskIDs(of: &items, from: source, in: project)
    }

    /// Returns the file's source, creating it if needed.
    private func importSource(
        of file: ImportFile, in project: ProjectID, by actor: UserID?, at: Timestamp
    ) throws(StoreError) -> SourceID {
        if let row = try first(
            "SELECT id, origin, filename FROM source WHERE project = $1 AND sha256 = $2 \(dialect.forUpdate)", project,
            file.sha256)
        {
            let (id, origin, filename) = try row.decode(SourceID.self, String.self, String.self)
            guard origin == "import" else {
                throw StoreError(
                    .conflict,
                    "This file was already uploaded as \"\(filename)\" and split into tasks; "
                        + "refer to them by task ID to import answers or predictions.")
            }
            return id
        }
        try storageRules(of: project).check(file.details)
        let id: SourceID = try fetchOne(
            """
            INSERT INTO source (project, filename, sha256, bytes, kind, state, language, licence, consent, created_at,
                                uploader, origin)
            VALUES ($1, $2, $3, $4, 'text', 'ready', $5, $6, $7, $8, $9, 'import') RETURNING id
            """, project, file.name, file.sha256, file.bytes, file.details.language, file.details.licence,
            file.details.consent, at, actor)
        try insert(
            file.header.enumerated().map { [id.sql, $0.sql, $1.name.sql, ($1.role?.rawValue).sql] },
            into: "source_header", ["source", "ordinal", "name", "role"])
        return id
    }

    /// Creates an open task for each item's chunk.
    private func insertTasks(of items: [ValidatedItem], from source: SourceID, in project: Project) throws(StoreError) {
        let chunks = try chunks(of: source, rows: items.map(\.row))
        let tasks = try items.map { (item) throws(StoreError) -> (ChunkID, Int64, String?) in
            guard let chunk = chunks[item.row], case .item(let name) = item.reference else {
                throw StoreError(.corrupt, "A row that was just added is missing.")
            }
            let uncertainty = item.predictions.last?.prediction.uncertainty
            let position =
                uncertainty.flatMap { project.dispatch.position($0) }
                ?? project.dispatch.position(source: source.value, ordinal: item.row)
            return (chunk, position, name)
        }
        try insertTasks(tasks, of: source, in: project)
    }

    private func chunks(of source: SourceID, rows: [Int]) throws(StoreError) -> [Int: ChunkID] {
        try fetchDictionary(
            "SELECT ordinal, id FROM chunk WHERE source = $1 AND ordinal >= $2 AND ordinal <= $3", source,
            rows.min() ?? 0, rows.max() ?? 0)
    }

    /// Looks up the IDs of the new tasks, if any row has predictions, answers or gold that need them.
    private func fillInTaskIDs(
        of items: inout [ValidatedItem], from source: SourceID, in project: Project
    ) throws(StoreError) {
        guard items.contains(where: { $0.task == nil && !$0.hasNoLabels }) else {
            return
        }
        let rows = items.map(\.row)
        // With a join, PostgreSQL reads all tasks for each chunk while its statistics say that the project is empty.
        let task = "FROM task t WHERE t.project = $1 AND t.chunk = c.id"
        let tasks: [String: TaskID] = try fetchDictionary(
            """
            SELECT (SELECT t.item \(task)), (SELECT t.id \(task)) FROM chunk c
            WHERE c.source = $2 AND c.ordinal >= $3 AND c.ordinal <= $4
            """, project.id, source, rows.min() ?? 0, rows.max() ?? 0)
        for index in items.indices where items[index].task == nil {
            if case .item(let name) = items[index].reference { items[index].task = tasks[name] }
        }
    }

    /// Records the names of the imported columns in some rows of a source.
    func recordColumns(of source: SourceID, rows: ClosedRange<Int>) throws(StoreError) {
        try run(
            """
            INSERT INTO source_column (source, name)
            SELECT DISTINCT c.source, m.key FROM chunk c, \(dialect.metadataMembers) m
            WHERE c.source = $1 AND c.ordinal BETWEEN $2 AND $3 AND c.metadata IS NOT NULL AND \(dialect.isListedColumn)
            ON CONFLICT DO NOTHING
            """, source, rows.lowerBound, rows.upperBound)
    }
}
