internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import Statistics
internal import TableIO

/// `pairs.correlation`: finds correlated and redundant columns in the training split.
///
/// - Two numeric columns get Pearson's and Spearman's correlations, with a t-test.
/// - Two categorical columns get Cramér's V (Bergsma's correction), with a chi-square test.
/// - A mixed pair gets the correlation ratio (eta), with an F-test.
/// - Every pair gets mutual information in nats. Numeric columns with more than ten values are binned into deciles.
/// - Numeric columns get variance inflation factors, computed on complete rows.
///
/// Missing values are dropped pairwise. P-values are also reported adjusted over all pairs (Benjamini–Hochberg). At
/// most 100,000 rows are sampled, by hash.
struct CorrelatedColumns: Check {
    let id = "pairs.correlation"
    let title = "Correlated columns"
    let approach = CheckApproach.estimate
    let problemTitle = "A column that repeats the target or another column"
    let traits: Set<CheckTrait> = [.describesDistribution]
    let advice = "Keep one column of each pair."

    static let warnStrength = Threshold(
        "pairs.correlation.warn", 0.99,
        "absolute correlation, correlation ratio or Cramér's V at which two columns count as redundant")
    var thresholds: [Threshold] { [Self.warnStrength] }

    private static let maxRows = 100_000
    private static let maxColumns = 100
    private static let maxCategories = 100
    private static let maxListed = 1000
    private static let maxChartedColumns = 14

    private struct Pair: Sendable {
        let a: Int
        let b: Int
        let measures: [Association]

        /// The largest measure, excluding mutual information, which is on a different scale.
        var strongest: Association? {
            measures.filter { $0.kind != "mutual_information" }.max { abs($0.value) < abs($1.value) }
        }
        var strength: Double { abs(strongest?.value ?? 0) }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let train = data.trainingSplit
        guard data.splits[train].rowCount > 2 else { return .skipped("there are fewer than three rows") }
        try data.startEarly { try data.sampleInPlace(from: .rows(of: train), limit: Self.maxRows) }
        let (redundant, (kinds, sample)) = try together {
            try RedundantColumns(data, split: train)
        } _: {
            let kinds = try data.featureKinds(in: [train], label: true).filter {
                if case .categories(let count) = $0.kind { count <= Self.maxCategories } else { true }
            }
            let names = Set(kinds.map(\.name))
            let sample = try data.sample(id, from: [.rows(of: train)], limit: Self.maxRows, columns: names)
            // A sample is sent once a result is asked of it. Waiting for the redundant columns would cost a pass.
            try data.startEarly { sample.result("\(id).available") { $0.available } }
            return (kinds, sample)
        }
        return try sample.result(id) { measure($0, kinds, redundant) }.get()
    }

    private func measure(
        _ sample: RowSample, _ kinds: [(name: String, kind: FeatureKind)], _ redundant: RedundantColumns
    ) -> CheckOutcome {
        let data = sample.data
        let rows = sample.rows[0]
        let available = sample.available[0]
        let split = data.splits[data.trainingSplit]
        var columns = [PairedColumn]()
        var unread = kinds[...]
        while case let next = unread.prefix(Self.maxColumns - columns.count), !next.isEmpty {
            columns += sample.features(Array(next), in: [data.trainingSplit], PairedColumn.init)
            unread.removeFirst(next.count)
        }
        let comparable =
            columns.count + sample.features(Array(unread), in: [data.trainingSplit]) { $0.isVaried }.count { $0 }
        let identical = redundant.identical
        let recoded = redundant.recoded
        guard columns.count > 1 || !identical.isEmpty else {
            return .skipped("fewer than two numeric or categorical columns have more than one value")
        }
        let known = CompleteCorrelations(columns)
        let indexPairs = columns.indices.flatMap { a in columns.indices.filter { $0 > a }.map { (a, $0) } }
        let pairs = parallelMap(indexPairs.count, threads: data.settings.threads) { [columns] index in
            let (a, b) = indexPairs[index]
            return Pair(a: a, b: b, measures: Association.all(columns[a], columns[b], known: known))
        }.sorted { ($1.strength, $0.a, $0.b) < ($0.strength, $1.a, $1.b) }
        let correlated = pairs.filter { $0.strength >= data[Self.warnStrength] }
        let inflation = Self.inflation(columns, known)
        // Features often follow from one another, as a total does from its parts. That harms no model.
        let related = recoded + correlated.map { (columns[$0.a].name, columns[$0.b].name) }
        let targets = Set(data.schema.targetColumns + [data.labelColumn].compactMap { $0 })
        let notable = (identical + related).filter { targets.contains($0.0) || targets.contains($0.1) }
        var caveats: [Message] = []
        if rows.count < available {
            caveats.append("a sample of \(count: rows.count) of \(count: available) rows was measured")
        }
        if columns.count < comparable {
            caveats.append("only the first \(count: columns.count) of \(count: comparable) columns were compared")
        }
        let table = Association.table
        return .measured(
            Measurement(
                findings: findings(
                    withTarget: notable, identical: identical.filter { pair in !notable.contains { $0 == pair } }, data),
                overview: overview(recoded, correlated, pairs), caveats: caveats,
                values: [
                    "split": .text(split.name), "rows": .integer(rows.count),
                    "of_rows": .integer(available), "columns": .integer(columns.count),
                    "of_columns": .integer(comparable),
                    "pairs": table.values(Association.adjusted(pairs.flatMap(\.measures)).prefix(Self.maxListed)),
                    "identical": .list(identical.map { [.text($0.0), .text($0.1)] }),
                    "recoded": .list(recoded.map { [.text($0.0), .text($0.1)] }),
                    "vif": .object(inflation.map { .init(name: $0.name, value: ReportValue($0.factor)) }),
                ],
                examples: examples(identical, recoded, correlated, data),
                figures: [
                    table.figure("Most correlated columns", pairs.prefix(30).compactMap(\.strongest)),
                    heatMap(columns, pairs),
                ], possibleCauses: notable.isEmpty ? [] : ["leakage.target", "leakage.shortcuts"]))
    }

