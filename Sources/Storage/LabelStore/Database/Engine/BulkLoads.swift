internal import Synchronization

/// Tells when a PostgreSQL table has had so many rows copied into it that the planner needs new statistics.
///
/// Autovacuum looks only once a minute, and waits until a tenth of a table has changed. Meanwhile the planner takes a
/// new project for empty, and reads all of it for every lookup. The connections of a pool count together, because they
/// take turns at the batches of one job.
final class BulkLoads: Sendable {
    private struct Count {
        var rows = 0
        var due = 2000
    }

    private let tables = Mutex<[String: Count]>([:])

    func add(_ rows: Int, to table: String) { tables.withLock { $0[table, default: Count()].rows += rows } }

    /// Those of the named tables to analyse now. Each is due again at four times the rows.
    func takeDue(among names: Set<String>) -> [String] {
        tables.withLock { tables in
            let due = tables.filter { names.contains($0.key) && $0.value.rows >= $0.value.due }
            for (name, count) in due { tables[name]?.due = 4 * count.rows }
            return due.keys.sorted()
        }
    }
}
