internal import DatasetReader
internal import TableIO

/// `leakage.near_overlap`: finds texts that are near duplicates of, or contained in, a text of another split.
///
/// Matching works as in `duplicates.near`, by the overlap of shingles. Identical texts are included, and are also
/// counted in `equal_rows`. A class here is a set of identical texts, not a label.
struct NearOverlap: InMemoryCheck {
    let id = "leakage.near_overlap"
    let title = "Near duplicates across splits"

    static let failShare = Threshold(
        "leakage.near_overlap.rows_fail", 0.01,
        "share of a split's rows with a near duplicate in another split above which the check fails; a few "
            + "short texts match by chance")
    var thresholds: [Threshold] { [Self.failShare] }

    /// Counts the rows of the split `from` that have a near duplicate in the split `other`.
    private struct Overlap {
        let from: Int
        let other: Int
        var rows = 0
        var equalRows = 0
        /// The number of further rows that have no near duplicate, but are contained in a longer text.
        var containedRows = 0
        var pairs = 0
        var conflicting = 0
    }

    func measure(_ data: MeasuredData) -> Finding {
        guard data.splits.count > 1 else { return .missingInput(.splits) }
        guard let similar = data.similarRows else { return .skipped(data.reasonForNoProse ?? data.reasonForNoTexts) }
        let overlaps = data.splitPairs.map { overlap(data, similar, $0.from, $0.other) }
        let worst = overlaps.max { rank($0, data) < rank($1, data) }!
        let isClean = overlaps.allSatisfy { $0.rows == 0 && $0.containedRows == 0 }
        let verdict: Verdict =
            isClean ? .pass : share(worst, data) > data[Self.failShare] && !data.roles.textIsAnswer ? .fail : .warn
        let table = table(data, similar)
        return .measured(
            Measurement(
                verdict: verdict,
                summary: isClean ? "no near duplicates across splits" : summary(worst, data),
                advice: advice(worst, data),
                values: [
                    "pairs": table.values(overlaps),
                    "method": SimilarityMethod.reported(similar),
                ],
                examples: isClean
                    ? []
                    : SimilarExamples.of(
                        data, similar, from: worst.from, other: worst.other, limit: data.settings.exampleLimit),
                figures: [table.figure("Near duplicates shared between splits", overlaps)],
                rows: { flaggedRows(data, similar) }))
    }

    private func flaggedRows(_ data: MeasuredData, _ similar: SimilarRows) -> [FlaggedRow] {
        let clusters = SimilarClusters(similar, splits: Array(data.splits.indices))
        var rows: [FlaggedRow] = []
        for (from, other) in data.splitPairs {
            let (isNear, isContained) = (similar.nearClasses(in: other), similar.containedClasses(in: other))
            let classes = similar.classOfRow[from]
            let texts = classes.indices.filter { classes[$0] >= 0 }
            rows += data.leakedRows(texts.filter { isNear[Int(classes[$0])] }, from: from, in: other, kind: "near") {
                row in
                clusters.duplicateCluster(classes[row]).map { FlaggedRow.Group($0) }
            }
            let reason = FlaggedRow.Reason("contained", otherSplit: data.splits[other].name)
            for row in texts where isContained[Int(classes[row])] && !isNear[Int(classes[row])] {
                rows.append(FlaggedRow(split: from, row: row, reason: reason))
            }
        }
        return rows
    }

    private func overlap(_ data: MeasuredData, _ similar: SimilarRows, _ from: Int, _ other: Int) -> Overlap {
        let (sizes, otherSizes) = (similar.sizes[from], similar.sizes[other])
        var overlap = Overlap(from: from, other: other)
        let (isNear, isContained) = (similar.nearClasses(in: other), similar.containedClasses(in: other))
        for pair in similar.near {
            let (a, b) = (Int(pair.a), Int(pair.b))
            overlap.pairs += Int(sizes[a]) * Int(otherSizes[b]) + Int(sizes[b]) * Int(otherSizes[a])
        }
        for group in sizes.indices {
            let size = Int(sizes[group])
            if isNear[group] { overlap.rows += size }
            if otherSizes[group] > 0 { overlap.equalRows += size }
            if isContained[group], !isNear[group] { overlap.containedRows += size }
            overlap.pairs += size * Int(otherSizes[group])
        }
        overlap.conflicting = conflicting(data, similar, overlap)
        return overlap
    }

