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
    /// The number of rows that have leaked.
    let leakedCount: Int

    /// - Parameter trustsLoneTwins: False if different examples share most of their text by design.
    init(
        split: Int, _ rows: SearchedRows, controls: SearchedRows, levels: TwinLevels, trustsLoneTwins: Bool,
        in data: some MeasurementContext
    ) {
        (self.split, searchedCount, uncoveredCount) = (split, rows.count, rows.uncoveredCount)
        let minRows = data[Self.minShare] * Double(rows.count)
        func judge(_ test: TwinExcess) -> Verdict {
            guard test.excess >= minRows else {
                let isCertain = test.z >= data[Self.failZ] && Double(test.found) >= 2 * test.expected
                return Verdict(warns: isCertain && data.settings.thresholds[Self.minShare.name] == nil)
            }
            return Verdict(fails: test.z >= data[Self.failZ], warns: test.z >= data[Self.warnZ])
        }
        func count(_ levels: [TwinLevel]) -> Int {
            let count = rows.twins(at: levels).count
            return trustsLoneTwins && Double(count) > max(minRows, 2) ? count : 0
        }
        let tests = levels.tested.map { TwinExcess(of: rows, over: controls, at: [$0]) }
        let strongest = tests.max { (judge($0), $0.z) < (judge($1), $1.z) }!
        let telling = levels.telling(in: rows)
        let (evidentCount, tellingCount) = (count(levels.evident), count(telling))
        verdict = max(judge(strongest), Verdict(fails: evidentCount > 0, warns: tellingCount > 0))
        z = strongest.z

        let exceedsChance = judge(strongest) > .pass
        var listed = (exceedsChance ? strongest.levels : []) + (trustsLoneTwins ? telling : [])
        if verdict > .pass {
            let significant = tests.filter { $0.z >= data[Self.warnZ] }.sorted { $0.z > $1.z }.flatMap(\.levels)
            listed = Self.widening(listed, by: significant, upTo: Self.maxChanceShare.any, rows, controls: controls)
            let lone = exceedsChance ? [0.6, 0.5].flatMap(levels.lone) : []
            listed = Self.widening(listed, by: lone, upTo: Self.maxChanceShare.loneTexts, rows, controls: controls)
        }
        let summary = TwinExcess(of: rows, over: controls, at: verdict > .pass ? listed : [levels.guaranteed])
        (found, expected) = (summary.found, summary.expected)
        hasDuplicatesInTraining = tellingCount > 0 && 2 * summary.expected > Double(summary.found)
        twins = verdict > .pass ? rows.twins(at: listed).sortedForReport() : []
        let excess = max(summary.excess, exceedsChance ? strongest.excess : 0)
        leakedCount = verdict > .pass ? max(Int(excess.rounded()), evidentCount, tellingCount) : 0
    }

    /// Adds each further level whose new twins are mostly in excess, or that lists few rows by chance.
    private static func widening(
        _ levels: [TwinLevel], by further: [TwinLevel], upTo maxChanceShare: Double, _ rows: SearchedRows,
        controls: SearchedRows
    ) -> [TwinLevel] {
        var listed = TwinExcess(of: rows, over: controls, at: levels)
        for level in further {
            let wider = TwinExcess(of: rows, over: controls, at: listed.levels + [level])
            let isMostlyExcess = Double(wider.found - listed.found) >= 2 * (wider.expected - listed.expected) + 2
            if isMostlyExcess || wider.expected - listed.expected < 1
                || wider.expected <= maxChanceShare * Double(rows.count)
            {
                listed = wider
            }
        }
        return listed.levels
    }
}
