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
        let comparison = TwinComparison(rows, controls: controls)
        let tests = levels.tested.map { level in
            let count = comparison.count(at: [level])
            let z = comparison.z(of: count)
            return (count: count, z: z, verdict: Self.verdict(of: count, z: z, minRows: minRows, in: data))
        }
        let strongest = tests.max { ($0.verdict, $0.z) < ($1.verdict, $1.z) }!
        let unexplained = trustsLoneTwins ? levels.unexplained(in: rows) : .none

        /// Returns 0 unless there are enough such twins for an alarm.
        func alarmingCount(at levels: [TwinLevel], shareFactor: Double = 1) -> Int {
            let count = rows.count(at: levels)
            return Double(count) > max(shareFactor * minRows, Self.minLoneTwins) ? count : 0
        }
        let fails =
            alarmingCount(at: unexplained.evident) > 0
            || alarmingCount(at: unexplained.strong, shareFactor: Self.shareFactors.strong) > 0
        let lone = unexplained.telling + unexplained.strong
        // The strata excuse a row with five or more copies, so such rows are compared with all controls.
        let overall = TwinComparison(rows, controls: controls, isStratified: false)
        let clustersExceedChance = overall.z(of: overall.count(at: unexplained.clustered)) >= data[Self.failZ]
        let clusteredCount = alarmingCount(
            at: unexplained.clustered, shareFactor: clustersExceedChance ? 1 : Self.shareFactors.clustered)
        isClustered = clusteredCount > 2 * rows.count(at: lone) && Double(clusteredCount) > 2 * strongest.count.excess
        let certain = lone + (isClustered || fails ? unexplained.clustered : [])
        let certainCount = alarmingCount(at: isClustered ? certain : lone)
        verdict = max(strongest.verdict, Verdict(fails: fails, warns: certainCount > 0))
        z = strongest.z

        var listed = comparison.count(at: verdict > .pass ? certain : [levels.guaranteed])
        /// Lists further levels if their new twins are mostly in excess, or if few rows are then listed by chance.
        func widen(by further: TwinCount, maxChanceShare: Double) {
            let wider = comparison.union(listed, further)
            let newByChance = wider.expected - listed.expected
            let isMostlyExcess = Double(wider.found - listed.found) >= 2 * (newByChance + 1)
            if isMostlyExcess || newByChance < 1 || wider.expected <= maxChanceShare * Double(rows.count) {
                listed = wider
            }
        }
        if strongest.verdict > .pass {
            listed = comparison.union(strongest.count, listed)
            for test in tests.sorted(by: { $0.z > $1.z }) where test.z >= data[Self.warnZ] {
                widen(by: test.count, maxChanceShare: Self.maxChanceShare.any)
            }
            for level in [0.6, 0.5].flatMap(levels.lone) {
                widen(by: comparison.count(at: [level]), maxChanceShare: Self.maxChanceShare.loneTexts)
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

    private static func verdict(of count: TwinCount, z: Double, minRows: Double, in data: some MeasurementContext)
        -> Verdict
    {
        if count.excess >= minRows { return Verdict(fails: z >= data[failZ], warns: z >= data[warnZ]) }
        let isCertain = z >= data[failZ] && count.excess >= count.expected
        return Verdict(warns: isCertain && data.settings.thresholds[minShare.name] == nil)
    }
}
