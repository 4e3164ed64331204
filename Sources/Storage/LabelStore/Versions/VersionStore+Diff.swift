internal import Consensus
internal import QuorumCore
package import ServiceRecords

extension VersionStore {
    /// Compares two versions of a project with a merge join on their tasks, one page per transaction.
    ///
    /// - Parameters:
    ///   - maxExamples: How many examples to return for each kind of change.
    ///   - viewer: nil for the operator on the command line.
    /// - Complexity: O(*n*) for *n* examples, with one page in memory.
    package func diff(
        from base: DatasetVersion, to version: DatasetVersion, maxExamples: Int, for viewer: Viewer?,
        pageSize: Int = 4096
    ) async throws(StoreError) -> VersionDiff {
        var diff = VersionDiff(base: base, version: version)
        let (old, new) = (try await project(of: base.id).form, try await project(of: version.id).form)
        // A form that has grown spells the same answers differently.
        func areEqual(_ before: String, _ after: String) -> Bool {
            before == after || old != new && old.values(in: before).members == new.values(in: after).members
        }
        var cursor = TaskID(0)
        while true {
            let page = try await read { [cursor] (db) throws(StoreError) in
                try db.pairs(of: base.id, and: version.id, after: cursor, limit: pageSize)
            }
            guard let last = page.last else { break }
            cursor = last.task
            var listed: [VersionDiff.Kind: [ExamplePair]] = [:]
            // `diff.count` tallies every pair. Only the first `maxExamples` of each kind are listed.
            for pair in page {
                for kind in diff.count(before: pair.before, after: pair.after, areEqual: areEqual)
                where diff.counts[kind, default: 0] <= maxExamples {
                    listed[kind, default: []].append(pair)
                }
            }
            for (kind, pairs) in listed {
                let examples = try await read { (db) throws(StoreError) in try db.examples(of: pairs) }
                diff.examples[kind, default: []] += examples
            }
        }
        if let viewer {
            let shown = diff.examples.values.joined().map(\.task)
            try await ReviewStore(database: database).recordViewing(of: shown, by: viewer)
        }
        return diff
    }
}

/// A task in two versions, at least one of which has it.
private struct ExamplePair: Sendable {
    let task: TaskID
    let before: VersionDiff.State?
    let after: VersionDiff.State?
}

extension VersionStore.Transaction {
    /// Returns the next tasks of either version, in order, from a range of `limit` task IDs.
    ///
    /// A range is used instead of `LIMIT`, with which PostgreSQL would sort all remaining rows for each page until it
    /// has statistics for a new version.
    fileprivate func pairs(
        of base: VersionID, and version: VersionID, after cursor: TaskID, limit: Int
    ) throws(StoreError) -> [ExamplePair] {
        let nextTasks = try [base, version].map { (id) throws(StoreError) in
            try one("SELECT MIN(task) FROM version_example WHERE version = $1 AND task > $2", id, cursor).decode(
                Int64?.self)
        }
        guard let start = nextTasks.compactMap({ $0 }).min() else { return [] }
        let range = start..<start + Int64(limit)
        var old = try states(in: base, tasks: range)[...]
        var new = try states(in: version, tasks: range)[...]
        var pairs: [ExamplePair] = []
        while !old.isEmpty || !new.isEmpty {
            let task = min(old.first?.task ?? TaskID(Int64.max), new.first?.task ?? TaskID(Int64.max))
            let before = old.first?.task == task ? old.removeFirst().state : nil
            let after = new.first?.task == task ? new.removeFirst().state : nil
            pairs.append(ExamplePair(task: task, before: before, after: after))
        }
        return pairs
    }

    private func states(
        in version: VersionID, tasks: Range<Int64>
    ) throws(StoreError) -> [(task: TaskID, state: VersionDiff.State)] {
        try all(
            """
            SELECT e.task, \(VersionDiff.State.columns) FROM version_example e
            WHERE e.version = $1 AND e.task >= $2 AND e.task < $3 ORDER BY e.task
            """, version, tasks.lowerBound, tasks.upperBound
        ).decodeAll(TaskID.self, VersionDiff.State.self)
    }

    /// Adds each pair's chunk and source. Tasks that were erased in the meantime are left out.
    fileprivate func examples(of pairs: [ExamplePair]) throws(StoreError) -> [VersionDiff.Example] {
        let rows = try query(pairs.map(\.task)) {
            "SELECT t.id, \(Chunk.columns) FROM task t JOIN chunk c ON c.id = t.chunk WHERE t.id IN \($0)"
        }
        let chunks: [TaskID: Chunk] = try rows.decodeDictionary()
        let files = try sources(Set(chunks.values.map(\.source)))
        return pairs.compactMap { pair in
            guard let chunk = chunks[pair.task], let source = files[chunk.source] else { return nil }
            return VersionDiff.Example(
                task: pair.task, chunk: chunk, source: source, before: pair.before, after: pair.after)
        }
    }
}