    /// - Parameter identical: The identical pairs of which neither column is a target.
    private func findings(
        withTarget: [RedundantColumns.Pair], identical: [RedundantColumns.Pair], _ data: MeasuredData
    ) -> [Finding] {
        func column(_ a: String, _ b: String) -> String { [a, b].sorted().joined(separator: ", ") }
        let repeatedTargets = withTarget.map { a, b in
            data.finding(
                .warn, .whole, column: column(a, b),
                statement: "'\(a)' and '\(b)' say nearly the same, and one is the target",
                advice: "Check whether the other column is derived from the target. If so, do not train on it.")
        }
        let split = data.splits[data.trainingSplit].name
        let repeatedFeatures = identical.map { a, b in
            data.finding(
                .warn, .whole, column: column(a, b),
                statement: data.splits.count == 1
                    ? "'\(a)' and '\(b)' are equal in every row"
                    : "'\(a)' and '\(b)' are equal in every row of \(split)",
                advice: "Keep one column of each identical pair, and check whether a join or a copy put it there."
            ).with(tier: .observation)
        }
        return repeatedTargets + repeatedFeatures
    }

    /// The variance inflation factors of the numeric columns, or `nil` for perfect collinearity or too few rows.
    private static func inflation(_ columns: [PairedColumn], _ known: CompleteCorrelations) -> [(
        name: String, factor: Double?
    )] {
        let numeric = columns.compactMap { column in column.numbers.map { (column.name, $0) } }
        guard numeric.count > 1 else { return [] }
        let incomplete = columns.filter(\.hasMissing).compactMap(\.numbers)
        let complete = numeric[0].1.indices.filter { row in incomplete.allSatisfy { !$0[row].isNaN } }
        guard complete.count > numeric.count + 1 else { return numeric.map { ($0.0, nil) } }
        let isComplete = complete.count == numeric[0].1.count
        let kept = numeric.map { entry in
            (name: entry.0, cells: isComplete ? entry.1 : complete.map { entry.1[$0] })
        }.filter { entry in entry.cells.contains { $0 != entry.cells[0] } }
        let correlations =
            isComplete && kept.count == numeric.count ? known.pearson : Correlation.matrix(kept.map(\.cells))
        return zip(kept, Correlation.varianceInflationFactors(correlations: correlations)).map { ($0.name, $1) }
    }

    private func overview(_ redundant: [(String, String)], _ correlated: [Pair], _ pairs: [Pair]) -> String {
        var parts: [String] = []
        if let first = redundant.first {
            parts.append(
                "\(Wording.count(redundant.count, "pair")) of redundant columns, such as "
                    + "'\(first.0)' and '\(first.1)'")
        }
        if let strongest = (correlated.first ?? pairs.first)?.strongest {
            parts.append(
                "'\(strongest.a)' and '\(strongest.b)' are the most correlated (\(strongest.kind) "
                    + "\(Wording.decimal(strongest.value)))")
        }
        return parts.isEmpty ? "there are no columns to compare" : parts.joined(separator: "; ")
    }

    private func examples(
        _ identical: [(String, String)], _ recoded: [(String, String)], _ correlated: [Pair], _ data: MeasuredData
    ) -> [ReportValue] {
        let named =
            identical.map { ($0, "equal in every row") } + recoded.map { ($0, "values map one to one") }
            + correlated.compactMap { pair in
                pair.strongest.map { (($0.a, $0.b), "\($0.kind) \(Wording.decimal($0.value, 4))") }
            }
        return named.prefix(data.settings.exampleLimit).map {
            ["a": .text($0.0.0), "b": .text($0.0.1), "what": .text($0.1)]
        }
    }

    private func heatMap(_ columns: [PairedColumn], _ pairs: [Pair]) -> Figure {
        // Show the columns of the strongest pairs.
        var shown: [Int] = []
        for index in pairs.flatMap({ [$0.a, $0.b] })
        where shown.count < Self.maxChartedColumns && !shown.contains(index) {
            shown.append(index)
        }
        shown.sort()
        var cells: [Int: Association] = [:]
        for pair in pairs { cells[pair.a * columns.count + pair.b] = pair.strongest }
        let grid = shown.map { a in
            shown.map { b in a == b ? nil : cells[min(a, b) * columns.count + max(a, b)]?.value }
        }
        return .heatMap(
            HeatMap(
                title: "Correlation matrix (strongest measure per pair)",
                rows: shown.map { columns[$0].name }, columns: shown.map { columns[$0].name }, values: grid,
                words: grid.map { $0.map { Wording.decimal($0, 2) } }))
    }
}
