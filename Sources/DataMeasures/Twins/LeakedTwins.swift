internal import DatasetReader
internal import RowAnalysis

/// The rows of one held-out split that have a twin in training, and whether those make a leak.
///
/// Two kinds of evidence count. An excess over training's own rate of twins shows a leak of any kind of copy, and
/// excuses templated data. Twins that stand alone show one whatever that rate is, so that duplicates in training excuse
/// nothing.
struct LeakedTwins {
    static let warnZ = Threshold(
        "leakage.neighbours.z_warn", 4, "z-score of a split's excess of close twins at which the check warns")
    static let failZ = Threshold("leakage.neighbours.z_fail", 6, "the same z-score at which the check fails")
    static let minShare = Threshold(
        "leakage.neighbours.rows_warn", 0.01,
        "share of a split's rows that the excess must reach; unless this is set, a smaller excess warns at z_fail",
        within: 0...1)
    /// So many of a split's rows may be listed by chance, for the sake of the copies that are altered most. Texts that
    /// stand alone may be more, because those of training are often copies too.
    private static let maxChanceShare = (any: 0.01, loneTexts: 0.035)
    /// In a small split, one or two rows are over any share.
    private static let minLoneTwins = 2.0
    /// The less certain a kind of twin is, the more times `minShare` of the rows must have one.
    private static let shareFactors = (strong: 5.0, clustered: 10.0)

    /// The search that has found the twins.
    let plan: TwinPlan
    let split: Int
    let searchedCount: Int
    let uncoveredCount: Int
    let verdict: Verdict
    /// The copies, altered ones and the closest first. Empty if the verdict is a pass.
    let twins: [Twin]
    /// The number of rows with a twin, and how many of them training's own rate explains. After a pass, these are the
    /// altered twins that the search guarantees to find.
    let found: Int
    let expected: Double
    let z: Double
    /// Whether `expected` is high because training has twins that stand alone too.
    let hasDuplicatesInTraining: Bool
    /// Whether many rows have whole clusters of twins, so that dropping those would take much of training.
    let isClustered: Bool
    /// The number of rows that have leaked.
    let leakedCount: Int

    /// - Parameter trustsLoneTwins: False if different examples share most of what is compared by design.
    init(
        split: Int, _ rows: SearchedRows, controls: SearchedRows, foundBy plan: TwinPlan, trustsLoneTwins: Bool,
        in data: some MeasurementContext
    ) {
        (self.plan, self.split, searchedCount, uncoveredCount) = (plan, split, rows.count, rows.uncoveredCount)
        let levels = plan.space.levels
        let minRows = data[Self.minShare] * Double(rows.count)
        func count(at levels: [TwinLevel]) -> TwinCount { TwinCount(of: rows, controls: controls, at: levels) }
        /// Returns 0 unless there are enough such twins for an alarm.
        func alarmingCount(at levels: [TwinLevel], shareFactor: Double = 1) -> Int {
            let count = trustsLoneTwins ? rows.count(at: levels) : 0
            return Double(count) > max(shareFactor * minRows, Self.minLoneTwins) ? count : 0
        }
        let tests = levels.tested.map { level in
            let test = TwinExcess(of: rows, over: controls, at: level)
            return (count: test.count, z: test.z, verdict: Self.verdict(of: test, minRows: minRows, in: data))
        }
        let strongest = tests.max { ($0.verdict, $0.z) < ($1.verdict, $1.z) }!
        let unexplained = levels.unexplained(in: rows)
        let fails =
            alarmingCount(at: unexplained.evident) > 0
            || alarmingCount(at: unexplained.strong, shareFactor: Self.shareFactors.strong) > 0
        let lone = trustsLoneTwins ? unexplained.telling + unexplained.strong : []
        let clusteredCount = alarmingCount(at: unexplained.clustered, shareFactor: Self.shareFactors.clustered)
        isClustered = clusteredCount > 2 * rows.count(at: lone) && Double(clusteredCount) > 2 * strongest.count.excess
        let certain = lone + (isClustered || fails ? unexplained.clustered : [])
        let certainCount = alarmingCount(at: isClustered ? certain : lone)
        verdict = max(strongest.verdict, Verdict(fails: fails, warns: certainCount > 0))
        z = strongest.z

        var listed = count(at: verdict > .pass ? certain : [levels.guaranteed])
        if strongest.verdict > .pass {
            listed = strongest.count.union(listed)
            for test in tests.sorted(by: { $0.z > $1.z }) where test.z >= data[Self.warnZ] {
                listed.widen(by: test.count, maxExpected: Self.maxChanceShare.any * Double(rows.count))
            }
            for level in [0.6, 0.5].flatMap(levels.lone) {
                listed.widen(by: count(at: [level]), maxExpected: Self.maxChanceShare.loneTexts * Double(rows.count))
            }
        }
        (found, expected) = (listed.found, listed.expected)
        hasDuplicatesInTraining = certainCount > 0 && 2 * expected > Double(found)
        twins = verdict > .pass ? rows.twins(at: listed.levels).sortedForReport() : []
        let excess = max(listed.excess, strongest.verdict > .pass ? strongest.count.excess : 0)
        leakedCount = verdict > .pass ? max(Int(excess.rounded()), certainCount) : 0
    }

    /// Returns each set of equal leaked rows, with all of its twins in training.
    func families(in whole: MeasuredData) -> [(rows: [Int], twins: [Int])] {
        plan.families(of: twins.sorted { $0.row < $1.row }, in: split, whole)
    }

    private static func verdict(of test: TwinExcess, minRows: Double, in data: some MeasurementContext) -> Verdict {
        if test.count.excess >= minRows { return Verdict(fails: test.z >= data[failZ], warns: test.z >= data[warnZ]) }
        let isCertain = test.z >= data[failZ] && test.count.excess >= test.count.expected
        return Verdict(warns: isCertain && data.settings.thresholds[minShare.name] == nil)
    }
}

extension TwinCount {
    /// Adds further levels if their new twins are mostly in excess, or if few rows are then listed by chance.
    fileprivate mutating func widen(by further: TwinCount, maxExpected: Double) {
        let wider = union(further)
        let newByChance = wider.expected - expected
        if Double(wider.found - found) >= 2 * (newByChance + 1) || newByChance < 1 || wider.expected <= maxExpected {
            self = wider
        }
    }
}
