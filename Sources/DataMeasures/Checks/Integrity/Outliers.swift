internal import CoreAlgorithms
internal import DatasetReader
internal import Glibc
internal import MapReduce
internal import Statistics
internal import TableIO

/// `integrity.outliers`: finds multivariate outliers in the training split.
///
/// Rows are scored by an isolation forest of 100 trees with 256 rows each. Skewed numeric columns are log-transformed,
/// missing numbers are imputed with the median, and categories are frequency-encoded so that rare ones stand out. At
/// most 100,000 rows are sampled, by hash.
///
/// Each outlier is reported with its most extreme column, measured in robust standard deviations (`RobustSpread`). That
/// unit is the larger of 1.4826 times the median absolute deviation and 1.2533 times the mean nonzero absolute
/// deviation. Both equal the standard deviation for normal data.
struct Outliers: Check {
    let id = "integrity.outliers"
    let title = "Outliers"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = [.fitsModel]
    let advice =
        "Review these rows. Fix wrong units, misplaced decimal points and corrupt records, but keep values that are"
        + " rare and correct."

    static let minScore = Threshold(
        "integrity.outliers.score_warn", 0.65,
        "minimum isolation score of an outlier; 0.5 is typical, and clean data rarely exceeds 0.65")
    static let minDeviations = Threshold(
        "integrity.outliers.deviations_warn", 8,
        "minimum robust standard deviations of an outlier's most extreme column; a row must reach both limits",
        isPerColumn: true)
    var thresholds: [Threshold] { [Self.minScore, Self.minDeviations] }

    private static let maxRows = 100_000
    private static let minRows = 50
    private static let maxListed = 50
    private static let noColumn = "no numeric or categorical column has more than one value"

    /// A row's isolation score, with its most extreme column and that value's robust z-score.
    private struct ScoredRow {
        let row: Int
        let score: Double
        let column: String
        let deviations: Double

        func flagged(in split: Int) -> FlaggedRow {
            FlaggedRow(split: split, row: row, reason: .init("outlier", column: column), score: score)
        }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let train = data.trainingSplit
        guard data.splits[train].rowCount >= Self.minRows else {
            return .skipped("there are fewer than \(Self.minRows) rows")
        }
        let kinds = try data.featureKinds(in: [train], label: false)
        guard !kinds.isEmpty else { return .skipped(Self.noColumn) }
        let columns = Set(kinds.map(\.name) + data.exampleColumns)
        let sample = try data.sample(id, from: [.rows(of: train)], limit: Self.maxRows, columns: columns)
        return try sample.result(id) { measure($0, $0.features(kinds, in: [train], OutlierColumn.init)) }.get()
    }

    private func measure(_ sample: RowSample, _ columns: [OutlierColumn]) -> CheckOutcome {
        let data = sample.data
        let rows = sample.rows[0]
        let available = sample.available[0]
        let split = data.splits[data.trainingSplit]
        guard !columns.isEmpty else { return .skipped(Self.noColumn) }
        let cells = columns.map(\.cells)
        let scores = IsolationForest(cells, threads: data.settings.threads).scores(
            cells, threads: data.settings.threads)
        let highest = RadixSort.sortedIndices(scores.map { ~SortKey.of($0) }).prefix(
            max(Self.maxListed, rows.count / 100)
        ).map { Int($0) }
        let candidates = highest.map { index in
            let farthest = columns.max { $0.deviations(index) < $1.deviations(index) }!
            return ScoredRow(
                row: rows[index], score: scores[index], column: farthest.name, deviations: farthest.deviations(index))
        }
        let found = candidates.filter {
            $0.score >= data[Self.minScore] && $0.deviations >= data[Self.minDeviations, $0.column]
        }
        let sorted = RadixSort.sorted(scores)
        let distribution = Distribution(count: sorted.count) { sorted[$0] }
        let findings = Dictionary(grouping: found, by: \.column).sorted { $0.key < $1.key }.map {
            data.finding(.warn, .init(rows: $1.count, of: rows.count), in: [data.trainingSplit], column: $0)
        }
        return .measured(
            Measurement(
                verdict: found.isEmpty ? .pass : .warn,
                isMinor: !data.hasOwnThresholds(for: self)
                    && found.allSatisfy { $0.deviations < 10 * data[Self.minDeviations, $0.column] },
                summary: summary(found, rows.count, split.name)
                    + Wording.sampleSuffix(rows.count, of: available, "row"),
                values: [
                    "split": .text(split.name), "rows": .integer(rows.count),
                    "of_rows": .integer(available), "outliers": .integer(found.count),
                    "scores": distribution?.reported ?? .null,
                    "highest": .list(
                        candidates.prefix(Self.maxListed).map {
                            [
                                "score": .number($0.score), "column": .text($0.column),
                                "deviations": .number($0.deviations),
                            ]
                        }),
                ],
                examples: found.prefix(data.settings.exampleLimit).map { row in
                    ReportValue(
                        data.example(split: data.trainingSplit, row: row.row),
                        adding: [
                            "score": .number(row.score),
                            "column": .text(row.column),
                            "value": ReportValue(split.table[row.column]?.text(row.row).map(Excerpt.of)),
                            "deviations": .number(row.deviations),
                        ])
                },
                figures: distribution.map {
                    $0.histogram.isEmpty
                        ? []
                        : [.histogram(title: "Isolation scores", low: $0.min, high: $0.max, counts: $0.histogram)]
                } ?? [],
                possibleCauses: ["integrity.numbers"], columns: found.map(\.column),
                rows: { found.map { $0.flagged(in: data.trainingSplit) } },
                findings: findings))
    }

