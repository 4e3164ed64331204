internal import QuorumCore
internal import ServiceRecords

/// With more tasks to test, the words are frequent or the index is unfinished, and a scan is about as fast.
private let maxCandidates = 50_000
/// More grams of a search rule out little more.
private let maxGrams = 12

extension ReviewStore.Transaction {
    /// Finds the tasks that match a filter's text. The index only rules tasks out, and the search's own condition tests
    /// the others.
    ///
    /// - Returns: nil if the index does not help.
    func indexedMatches(of filter: TaskFilter, in project: Project) throws(StoreError) -> [Int64]? {
        guard let text = filter.text, filter.tasks == nil, project.form.commentSearch(in: text) == nil,
            let candidates = try candidates(for: text, in: project)
        else { return nil }
        var textFilter = TaskFilter()
        textFilter.text = text
        textFilter.usesNumbers = filter.usesNumbers
        let search = try TaskQuery(textFilter, in: project, db: self)
        var matches: [Int64] = []
        // PostgreSQL would answer one long list by reading every chunk.
        for batch in Set(candidates + search.namedTasks.map(\.value)).sorted().batches(of: 512) {
            var query = search
            query.require(among: batch)
            matches += try queryOnce("SELECT t.id \(query.clauses)", query.arguments).decodeAll(Int64.self)
        }
        return matches
    }

    func taskIDs(of project: ProjectID, in range: Range<Int64>, limit: Int) throws(StoreError) -> [Int64] {
        guard !range.isEmpty, limit > 0 else { return [] }
        return try fetchAll(
            "SELECT id FROM task WHERE project = $1 AND chunk <> 0 AND id >= $2 AND id < $3 ORDER BY id LIMIT $4",
            project, range.lowerBound, range.upperBound, limit)
    }

    /// The tasks whose block may have the text, that have changed since it was indexed, or that are not indexed.
    private func candidates(for text: String, in project: Project) throws(StoreError) -> [Int64]? {
        var grams: Set<UInt64> = []
        for term in TaskQuery.terms(of: text) { Grams.insert(from: term, into: &grams) }
        let segments: [TextSegment] = try fetchAll(
            """
            SELECT \(TextSegment.columns) FROM text_segment s
            WHERE s.project = $1 AND s.stamp = $2 AND s.pages IS NOT NULL ORDER BY s.number
            """, project.id, SearchedTexts(of: project, db: self).stamp)
        guard !grams.isEmpty, !segments.isEmpty else { return nil }
        let blocks = try blocks(with: grams, in: project.id)
        var tasks: [Int64] = try fetchAll(
            "SELECT c.task FROM text_segment s JOIN text_change c ON c.segment = s.id WHERE s.project = $1 LIMIT $2",
            project.id, maxCandidates)
        var end: Int64 = 0
        for segment in segments where tasks.count < maxCandidates {
            tasks += try taskIDs(
                of: project.id, in: end..<segment.taskIDs.lowerBound, limit: maxCandidates - tasks.count)
            let mask = blocks[segment.id] ?? .max
            for block in 0..<GramFilter.blockCount where (mask >> block) & 1 == 1 {
                tasks += segment.taskIDs(inBlock: block)
            }
            end = segment.taskIDs.upperBound
        }
        // In a small project, even a word that every task has stays below the limit.
        guard tasks.count < segments.count * Int(TextSegment.size) / 4 else { return nil }
        tasks += try taskIDs(of: project.id, in: end..<Int64.max, limit: maxCandidates - tasks.count)
        return tasks.count < maxCandidates ? tasks : nil
    }

    /// For each segment with a filter, a bit for each block that may have all the grams.
    private func blocks(with grams: Set<UInt64>, in project: ProjectID) throws(StoreError) -> [Int64: UInt64] {
        var blocks: [Int64: UInt64] = [:]
        for gram in grams.sorted().prefix(maxGrams) {
            let rows = try all(
                """
                SELECT s.id, (SELECT f.masks FROM text_filter f WHERE f.segment = s.id AND f.page = $2 % s.pages)
                FROM text_segment s WHERE s.project = $1
                """, project, GramFilter.pageKey(of: gram))
            for case (let segment, let page?) in try rows.decodeAll(Int64.self, String?.self) {
                blocks[segment, default: .max] &= GramFilter.blocks(with: gram, in: page)
            }
        }
        return blocks
    }
}
