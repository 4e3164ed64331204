internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO
internal import TextSimilarity

/// `duplicates.near`: finds texts within a split that are near duplicates or are contained in a longer text.
///
/// Near duplicates have a shingle Jaccard similarity of at least 0.8, which includes identical texts. A text is
/// contained in a longer one if that has 90 % of its shingles. Candidates come from MinHash and winnowing and are
/// verified against their shingles (64-bit hashes), so every reported pair meets its threshold. Repeated stock
/// phrases are counted, but raise no alarm. The check only warns, unless the user sets `maxSurplus`.
///
/// A class here is a set of identical texts, not a label. A cluster is a set of classes linked as near duplicates.
struct NearDuplicates: Check {
    let id = "duplicates.near"
    let title = "Near duplicates"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = [.comparesTexts, .findsDuplicates]
    let likeness: Likeness? = .edited
    let advice = "Compare them. If their differences do not matter, keep one of each."

    static let maxSurplus = Threshold(
        "duplicates.near.surplus_fail", 1,
        "share of redundant rows above which the check fails; by default it only warns, because data such as "
            + "questions on one story is built from similar texts")
    static let warnSurplus = Threshold(
        "duplicates.near.surplus_warn", 0.02,
        "share of redundant or contained rows at which the check warns; most collections of texts have a few",
        within: 0...1)
    var thresholds: [Threshold] { [Self.warnSurplus, Self.maxSurplus] }

    private struct ClusterCounts {
        let split: Int
        let similar: SimilarWithinSplit
        let clusters: GroupCount
        /// The number of clusters with more than one label.
        let conflicting: Int
        /// Whether most clusters have several labels, as when each word of a sentence is rated, or a story has
        /// several questions.
        let areSeparateExamples: Bool

        var surplus: Int { clusters.rows - clusters.groups }
        var equalSurplus: Int { similar.equalSurplus }
        var containedRows: Int { similar.containedRows }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        try data.startEarly(data.reasonRowsAreVotes)
        return try data.ifProse(measureProse)
    }

    private func measureProse(_ data: PartitionedData) throws -> CheckOutcome {
        if let reason = try data.reasonRowsAreVotes() { return .skipped(reason) }
        if !data.schema.comparesTargets { try data.startEarly(data.repeatedStockPhrases) }
        let similar = SimilarClasses(data, scope: data.duplicateScope)
        let counts = try counts(similar, data)
        let isOversized = try similar.hasOversizedBuckets.get()
        let ranked = counts.sorted { (share($0, data), $0.containedRows) > (share($1, data), $1.containedRows) }
        let isClean = counts.allSatisfy { $0.surplus == 0 && $0.containedRows == 0 }
        let stock =
            counts.contains { $0.equalSurplus > 0 } && !data.schema.comparesTargets
            ? try data.repeatedStockPhrases() : counts.map { _ in 0 }
        let distinctive = zip(counts, stock).map { max(0, $0.surplus - $1) }
        let extent = zip(distinctive, counts).map { $0 + $1.containedRows }
        // Data about entailment has the same texts in both orders on purpose.
        let mayRepeat = data.roles.textIsAnswer || data.schema.shape == .texts
        var findings = ranked.map { count in
            let split = count.split
            let rows = Double(data.splits[split].rowCount)
            let verdict = Verdict(
                fails: !mayRepeat && !count.areSeparateExamples
                    && Double(distinctive[split]) > data[Self.maxSurplus] * rows,
                warns: extent[split] > 0 && Double(extent[split]) >= data[Self.warnSurplus] * rows)
            return data.finding(
                verdict, rows: extent[split], in: [split],
                statement: statement(count, stockPhrases: stock[split], data),
                advice: specificAdvice(count, data))
        }
        let examples = try findings.quoteRows {
            isClean ? [] : try ranked[$0].similar.examples.reported("\(id).examples.\(ranked[$0].split)", similar, data)
        }
        let table = table(data, hasAllPairs: !isOversized)
        return .measured(
            Measurement(
                findings: findings,
                overview: isClean ? "no near duplicates within a split" : findings[0].statement.text,
                caveats: isOversized ? [SimilarityMethod.incompleteCount] : [],
                values: [
                    "splits": table.values(counts),
                    "method": SimilarityMethod.reported(hasOversizedBuckets: isOversized),
                ],
                examples: examples,
                figures: [table.figure("Near duplicates by split", counts)],
                // Exact duplicates are the cause if the rest would pass.
                extent: zip(extent, data.splits).map { max(0, $0 - Int(data[Self.warnSurplus] * Double($1.rowCount))) },
                possibleCauses: ["duplicates.exact"],
                rows: try data.flaggedRows { whole in
                    let similar = whole.similarRows(whole.duplicateScope)
                    let graph = SimilarityGraph(similar, labels: nil)
                    return whole.splits.indices.flatMap { flaggedRows(similar, graph, $0) }
                }))
    }

