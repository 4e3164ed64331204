internal import DatasetReader
internal import Statistics

/// The rate of one label in each group of a protected column.
struct GroupRates {
    struct Group {
        /// An index into `ProtectedGroups.values`.
        let index: Int
        let name: String
        let rows: Int
        /// The number of rows that have the label in question.
        let labeled: Int

        var rate: Double { Double(labeled) / Double(rows) }
    }

    /// A comparison of the groups with the highest and lowest rates, stratified by another column.
    struct Adjustment {
        let column: String
        let result: MantelHaenszel
        /// The p-value adjusted for multiple testing, set after all tests have run.
        var adjustedP: Double
    }

    static let minGroupSize = 30

    let column: String
    /// Whether the user specified the column, as opposed to it being detected by name.
    let isSpecified: Bool
    let label: String
    /// An index into `LabelClasses`.
    let labelIndex: Int
    /// The groups, largest first.
    let groups: [Group]
    let highest: Group
    let lowest: Group
    /// Pearson's chi-square statistic for the independence of group and label.
    let statistic: Double
    let p: Double
    let cramersV: Double?
    var adjustments: [Adjustment] = []
    /// The p-value adjusted for multiple testing, set after all tests have run.
    var adjustedP: Double

    var ratio: Double { highest.rate > 0 ? lowest.rate / highest.rate : 1 }

    /// Counts `label` in each group, or returns `nil` if fewer than two groups have enough rows.
    init?(_ protected: ProtectedGroups, _ labels: LabelClasses, label: Int) {
        column = protected.role.column
        isSpecified = protected.role.choice == .given
        self.label = labels.names[label]
        labelIndex = label
        let all = protected.counts.enumerated().map { index, counts in
            Group(index: index, name: protected.values.name(index), rows: counts.reduce(0, +), labeled: counts[label])
        }
        let compared = all.filter { $0.rows >= Self.minGroupSize }
        let ranked = compared.sorted { ($0.rate, $0.index) < ($1.rate, $1.index) }
        guard ranked.count > 1 else { return nil }
        (lowest, highest) = (ranked[0], ranked[ranked.count - 1])
        groups = all.sorted { ($1.rows, $0.name) < ($0.rows, $1.name) }
        // Test only the groups with enough rows, so that many tiny groups cannot produce a significant result.
        let result = ChiSquare.independence(compared.map { [$0.labeled, $0.rows - $0.labeled] })
        (statistic, p, cramersV) = (result.statistic, result.p, result.cramersV)
        adjustedP = p
    }

    /// Returns the stratifications that significantly reverse a significant overall difference (Simpson's paradox).
    func reversals(below level: Double) -> [Adjustment] {
        adjustedP < level ? adjustments.filter { $0.result.difference < 0 && $0.adjustedP < level } : []
    }

    /// - Parameter level: The significance level for reversals.
    static func table(level: Double) -> FindingTable<GroupRates> {
        let groups: FindingTable<Group> = [
            .text("value") { $0.name },
            .count("n") { $0.rows },
            .number("rate") { $0.rate },
            .proportion("interval") { ($0.labeled, of: $0.rows) },
            .json("compared") { .bool($0.rows >= minGroupSize) },
        ]
        return [
            .text("column", heading: "Column") { $0.column },
            .text("label", heading: "Label") { $0.label },
            .json("groups") { groups.values($0.groups) },
            .text(heading: "Lowest group") { $0.lowest.name },
            .number(heading: "Lowest rate") { $0.lowest.rate },
            .text(heading: "Highest group") { $0.highest.name },
            .number(heading: "Highest rate") { $0.highest.rate },
            .number("ratio", heading: "Ratio") { $0.ratio },
            .number("difference") { $0.highest.rate - $0.lowest.rate },
            .number("statistic") { $0.statistic },
            .pValue("p") { $0.p },
            .pValue("p_adjusted", heading: "Adjusted p") { $0.adjustedP },
            .number("cramers_v", heading: "Cramér's V") { $0.cramersV },
            .json("adjusted") { $0.adjustmentTable(level: level).values($0.adjustments) },
        ]
    }

    private func adjustmentTable(level: Double) -> FindingTable<Adjustment> {
        let reversed = Set(reversals(below: level).map(\.column))
        return [
            .text("by") { $0.column },
            .text("high") { _ in highest.name },
            .text("low") { _ in lowest.name },
            .number("statistic") { $0.result.statistic },
            .pValue("p") { $0.result.p },
            .pValue("p_adjusted") { $0.adjustedP },
            .number("odds_ratio") { $0.result.oddsRatio },
            .number("difference") { $0.result.difference },
            .json("reversed") { .bool(reversed.contains($0.column)) },
        ]
    }
}
