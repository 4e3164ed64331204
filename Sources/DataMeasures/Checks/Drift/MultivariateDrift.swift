internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis
internal import Statistics
internal import TableIO

/// `drift.multivariate`: trains a domain classifier to distinguish a split from the training split or the reference.
///
/// This finds shifts that no single column shows (Rabanser, Günnemann, Lipton 2019). Gradient-boosted trees use all
/// columns and are scored by ROC AUC in 5-fold cross-validation, where 0.5 means indistinguishable. Texts contribute
/// their length, word count and mean word length. At most 4,000 rows per side are sampled, by hash.
///
/// In a split by group, a group's rows share a fold, and the interval counts groups. In a split by time any trend gives
/// a row away, so the result is only reported.
struct MultivariateDrift: Check {
    let id = "drift.multivariate"
    let title = "Distribution shift"
    let approach = CheckApproach.estimate
    let traits: Set<CheckTrait> = [.findsDrift, .describesDistribution]
    let tier = Tier.observation
    let advice = "Look at the columns that differ most. If that is not intended, split at random."

    static let warnAUC = Threshold(
        "drift.multivariate.auc_warn", 0.625,
        "ROC AUC (lower confidence bound) at which the check warns; Deepchecks uses the same limit")
    static let failAUC = Threshold(
        "drift.multivariate.auc_fail", 0.85,
        "ROC AUC (lower confidence bound) at which the check fails; most rows then reveal their split")
    var thresholds: [Threshold] { [Self.warnAUC, Self.failAUC] }

    private static let folds = 5
    private static let maxRows = 4000
    private static let minRows = 30
    private static let maxListed = 10

    /// The classifier's result for one pair of splits, on a sample of `rows` out of `totalRows`.
    private struct Comparison: Codable {
        struct Importance: Codable {
            let name: String
            /// The feature's share of the total gain.
            let share: Double
        }

        let pair: DriftPair
        let auc: ROCAUC
        let rows: Int
        let totalRows: Int
        /// The most important features.
        let top: [Importance]
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let pairs = data.driftPairs
        guard !pairs.isEmpty else { return .missingInput(.splitsOrReference) }
        try data.startEarly { try pairs.mapTogether { try sample(of: $0, data) } }
        let designs = try data.splitDesigns()
        let comparisons = try pairs.mapTogether { try comparison($0, designs[$0]?.kind, data) }.compactMap { $0 }
        let judged = comparisons.filter { designs[$0.pair]?.kind.isByTime != true }
        guard let worst = (judged.isEmpty ? comparisons : judged).max(by: { $0.auc.low < $1.auc.low }) else {
            return .skipped("a split has fewer than \(Self.minRows) rows, or there are no usable feature columns")
        }
        let caveat: Message = "measured on a sample of \(count: worst.rows) of \(count: worst.totalRows) rows"
        return .measured(
            Measurement(
                findings: judged.sorted { $0.auc.low > $1.auc.low }.map { finding($0, designs[$0.pair], data) },
                overview: [finding(worst, nil, data)].summary
                    + (verdict(worst.auc, data) > .pass ? ", as is usual in a split by time" : ""),
                caveats: worst.rows < worst.totalRows ? [caveat] : [],
                values: ["pairs": table.values(comparisons), "folds": .integer(Self.folds)],
                figures: comparisons.map(chart), possibleCauses: ["drift.columns", "drift.vocabulary"]))
    }

    private func verdict(_ auc: ROCAUC, _ data: PartitionedData) -> Verdict {
        Verdict(fails: auc.low >= data[Self.failAUC], warns: auc.low >= data[Self.warnAUC])
    }

    private func finding(_ comparison: Comparison, _ design: SplitDesign?, _ data: PartitionedData) -> Finding {
        let (pair, auc, verdict) = (comparison.pair, comparison.auc, verdict(comparison.auc, data))
        let features = Self.phrases(for: comparison.top.prefix(3).map(\.name), text: data.roles.text?.column)
        let statement: Message =
            verdict == .pass
            ? "a classifier cannot distinguish \(pair.other) from \(pair.base)"
            : "the rows of \(pair.other) look different from those of \(pair.base), mainly in \(features)"
        let interval = "\(Wording.decimal(auc.low)) – \(Wording.decimal(auc.high))"
        return data.finding(
            verdict, .init(auc.value, unit: "AUC"), in: pair.tables, statement: statement,
            advice: Message("Compare these columns between the splits. \(design.adviceOnShift)")
        ).with(statistic: "AUC \(Wording.decimal(auc.value)), \(interval)")
    }

    /// Names the features. Those that measure the text count as one, which comes last.
    private static func phrases(for features: [String], text: String?) -> Message {
        let ofText: [String] = text.map { textFeatures($0) } ?? []
        var phrases: [Message] = features.filter { !ofText.contains($0) }.map { Message("'\($0)'") }
        if let text, phrases.count < features.count {
            phrases.append(Message("the length of the texts or words in '\(text)'"))
        }
        return Message(series: phrases)
    }

    private static func textFeatures(_ column: String) -> [String] {
        ["\(column) (bytes)", "\(column) (words)", "\(column) (bytes a word)"]
    }

    private func comparison(_ pair: DriftPair, _ kind: SplitKind?, _ data: PartitionedData) throws -> Comparison? {
        guard let (kinds, sample) = try sample(of: pair, data) else { return nil }
        let group: String? = if case .byGroup(let column) = kind { column } else { nil }
        return try sample.result("\(id).\(pair.tables[0])+\(pair.tables[1])") {
            comparison(pair, $0, $0.features(kinds.filter { $0.name != group }, in: pair.tables), group: group)
        }.get()
    }

