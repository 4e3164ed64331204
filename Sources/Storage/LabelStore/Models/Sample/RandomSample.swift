internal import QuorumCore
internal import ServiceRecords

/// A random share of a project's tasks that people label and no model touches. It measures models, and fills validation
/// and test.
///
/// A hash of the group or the task decides, so later uploads join at the same rate. The result is stored in
/// `task.sample`, and nothing that happens to a task afterwards changes it.
package struct RandomSample: Sendable, Hashable {
    /// What is drawn as a whole.
    package enum Unit: String, Sendable, Codable, CaseIterable {
        case group, task
    }

    /// The value of `task.sample`.
    enum Standing: Int {
        case notDrawn, drawn
        /// It was touched or unavailable when the sample was drawn, so the sample says nothing about it.
        case excluded
    }

    package static let maxShare = 0.5
    /// Unless the sample comes first, this many other fresh tasks are served for each of its own.
    package static let othersPerTask = 2
    /// The share of tasks that a figure may leave out and still count as representative.
    package static let tolerance = 0.02
    /// The fewest labels that count as a measurement.
    package static let minLabels = 30

    /// SQL conditions about `task t`, each with its own index.
    static let hasTask = "t.sample = \(Standing.drawn.rawValue)"
    static let excludesTask = "t.sample = \(Standing.excluded.rawValue)"

    /// SQL condition: a model's answer to `task t` was shown to somebody, or is its label.
    static let isTouched = """
        (EXISTS (SELECT 1 FROM assignment a WHERE a.task = t.id AND a.prediction IS NOT NULL \(Dialect.perRow))
         OR EXISTS (SELECT 1 FROM acceptance_task x WHERE x.task = t.id AND x.outcome = 'accepted' \(Dialect.perRow)))
        """

    /// SQL condition: `task t` is an ordinary task that people can label.
    static let isAvailable =
        "t.gold = 0 AND t.discarded = 0 AND \(Eligibility.hasContent) AND NOT \(Privacy.isWithheld)"

    package let share: Double
    package let unit: Unit
    /// Whether its tasks are served before all others, instead of among them.
    package let comesFirst: Bool
    /// Changes whenever other tasks are drawn.
    package let revision: Int
    package let deleted: DeletedTasks
    /// False if an earlier release deleted tasks without recording whether they were drawn.
    package let isDrawKnown: Bool
    private let seed: UInt64

    /// The task's place in the sample's random order, or nil if it is not drawn. It is negative, unlike all other positions.
    func position(of task: TaskID, group: String) -> Int64? {
        let hash =
            switch unit {
            case .group: group.utf8.reduce(seed) { SplitMix64.mix($0 ^ UInt64($1)) }
            case .task: SplitMix64.mix(seed ^ SplitMix64.mix(UInt64(bitPattern: task.value)))
            }
        return Double(hash) * 0x1p-64 < share ? Int64.min / 2 + Int64(hash >> 2) : nil
    }

    /// The place in the random order at which a sample of this share ends.
    static func position(at share: Double) -> Int64 { Int64.min / 2 + Int64(share * 0x1p62) }
}

extension RandomSample.Unit: ColumnValue {}

extension RandomSample: RowRecord {
    /// Columns of `random_sample r` and `project p`.
    static let columns: ColumnList =
        "r.share, r.unit, r.comes_first, r.revision, \(DeletedTasks.columns), r.is_draw_known, r.draw, p.gold_secret"

    init(row: inout Row) throws(StoreError) {
        share = try row.next()
        unit = try row.next()
        comesFirst = try row.next()
        revision = try row.next()
        deleted = try row.next()
        isDrawKnown = try row.next()
        let draw: Int64 = try row.next()
        let secret: Int64 = try row.next()
        seed = SplitMix64.mix(SplitMix64.mix(~UInt64(bitPattern: secret)) ^ UInt64(bitPattern: draw))
    }
}

extension SampleReading {
    func randomSample(of project: ProjectID) throws(StoreError) -> RandomSample? {
        try fetchFirst(
            """
            SELECT \(RandomSample.columns) FROM random_sample r JOIN project p ON p.id = r.project
            WHERE r.project = $1 AND r.share > 0
            """, project)
    }

    /// The position up to which people have begun every task of the sample. Those before it are a random sample too,
    /// while later ones with a label may have been chosen in any way.
    func reachedPosition(in project: ProjectID) throws(StoreError) -> Int64 {
        try fetchOne(
            """
            SELECT COALESCE(MIN(t.position), 0) FROM task t
            WHERE t.project = $1 AND \(RandomSample.hasTask) AND t.turn IS NULL AND t.state NOT IN ('settled', 'contested')
                AND \(Eligibility.hasContent) AND NOT \(Privacy.isWithheld)
            """, project)
    }

    /// The tasks that need a label or have one, and those of them that could not join the sample.
    func sampleCoverage(in project: ProjectID) throws(StoreError) -> (tasks: Int, excluded: Int) {
        try one(
            """
            SELECT (SELECT COUNT(*) FROM task WHERE project = $1 AND discarded = 0)
                    - (SELECT COUNT(*) FROM task WHERE project = $1 AND gold = 1),
                (SELECT COUNT(*) FROM task t WHERE t.project = $1 AND \(RandomSample.excludesTask)
                    AND \(RandomSample.isAvailable))
            """, project
        ).decode(Int.self, Int.self)
    }
}
