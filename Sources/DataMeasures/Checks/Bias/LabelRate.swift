internal import DatasetReader
internal import TableIO

/// `bias.label_rate`: finds labels whose rate differs between the groups of a protected column.
///
/// For each column and label, it reports each group's rate with a Wilson interval, the ratio and difference of the
/// lowest and highest rates, and Pearson's chi-square test with Cramér's V (Bergsma's correction). For binary labels it
/// uses the rarer one, because a ratio of rates near 1 is uninformative. Groups with fewer than 30 rows are listed but
/// not compared.
///
/// To detect Simpson's paradox, a Cochran–Mantel–Haenszel test compares the two extreme groups again, stratified by
/// each of the first 30 feature columns. The overall and the stratified p-values are adjusted as two separate families
/// (Benjamini–Hochberg).
struct LabelRate: InMemoryCheck {
    let id = "bias.label_rate"
    let title = "Label rates by group"

    static let warnRatio = Threshold(
        "bias.label_rate.ratio_warn", 0.8,
        "ratio of the lowest to the highest rate below which the check warns (the four-fifths rule of US "
            + "employment law)")
    static let failRatio = Threshold(
        "bias.label_rate.ratio_fail", 0.5,
        "ratio of the lowest to the highest rate below which the check fails, for columns specified with --protected")
    static let minCramersV = Threshold(
        "bias.label_rate.cramers_v", 0.1, "Cramér's V below which a difference is ignored (Cohen's small effect)")
    static let significance = Threshold(
        "bias.label_rate.p", 0.01, "adjusted p-value below which a difference is significant")
    var thresholds: [Threshold] { [Self.warnRatio, Self.failRatio, Self.minCramersV, Self.significance] }

    private static let maxLabels = 20

    func measure(_ data: MeasuredData) -> Finding {
        guard let label = data.labelColumn, let labels = data.labelCodes?.ordered() else {
            return .missingInput(.label)
        }
        let columns = data.roles.protected.filter { data.hasColumn($0.column) && $0.column != label }
        guard !columns.isEmpty else {
            return .missingInput(.protectedColumns)
        }
        guard (2...Self.maxLabels).contains(labels.count) else {
            return .skipped("there are \(Wording.count(labels.count)) labels; 2 to \(Self.maxLabels) are needed")
        }
        let confounders = Confounders(data)
        let compared = labels.count == 2 ? [Self.rarer(labels)] : Array(0..<Int32(labels.count))
        var rates = columns.flatMap { role in
            let groups = data.valueCodes(role.column).ordered()
            return compared.compactMap { GroupRates(role, groups, labels, label: $0, confounders) }
        }
        guard !rates.isEmpty else {
            return .skipped("fewer than two groups have at least \(GroupRates.minGroupSize) rows")
        }
        Self.adjust(&rates)
        let level = data[Self.significance]
        rates.sort { ($0.ratio, $0.column, $0.label) < ($1.ratio, $1.column, $1.label) }
        let disparities = rates.filter {
            $0.ratio < data[Self.warnRatio] && $0.adjustedP < level
                && ($0.cramersV ?? 0) >= data[Self.minCramersV]
        }
        let reversed = rates.contains { !$0.reversals(below: level).isEmpty }
        let isSerious = disparities.contains { $0.isSpecified && $0.ratio < data[Self.failRatio] }
        let table = GroupRates.table(level: level)
        return .measured(
            Measurement(
                verdict: isSerious ? .fail : disparities.isEmpty && !reversed ? .pass : .warn,
                summary: summary(disparities, rates, level)
                    + Wording.truncationSuffix(
                        min(Confounders.maxColumns, confounders.available), of: confounders.available, "column"),
                advice:
                    "Check whether the labels or the sampling are biased, since a model may reproduce the bias. Report "
                    + "scores by group. If stratifying by a column reverses the difference, examine that column first.",
                values: [
                    "columns": table.values(rates),
                    "adjusted_columns": .integer(confounders.columns.count),
                    "of_columns": .integer(confounders.available),
                ],
                examples: examples(disparities, data),
                figures: [table.figure("Lowest and highest label rates", rates)] + charts(columns, rates)))
    }

    /// Returns the rarer of two labels. A tie goes to the one that sorts last, such as `yes` or `1`.
    private static func rarer(_ labels: ValueCodes) -> Int32 {
        let counts = labels.codes.indices.map { labels.counts(table: $0) }
        let (first, second) = (counts.reduce(0) { $0 + $1[0] }, counts.reduce(0) { $0 + $1[1] })
        return first < second ? 0 : 1
    }

    private static func adjust(_ rates: inout [GroupRates]) {
        for (index, p) in BenjaminiHochberg.adjusted(rates.map(\.p)).enumerated() { rates[index].adjustedP = p }
        var stratified = BenjaminiHochberg.adjusted(rates.flatMap { $0.adjustments.map(\.result.p) })[...]
        for index in rates.indices {
            for adjustment in rates[index].adjustments.indices {
                rates[index].adjustments[adjustment].adjustedP = stratified.removeFirst()
            }
        }
    }

    private func summary(_ disparities: [GroupRates], _ rates: [GroupRates], _ level: Double) -> String {
        let worst = disparities.first ?? rates[0]
        let simpson = rates.flatMap { rate in rate.reversals(below: level).map { (rate, $0) } }.first.map {
            "; stratifying by '\($1.column)' reverses the difference by '\($0.column)' (Simpson's paradox)"
        }
        return "the rate of '\(worst.label)' is \(Wording.percent(worst.highest.rate)) where \(worst.column) is "
            + "'\(worst.highest.name)' and \(Wording.percent(worst.lowest.rate)) where it is '\(worst.lowest.name)'"
            + (disparities.isEmpty ? ": no substantial difference" : "") + (simpson ?? "")
    }

    private func examples(_ disparities: [GroupRates], _ data: MeasuredData) -> [ReportValue] {
        disparities.prefix(data.settings.exampleLimit).map { rate in
            [
                "column": .text(rate.column), "label": .text(rate.label), "lowest": .text(rate.lowest.name),
                "lowest_rate": .number(rate.lowest.rate), "highest": .text(rate.highest.name),
                "highest_rate": .number(rate.highest.rate),
            ]
        }
    }

    private func charts(_ columns: [ColumnRoles.Role], _ rates: [GroupRates]) -> [Figure] {
        columns.compactMap { role in
            guard let rate = rates.first(where: { $0.column == role.column }) else { return nil }
            return .pairedBars(
                PairedBars(
                    title: "Rate of '\(rate.label)' by \(role.column)", series: ["Rate"],
                    bars: rate.groups.prefix(15).map { PairedBars.Bar(label: $0.name, shares: [$0.rate]) }))
        }
    }
}