    private func sample(
        of pair: DriftPair, _ data: PartitionedData
    ) throws -> ([(name: String, kind: FeatureKind)], Gathered<RowSample>)? {
        let tables = pair.tables
        guard tables.allSatisfy({ data.outline.tables[$0].rowCount >= Self.minRows }) else { return nil }
        let name = "\(id).\(tables[0])+\(tables[1])"
        // A process holds one part, so its rows are hashed once for both sides, by the columns that they share.
        var hashes: [[UInt64]]?
        let populations = tables.indices.map { side in
            Population(name: "\(name).\(side)", table: tables[side]) { part in
                hashes = hashes ?? CanonicalOrder.hashes(tables.map { part.input[table: $0].table })
                return Population.Candidates(hashes: hashes![side])
            }
        }
        return try together {
            try data.featureKinds(in: tables, label: false)
        } _: {
            try data.sample(
                name, from: data.haveSameColumns(tables) ? tables.map { .rows(of: $0) } : populations,
                limit: Self.maxRows)
        }
    }

    private func comparison(_ pair: DriftPair, _ sample: RowSample, _ features: [Feature], group: String?)
        -> Comparison?
    {
        let data = sample.data
        let tables = zip(pair.tables, sample.rows).map { data.input[table: $0].taking($1, name: "").table }
        let hashes = CanonicalOrder.hashes(tables)
        let rows = hashes.indices.flatMap { side in hashes[side].indices.map { (side: side, row: $0) } }
            .sorted { (hashes[$0.side][$0.row], $0.side) < (hashes[$1.side][$1.row], $1.side) }
        var columns = features.map { (name: $0.name, cells: $0.binned(at: rows)) }
        if let text = data.roles.text?.column, tables.allSatisfy({ $0[text] != nil }) {
            columns += Self.textCells(text, tables.map { $0[text]! }, rows)
        }
        guard !columns.isEmpty else { return nil }
        let binned = BinnedFeatures(columns.map(\.cells))
        let isOther = rows.map { $0.side == 1 }
        // Assign folds round-robin in hash order, so that duplicate rows are spread across folds.
        let groups = group.map { name in ValueCodes(tables.map { $0[name]! }).ordered().codes }
        let folds = groups.map { Self.folds(of: rows, groups: $0) } ?? rows.indices.map { $0 % Self.folds }
        let models = parallelMap(Self.folds, threads: data.settings.threads) { fold in
            BoostedTrees(binned, rows: rows.indices.filter { folds[$0] != fold }, isPositive: isOther)
        }
        let scores = rows.indices.map { models[folds[$0]].score(binned, $0) }
        guard var auc = ROCAUC(scores, isPositive: isOther) else { return nil }
        if let counts = groups?.map({ Double(Set($0).count) }) {
            auc = ROCAUC(area: auc.value, positives: counts[1], negatives: counts[0])
        }
        let gains = columns.indices.map { column in models.reduce(0) { $0 + $1.gains[column] } }
        let total = max(1e-300, gains.reduce(0, +))
        let top = gains.indices.filter { gains[$0] > 0 }.sorted { (gains[$1], $0) < (gains[$0], $1) }
        return Comparison(
            pair: pair, auc: auc, rows: rows.count, totalRows: sample.available.reduce(0, +),
            top: top.prefix(Self.maxListed).map { .init(name: columns[$0].name, share: gains[$0] / total) })
    }

    /// Deals the groups of each side out to the folds in turn.
    private static func folds(of rows: [(side: Int, row: Int)], groups: [[Int32]]) -> [Int] {
        let numbers = groups.map { Dictionary(uniqueKeysWithValues: zip(Set($0).sorted(), 0...)) }
        return rows.map { numbers[$0.side][groups[$0.side][$0.row]]! % folds }
    }

    private static func textCells(
        _ name: String, _ columns: [Column], _ rows: [(side: Int, row: Int)]
    ) -> [(name: String, cells: [UInt8])] {
        let texts = columns.map { $0.asText() }
        let shapes = rows.map { location -> (bytes: Double, words: Double) in
            let text = texts[location.side]
            var words = 0.0
            var isInWord = false
            for byte in text.cell(location.row) {
                if byte > 0x20, !isInWord { words += 1 }
                isInWord = byte > 0x20
            }
            return (Double(text.range(location.row).count), words)
        }
        let names = textFeatures(name)
        return [
            (names[0], BinnedFeatures.binned(shapes.map(\.bytes))),
            (names[1], BinnedFeatures.binned(shapes.map(\.words))),
            (names[2], BinnedFeatures.binned(shapes.map { $0.bytes / max(1, $0.words) })),
        ]
    }

    private var table: FindingTable<Comparison> {
        [
            .group(DriftPair.table) { $0.pair },
            .number("auc") { $0.auc.value },
            .interval("interval") { ($0.auc.low, $0.auc.high) },
            .count("rows") { $0.rows },
            .count("of_rows") { $0.totalRows },
            .json("features") { .list($0.top.map { ["feature": .text($0.name), "share": .number($0.share)] }) },
        ]
    }

    private func chart(_ comparison: Comparison) -> Figure {
        .pairedBars(
            PairedBars(
                title: "Features that distinguish \(comparison.pair.other) from \(comparison.pair.base)",
                series: ["Share of total gain"],
                bars: comparison.top.map { PairedBars.Bar(label: $0.name, shares: [$0.share]) }))
    }
}

extension PartitionedData {
    /// Whether the tables are splits whose rows get the same hashes separately as together.
    fileprivate func haveSameColumns(_ tables: [Int]) -> Bool {
        guard tables.allSatisfy({ $0 < splits.count }) else { return false }
        return splits[tables[0]].columns.elementsEqual(splits[tables[1]].columns) {
            ($0.name, $0.type) == ($1.name, $1.type)
        }
    }
}
