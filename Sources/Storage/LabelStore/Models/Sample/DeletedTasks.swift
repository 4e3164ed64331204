internal import QuorumCore
internal import ServiceRecords

/// What a sample remembers of the tasks that were erased or cut again since it was drawn.
package struct DeletedTasks: Sendable, Hashable {
    /// The number of drawn tasks.
    package let drawn: Int
    /// The number of drawn units that have no task left.
    package let drawnUnits: Int
    /// The number of units that lost tasks, drawn or not. A group that went in several batches counts for each, which
    /// makes the bound more cautious.
    package let units: Int
    /// How many of the drawn tasks do not count against a judge (see `BulkRemoval`). An error budget counts them all.
    let excused: Int
}

extension DeletedTasks: RowRecord {
    /// Columns of `random_sample r`.
    static let columns: ColumnList = "r.deleted_drawn, r.deleted_drawn_units, r.deleted_units, r.deleted_excused"

    init(row: inout Row) throws(StoreError) {
        try self.init(drawn: row.next(), drawnUnits: row.next(), units: row.next(), excused: row.next())
    }
}

extension RandomSample.Unit {
    /// SQL for the unit of `task t` with `chunk c` and `source s`.
    var column: String { self == .group ? SettledTasks.group : "CAST(t.id AS TEXT)" }
}

extension SampleReading {
    /// Adds tasks that are about to be deleted to their sample's counts, and to the errors of the offers that they no longer
    /// confirm exactly.
    ///
    /// - Parameter condition: SQL about `chunk c`, which gets `subject` as `$1`.
    func countDeletedTasks(
        where condition: String, _ subject: any SQLConvertible, in project: ProjectID
    ) throws(StoreError) {
        try run(
            """
            UPDATE offer SET spare_errors = spare_errors - (
                SELECT COUNT(*) FROM offer_prediction x CROSS JOIN prediction p CROSS JOIN task t CROSS JOIN chunk c
                WHERE x.offer = offer.id AND p.id = x.prediction AND t.id = p.task AND c.id = t.chunk AND \(condition)
                    AND COALESCE(\(LostBound.lastLabel), '') <> p.answer_key)
            WHERE project = $2
            """, subject, project)
        guard let unit = try randomSample(of: project)?.unit else { return }
        let losses: [String: Int] = try fetchDictionary(
            """
            SELECT \(unit.column), COUNT(CASE WHEN \(RandomSample.hasTask) THEN 1 END)
            FROM chunk c CROSS JOIN task t CROSS JOIN source s
            WHERE \(condition) AND t.chunk = c.id AND s.id = c.source AND NOT \(RandomSample.excludesTask) GROUP BY 1
            """, subject)
        let drawn = losses.filter { $0.value > 0 }
        let sizes: [String: Int] = try query(unit == .group ? Array(drawn.keys) : [], after: [project]) {
            """
            SELECT \(unit.column), COUNT(*) FROM task t CROSS JOIN chunk c CROSS JOIN source s
            WHERE t.project = $1 AND \(RandomSample.hasTask) AND c.id = t.chunk AND s.id = c.source
                AND \(unit.column) IN \($0) GROUP BY 1
            """
        }.decodeDictionary()
        let emptied = drawn.count { $0.value == sizes[$0.key, default: 1] }
        try run(
            """
            UPDATE random_sample SET deleted_drawn = deleted_drawn + $2, deleted_drawn_units = deleted_drawn_units + $3,
                deleted_units = deleted_units + $4
            WHERE project = $1
            """, project, drawn.values.reduce(0, +), emptied, losses.count)
    }
}
