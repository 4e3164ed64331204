internal import DatasetReader
internal import TableIO

/// `duplicates.near`: finds texts within a split that are near duplicates or are contained in a longer text.
///
/// Near duplicates have a shingle Jaccard similarity of at least 0.8, which includes identical texts. A text is
/// contained in a longer one if that has 90 % of its shingles. Candidates come from MinHash and winnowing and are
/// verified against their shingles (64-bit hashes), so every reported pair meets its threshold.
///
/// A class here is a set of identical texts, not a label. A cluster is a set of classes linked as near duplicates.
struct NearDuplicates: InMemoryCheck {
    let id = "duplicates.near"
    let title = "Near duplicates"

    static let maxSurplus = Threshold(
        "duplicates.near.surplus_fail", 0.1,
        "share of redundant rows above which the check fails; so many duplicates skew every metric")
    var thresholds: [Threshold] { [Self.maxSurplus] }

    private struct ClusterCounts {
        let split: Int
        var clusters = 0
        var rows = 0
        var pairs = 0
        /// The number of redundant rows that repeat another word for word.
        var equalSurplus = 0
        /// The number of clusters with more than one label.
        var conflicting = 0
        var containedRows = 0
        var surplus: Int { rows - clusters }
    }

    func measure(_ data: MeasuredData) -> Finding {
        guard let similar = data.similarRows else { return .skipped(data.reasonForNoProse ?? data.reasonForNoTexts) }
        if let reason = data.reasonRowsAreVotes { return .skipped(reason) }
        let labels = data.classCodes
        let counts = data.splits.indices.map { count(similar, labels, $0) }
        let worst = counts.max { (share($0, data), $0.containedRows) < (share($1, data), $1.containedRows) }!
        let isClean = counts.allSatisfy { $0.surplus == 0 && $0.containedRows == 0 }
        let verdict: Verdict =
            isClean ? .pass : share(worst, data) > data[Self.maxSurplus] && !data.roles.textIsAnswer ? .fail : .warn
        let table = table(data, similar)
        return .measured(
            Measurement(
                verdict: verdict,
                summary: isClean ? "no near duplicates within a split" : summary(worst, data),
                advice: data.roles.textIsAnswer
                    ? "Several recordings have nearly the same transcript. Make sure that none was uploaded twice."
                    : "Keep one text from each cluster, or the longer text if one contains the other. Review clusters "
                        + "with conflicting labels first.",
                values: ["splits": table.values(counts), "method": SimilarityMethod.reported(similar)],
                examples: isClean ? [] : examples(worst, data, similar),
                figures: [table.figure("Near duplicates by split", counts)],
                rows: { data.splits.indices.flatMap { flaggedRows(similar, $0) } }))
    }

    private func flaggedRows(_ similar: SimilarRows, _ split: Int) -> [FlaggedRow] {
        let clusters = SimilarClusters(similar, splits: [split])
        let isContained = similar.containedClasses(in: split)
        let (near, contained) = (FlaggedRow.Reason("near"), FlaggedRow.Reason("contained"))
        var seen: Set<FlaggedRow.Group> = []
        var rows: [FlaggedRow] = []
        for (row, textClass) in similar.classOfRow[split].enumerated() where textClass >= 0 {
            let group = clusters.duplicateCluster(textClass).map { FlaggedRow.Group($0, scope: split) }
            // The first row of a cluster stays even if it is contained, because the longer text may be surplus.
            let isSurplus = group.map { !seen.insert($0).inserted } ?? true
            if let group {
                rows.append(FlaggedRow(split: split, row: row, reason: near, group: group, isSurplus: isSurplus))
            }
            if isContained[Int(textClass)] {
                rows.append(FlaggedRow(split: split, row: row, reason: contained, isSurplus: isSurplus))
            }
        }
        return rows
    }

    private func count(_ similar: SimilarRows, _ labels: ValueCodes?, _ split: Int) -> ClusterCounts {
        let sizes = similar.sizes[split]
        let clusters = SimilarClusters(similar, splits: [split])
        var count = ClusterCounts(split: split)
        (count.clusters, count.rows) = clusters.repeated
        for size in sizes.lazy.map(Int.init) where size > 1 {
            count.pairs += size * (size - 1) / 2
            count.equalSurplus += size - 1
        }
        for pair in similar.near { count.pairs += Int(sizes[Int(pair.a)]) * Int(sizes[Int(pair.b)]) }
        let isContained = similar.containedClasses(in: split)
        count.containedRows = sizes.indices.reduce(0) { $0 + (isContained[$1] ? Int(sizes[$1]) : 0) }
        count.conflicting =
            LabelConflicts.groups(labels, similar.classOfRow, [split], clusters.duplicateCluster).conflicting
        return count
    }

    private func share(_ count: ClusterCounts, _ data: MeasuredData) -> Double {
        Double(count.surplus) / Double(max(1, data.splits[count.split].rowCount))
    }

    private func summary(_ worst: ClusterCounts, _ data: MeasuredData) -> String {
        let split = data.splits[worst.split]
        let rows = "\(Wording.count(worst.surplus)) of \(Wording.count(split.rowCount, "text")) in \(split.name) "
        let repeats = rows + (worst.surplus == 1 ? "is a near duplicate" : "are near duplicates")
        let equal = worst.equalSurplus > 0 ? " (\(Wording.count(worst.equalSurplus)) word for word)" : ""
        let contained =
            worst.containedRows > 0
            ? "; \(Wording.count(worst.containedRows)) contained in a longer text"
            : ""
        let conflicts =
            worst.conflicting > 0
            ? "; \(Wording.count(worst.conflicting, "cluster")) with conflicting labels"
            : ""
        return repeats + equal + contained + conflicts
    }

    private func table(_ data: MeasuredData, _ similar: SimilarRows) -> FindingTable<ClusterCounts> {
        [
            .text("split", heading: "Split") { data.splits[$0.split].name },
            .text("variant") { _ in "near" },
            .count("groups", heading: "Clusters") { $0.clusters },
            .count("rows", heading: "Rows") { $0.rows },
            .count("surplus_rows", heading: "Redundant rows") { $0.surplus },
            .count("equal_surplus_rows", heading: "Identical") { $0.equalSurplus },
            .count("pairs") { similar.hasOversizedBuckets ? nil : $0.pairs },
            .count("conflicting_groups", heading: "Clusters with conflicting labels") { $0.conflicting },
            .count("contained_rows", heading: "Contained in a longer text") { $0.containedRows },
            .proportion("surplus_interval", heading: "Duplicate rate") {
                ($0.surplus, of: data.splits[$0.split].rowCount)
            },
            .proportion("contained_interval") { ($0.containedRows, of: data.splits[$0.split].rowCount) },
        ]
    }

    private func examples(_ worst: ClusterCounts, _ data: MeasuredData, _ similar: SimilarRows) -> [ReportValue] {
        SimilarExamples.of(
            data, similar, from: worst.split, other: worst.split, limit: data.settings.exampleLimit)
    }
}