    private func summary(_ found: [ScoredRow], _ rows: Int, _ split: String) -> String {
        guard let worst = found.first else { return "no outliers in \(split)" }
        return "\(Wording.count(found.count)) of \(Wording.count(rows, "row")) in \(split) "
            + "\(found.count == 1 ? "is an outlier" : "are outliers"); the strongest stands out in '\(worst.column)' "
            + "(\(Wording.decimal(worst.deviations, 1)) deviations from the median)"
    }
}

/// A column encoded as numbers for the isolation forest.
private struct OutlierColumn: Sendable {
    let name: String
    let cells: [Double]
    private let median: Double
    /// The robust standard deviation, or 0 for a categorical column.
    private let deviation: Double

    /// The decile skewness, (P90 + P10 - 2 P50) / (P90 - P10), above which a column is log-transformed. An exponential
    /// distribution has 0.47.
    private static let maxSkewness = 0.3

    /// Returns `nil` for a constant column.
    init?(_ feature: Feature) {
        guard feature.isVaried else { return nil }
        name = feature.name
        switch feature.cells {
        case .numbers(let tables):
            let raw = tables[0]
            let sorted = RadixSort.sorted(raw.filter { !$0.isNaN })
            let values = Self.reducingSkew(raw, sorted)
            // The transformation keeps the order.
            guard let spread = RobustSpread(sorted: Self.reducingSkew(sorted, sorted)) else { return nil }
            median = spread.median
            cells = values.map { $0.isNaN ? spread.median : $0 }
            deviation = max(spread.medianDeviation, spread.meanDeviation)
        case .categories(let codes):
            let counts = codes.counts(table: 0)
            let values = codes.codes[0]
            let missing = Double(values.count { $0 < 0 })
            cells = values.map { ($0 < 0 ? missing : Double(counts[Int($0)])) / Double(values.count) }
            median = 0
            deviation = 0
        }
    }

    /// Maps a skewed column to the logarithm of each value's distance from the dense end, in units of the median
    /// distance. Returns other columns unchanged.
    private static func reducingSkew(_ numbers: [Double], _ sorted: [Double]) -> [Double] {
        let last = sorted.count - 1
        let low = sorted[last / 10]
        let middle = sorted[sorted.count / 2]
        let high = sorted[last - last / 10]
        guard high > low else { return numbers }
        let skew = (high + low - 2 * middle) / (high - low)
        guard abs(skew) > maxSkewness else { return numbers }
        let end = skew > 0 ? sorted[0] : sorted[last]
        // If the median distance is zero, as in mostly zero counts, use the interdecile range instead.
        let unit = middle != end ? abs(middle - end) : high - low
        return numbers.map { number in
            let distance = log1p(abs(number - end) / unit)
            return skew > 0 ? distance : -distance
        }
    }

    func deviations(_ index: Int) -> Double { deviation > 0 ? abs(cells[index] - median) / deviation : 0 }
}