    private func flaggedRows(_ similar: SimilarRows, _ graph: SimilarityGraph, _ split: Int) -> [FlaggedRow] {
        let clusters = SimilarClusters(similar, splits: [split])
        let isContained = graph.containedClasses(in: split)
        let near = FlaggedRow.Reason("near")
        let contained = FlaggedRow.Reason("contained")
        var rows: [FlaggedRow] = []
        for (row, textClass) in similar.classOfRow[split].enumerated() where textClass >= 0 {
            if let cluster = clusters.duplicateCluster(textClass) {
                rows.append(FlaggedRow(split: split, row: row, reason: near, group: .init(cluster, scope: split)))
            }
            if isContained[Int(textClass)] { rows.append(FlaggedRow(split: split, row: row, reason: contained)) }
        }
        return Representatives(
            classOfRow: similar.classOfRow[split], near: similar.near.map { ($0.a, $0.b) },
            contained: similar.contained.map { ($0.a, $0.b) }
        ).marking(rows)
    }

    private func counts(_ similar: SimilarClasses, _ data: PartitionedData) throws -> [ClusterCounts] {
        let splits = data.splits.indices
        let within = similar.graph.reduce("\(id).within") { [limit = data.settings.exampleLimit] graph in
            splits.map { SimilarWithinSplit(graph, split: $0, exampleLimit: limit) }
        }
        let (isContinuous, clusters) = try together(data.labelIsContinuous) {
            try splits.mapTogether { split in
                try similar.clusters(in: [split])
                    .reduce("\(id).clusters.\(split)") { ClustersWithinSplit($0, split: split) }.get()
            }
        }
        return try within.get().enumerated().map { split, similar in
            ClusterCounts(
                split: split, similar: similar, clusters: clusters[split].repeated,
                conflicting: isContinuous ? 0 : clusters[split].conflicting,
                areSeparateExamples: 4 * clusters[split].conflicting > 3 * clusters[split].repeated.groups)
        }
    }

    private func share(_ count: ClusterCounts, _ data: PartitionedData) -> Double {
        Double(count.surplus) / Double(max(1, data.splits[count.split].rowCount))
    }

    private func statement(_ count: ClusterCounts, stockPhrases: Int, _ data: PartitionedData) -> Message {
        let split = data.splits[count.split]
        let texts = Message(
            "\(count: count.surplus) of \(count: split.rowCount) text\(plural: split.rowCount) in \(split.name)")
        let repeats =
            count.surplus == 1 ? Message("\(texts) is a near duplicate") : Message("\(texts) are near duplicates")
        let equal = count.equalSurplus
        var clauses = [equal > 0 ? Message("\(repeats) (\(count: equal) with the same words)") : repeats]
        if count.containedRows > 0 {
            clauses.append(Message("\(count: count.containedRows) contained in a longer text"))
        }
        if count.conflicting > 0 {
            clauses.append(
                Message("\(count: count.conflicting) cluster\(plural: count.conflicting) with conflicting labels"))
        }
        if stockPhrases > 0 { clauses.append(Message("stock phrases account for \(count: stockPhrases)")) }
        return clauses.joined(by: "; ")
    }

    private func specificAdvice(_ count: ClusterCounts, _ data: PartitionedData) -> Message {
        if data.roles.textIsAnswer {
            return "Several recordings have nearly the same transcript. Make sure that none was uploaded twice."
        }
        if count.areSeparateExamples {
            return "Most of these texts have different labels. If they are separate examples, such as questions on one "
                + "story, keep them, and keep each cluster in one split."
        }
        return "Keep one text from each cluster, or the longer text if one contains the other. Review clusters "
            + "with conflicting labels first."
    }

    private func table(_ data: PartitionedData, hasAllPairs: Bool) -> FindingTable<ClusterCounts> {
        [
            .text("split", heading: "Split") { data.splits[$0.split].name },
            .text("variant") { _ in "near" },
            .count("groups", heading: "Clusters") { $0.clusters.groups },
            .count("rows", heading: "Rows") { $0.clusters.rows },
            .count("surplus_rows", heading: "Redundant rows") { $0.surplus },
            .count("equal_surplus_rows", heading: "Identical") { $0.equalSurplus },
            .count("pairs") { hasAllPairs ? $0.similar.pairs.value : nil },
            .count("conflicting_groups", heading: "Clusters with conflicting labels") { $0.conflicting },
            .count("contained_rows", heading: "Contained in a longer text") { $0.containedRows },
            .proportion("surplus_interval", heading: "Duplicate rate") {
                ($0.surplus, of: data.splits[$0.split].rowCount)
            },
            .proportion("contained_interval") { ($0.containedRows, of: data.splits[$0.split].rowCount) },
        ]
    }
}
