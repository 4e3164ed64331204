internal import DatasetReader
internal import Statistics

/// The difference between a column's distributions in two tables.
struct FeatureDrift: Sendable {
    /// The tests for a numeric column.
    private struct NumericTest: Sendable {
        /// The Kolmogorov–Smirnov statistic, or `nil` if one side has no values.
        let statistic: Double?
        let wasserstein: Double?
        /// The chi-square p-value for equal missing rates, or `nil` if no value is missing.
        let missingP: Double?
    }

    /// Pearson's chi-square test for a categorical column.
    private struct CategoricalTest: Sendable {
        let statistic: Double
        let degreesOfFreedom: Int
        let cramersV: Double?
    }

    private enum Test: Sendable {
        case numeric(NumericTest)
        case categorical(CategoricalTest)
    }

    let name: String
    /// A bin is a numeric range, a category, or the missing values.
    let bins: BinShift
    /// Nil for categories, and for numbers whose median has hardly moved.
    private(set) var shiftedMedians: NumericShift.Medians?
    private let test: Test
    /// For a numeric column with missing values, this is twice the smaller p-value of its two tests (Bonferroni).
    private(set) var p: Double
    /// The p-value adjusted for multiple testing, set after all tests have run.
    var adjustedP: Double

    var stabilityIndex: Double { bins.stabilityIndex }

    /// Returns `nil` if all values are missing.
    init?(_ name: String, _ numbers: NumericShift, rows: (base: Int, other: Int), maxListed: Int) {
        let (n, m) = (numbers.base.reduce(0, +), numbers.other.reduce(0, +))
        guard n + m > 0 else { return nil }
        self.name = name
        let (missing, labels) = ((base: rows.base - n, other: rows.other - m), numbers.binLabels)
        bins = BinShift(base: numbers.base, other: numbers.other, missing: missing, rows: rows, maxListed: maxListed) {
            .range(index: $0, label: labels[$0])
        }
        shiftedMedians = numbers.shiftedMedians
        let missingP = missing == (0, 0) ? nil : ChiSquare.independence([[missing.base, n], [missing.other, m]]).p
        let numbersP = numbers.statistic.map { KolmogorovSmirnov.p(statistic: $0, sizes: (n, m)) }
        let pValues = [numbersP, missingP].compactMap { $0 }
        p = min(1, pValues.min()! * Double(pValues.count))
        adjustedP = p
        test = .numeric(NumericTest(statistic: numbers.statistic, wasserstein: numbers.wasserstein, missingP: missingP))
    }

    init(_ name: String, categories: BinShift) {
        self.name = name
        bins = categories
        let result = categories.pearson.test
        p = result.p
        adjustedP = p
        test = .categorical(
            CategoricalTest(statistic: result.statistic, degreesOfFreedom: result.freedom, cramersV: result.cramersV))
    }

    /// The same drift, with a p-value that allows for the kind of split.
    func judged(by design: SplitDesign?) -> FeatureDrift {
        var judged = self
        judged.p = max(p, design?.pValues[name] ?? 0)
        return judged
    }

    static var table: FindingTable<FeatureDrift> {
        let numeric: FindingTable<NumericTest> = [
            .text("test") { _ in "ks" },
            .number("statistic", heading: "KS") { $0.statistic },
            .number("wasserstein") { $0.wasserstein },
            .pValue("missing_p") { $0.missingP },
        ]
        let categorical: FindingTable<CategoricalTest> = [
            .text("test") { _ in "chi_square" },
            .number("statistic", heading: "χ²", decimals: 1) { $0.statistic },
            .count("freedom") { $0.degreesOfFreedom },
            .number("cramers_v") { $0.cramersV },
        ]
        return [
            .number("psi", heading: "PSI") { $0.stabilityIndex },
            .number("jensen_shannon", heading: "Jensen–Shannon") { $0.bins.jensenShannon },
            .group(numeric) { if case .numeric(let test) = $0.test { test } else { nil } },
            .group(categorical) { if case .categorical(let test) = $0.test { test } else { nil } },
            .pValue("p") { $0.p },
            .pValue("p_adjusted", heading: "Adjusted p") { $0.adjustedP },
        ]
    }

    /// Charts the largest bins of both distributions side by side.
    func chart(_ pair: DriftPair) -> Figure {
        let bars = bins.largest.map { bin in
            let shares = bins.shares(of: bin)
            return PairedBars.Bar(label: bin.label, shares: [shares.base, shares.other])
        }
        return .pairedBars(PairedBars(title: name, series: [pair.base, pair.other], bars: bars))
    }
}