    /// Counts the rows whose label differs from that of all their near duplicates in the other split.
    private func conflicting(_ data: MeasuredData, _ similar: SimilarRows, _ overlap: Overlap) -> Int {
        guard overlap.rows > 0, let label = data.roles.label?.column, data.hasColumn(label) else { return 0 }
        let codes = data.valueCodes(label).codes
        var ownLabels: [Set<Int32>] = Array(repeating: [], count: similar.classCount)
        for (group, code) in zip(similar.classOfRow[overlap.other], codes[overlap.other]) where group >= 0 && code >= 0
        {
            ownLabels[Int(group)].insert(code)
        }
        var labels = ownLabels
        for pair in similar.near {
            labels[Int(pair.a)].formUnion(ownLabels[Int(pair.b)])
            labels[Int(pair.b)].formUnion(ownLabels[Int(pair.a)])
        }
        return zip(similar.classOfRow[overlap.from], codes[overlap.from]).count { group, code in
            group >= 0 && code >= 0 && !labels[Int(group)].isEmpty && !labels[Int(group)].contains(code)
        }
    }

    private func share(_ overlap: Overlap, _ data: MeasuredData) -> Double {
        Double(overlap.rows + overlap.containedRows) / Double(max(1, data.splits[overlap.from].rowCount))
    }

    /// Ranks overlap with the training split highest, then by share.
    private func rank(_ overlap: Overlap, _ data: MeasuredData) -> (Int, Double) {
        let share = share(overlap, data)
        return (share > 0 && overlap.other == data.trainingSplit ? 1 : 0, share)
    }

    private func summary(_ worst: Overlap, _ data: MeasuredData) -> String {
        let from = data.splits[worst.from]
        let other = data.splits[worst.other].name
        let equal = worst.equalRows > 0 ? " (\(Wording.count(worst.equalRows)) word for word)" : ""
        let rows =
            "\(Wording.count(worst.rows)) of \(Wording.count(from.rowCount)) \(from.name) texts "
            + "\(worst.rows == 1 ? "has" : "have") a near duplicate in \(other)" + equal
        let contained =
            worst.containedRows > 0
            ? "; \(Wording.count(worst.containedRows)) more contained in a longer text"
            : ""
        let conflicts =
            worst.conflicting > 0 ? "; \(Wording.count(worst.conflicting)) with another label there" : ""
        return rows + contained + conflicts
    }

    private func advice(_ worst: Overlap, _ data: MeasuredData) -> String {
        data.roles.textIsAnswer
            ? "The two splits have nearly the same transcripts. If the model must transcribe unseen sentences, split "
                + "by text as well."
            : "A model can memorise these texts. Split again and keep near duplicates together, or drop them from "
                + "\(data.splits[worst.other].name)."
    }

    private func table(_ data: MeasuredData, _ similar: SimilarRows) -> FindingTable<Overlap> {
        [
            .text("from", heading: "Split") { data.splits[$0.from].name },
            .text("in", heading: "Also in") { data.splits[$0.other].name },
            .text("variant") { _ in "near" },
            .count("rows", heading: "Rows") { $0.rows },
            .count("equal_rows", heading: "Identical") { $0.equalRows },
            .count("pairs") { similar.hasOversizedBuckets ? nil : $0.pairs },
            .count("conflicting_labels", heading: "Conflicting labels") { $0.conflicting },
            .count("contained_rows", heading: "Contained in a longer text") { $0.containedRows },
            .proportion("rows_interval", heading: "Overlap") { ($0.rows, of: data.splits[$0.from].rowCount) },
            .proportion("contained_interval") { ($0.containedRows, of: data.splits[$0.from].rowCount) },
        ]
    }
}
