internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO
internal import TextSimilarity

/// `leakage.near_overlap`: finds texts that are near duplicates of, or contained in, a text of another split.
///
/// Matching works as in `duplicates.near`, by the overlap of shingles. Identical texts are included, and are also
/// counted in `equal_rows`. A class here is a set of identical texts, not a label.
struct NearOverlap: Check {
    let id = "leakage.near_overlap"
    let title = "Near duplicates across splits"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.splits]
    let traits: Set<CheckTrait> = [.comparesSplits, .comparesTexts, .findsCopies]
    let likeness: Likeness? = .edited
    let advice = "Remove the copies outside training, or keep similar texts in one split."

    static let failShare = Threshold(
        "leakage.near_overlap.rows_fail", 0.01,
        "share of a split's rows with a near duplicate in another split above which the check fails; a few "
            + "short texts match by chance")
    var thresholds: [Threshold] { [Self.failShare] }

    private typealias Overlap = SimilarAcrossSplits

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        return try data.ifProse(measureProse)
    }

    private func measureProse(_ data: PartitionedData) throws -> CheckOutcome {
        try data.startEarly { try data.sharedStockPhrases(nil) }
        let similar = SimilarClasses(data)
        let comparesLabels = data.roles.label.map { data.hasColumn($0.column) } ?? false
        let splitPairs = data.splitPairs
        let limit = data.settings.exampleLimit
        let overlaps = try similar.graph.reduce("\(id).overlaps") { graph in
            splitPairs.map {
                Overlap(graph, from: $0.from, other: $0.other, comparesLabels: comparesLabels, exampleLimit: limit)
            }
        }.get()
        let isOversized = try similar.hasOversizedBuckets.get()
        let isClean = overlaps.allSatisfy { $0.rows == 0 && $0.containedRows == 0 }
        let extent = overlaps.map { $0.rows + $0.containedRows }
        let stock = isClean ? extent : try data.sharedStockPhrases(nil)
        let found = overlaps.indices.filter { extent[$0] > 0 }
            .sorted { rank(overlaps[$0], data) > rank(overlaps[$1], data) }
        func isLarge(_ index: Int) -> Bool {
            let rows = Double(data.splits[overlaps[index].from].rowCount)
            return Double(extent[index] - stock[index]) > data[Self.failShare] * rows
        }
        // The first overlap, which is with training if any is, decides whether the check fails.
        let mayFail = found.first.map(isLarge) == true && !data.roles.textIsAnswer
        var findings = found.map { index in
            data.finding(
                Verdict(fails: mayFail && isLarge(index), warns: true), rows: extent[index], from: overlaps[index].from,
                other: overlaps[index].other, statement: statement(overlaps[index], data),
                advice: specificAdvice(overlaps[index], data))
        }
        let examples = try findings.quoteRows {
            try overlaps[found[$0]].examples.reported("\(id).examples.\(found[$0])", similar, data)
        }
        if isClean, isOversized { findings.append(incompleteSearch) }
        let table = table(data, hasAllPairs: !isOversized)
        return .measured(
            Measurement(
                findings: findings, overview: "no near duplicates across splits",
                caveats: isOversized && !isClean ? [SimilarityMethod.incompleteCount] : [],
                values: [
                    "pairs": table.values(overlaps),
                    "method": SimilarityMethod.reported(hasOversizedBuckets: isOversized),
                ],
                examples: examples,
                figures: [table.figure("Near duplicates shared between splits", overlaps)],
                extent: extent, possibleCauses: isOversized ? [] : ["leakage.exact_overlap", "leakage.neighbours"],
                isRepairable: !isOversized && !data.roles.textIsAnswer,
                rows: try data.flaggedRows { flaggedRows($0, $0.similarRows!) }))
    }

    /// Returns the pairs of rows of an undivided dataset that are near duplicates, or of which one contains the other.
    func ties(in data: MeasuredData) -> [[Int]] {
        let similar = data.similarRows(.inputs)
        let (equal, firstRows) = TiedRows.pairs(sharing: similar.classOfRow[0], count: similar.classCount)
        return equal + (similar.near + similar.contained).map { [firstRows[Int($0.a)], firstRows[Int($0.b)]] }
    }

    private func flaggedRows(_ data: MeasuredData, _ similar: SimilarRows) -> [FlaggedRow] {
        let clusters = SimilarClusters(similar, splits: Array(data.splits.indices))
        let graph = SimilarityGraph(similar, labels: nil)
        var rows: [FlaggedRow] = []
        for (from, other) in data.splitPairs {
            let isNear = graph.nearClasses(in: other)
            let isContained = graph.containedClasses(in: other)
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

    private func share(_ overlap: Overlap, _ data: PartitionedData) -> Double {
        Double(overlap.rows + overlap.containedRows) / Double(max(1, data.splits[overlap.from].rowCount))
    }

    /// Ranks overlap with the training split highest, then by share.
    private func rank(_ overlap: Overlap, _ data: PartitionedData) -> (Int, Double) {
        let share = share(overlap, data)
        return (share > 0 && overlap.other == data.trainingSplit ? 1 : 0, share)
    }

    /// The finding of a search that found nothing, but did not compare all pairs.
    private var incompleteSearch: Finding {
        Finding(
            verdict: .warn, size: .whole,
            statement: Message("no near duplicates across splits were found, but \(SimilarityMethod.incompleteCount)"),
            advice: Message(
                "Many texts differ only slightly, so some near duplicates may have been missed. If they come from a "
                    + "template, keep the rows of each template in one split."),
            // Any template crowds some bands, and `leakage.neighbours` searches these texts by their rare words.
            tier: .observation)
    }

    private func statement(_ overlap: Overlap, _ data: PartitionedData) -> Message {
        let (from, other) = (data.splits[overlap.from], data.splits[overlap.other].name)
        guard overlap.rows > 0 else {
            return "\(count: overlap.containedRows) of \(count: from.rowCount) \(from.name) texts "
                + "\(overlap.containedRows == 1 ? "is" : "are") contained in a longer text in \(other)"
        }
        let near = Message(
            "\(count: overlap.rows) of \(count: from.rowCount) \(from.name) texts "
                + "\(overlap.rows == 1 ? "has" : "have") a near duplicate in \(other)")
        let equal = overlap.equalRows
        var clauses = [equal > 0 ? Message("\(near) (\(count: equal) with the same words)") : near]
        if overlap.containedRows > 0 {
            clauses.append(Message("\(count: overlap.containedRows) more contained in a longer text"))
        }
        if overlap.conflicting > 0 { clauses.append(Message("\(count: overlap.conflicting) with another label there")) }
        return clauses.joined(by: "; ")
    }

    private func specificAdvice(_ overlap: Overlap, _ data: PartitionedData) -> Message {
        data.roles.textIsAnswer
            ? "The two splits have nearly the same transcripts. If the model must transcribe unseen sentences, split "
                + "by text as well."
            : "A model can memorise these texts. Split again and keep near duplicates together, or drop them from "
                + "\(data.splits[overlap.from].name)."
    }

    private func table(_ data: PartitionedData, hasAllPairs: Bool) -> FindingTable<Overlap> {
        [
            .text("from", heading: "Split") { data.splits[$0.from].name },
            .text("in", heading: "Also in") { data.splits[$0.other].name },
            .text("variant") { _ in "near" },
            .count("rows", heading: "Rows") { $0.rows },
            .count("equal_rows", heading: "Identical") { $0.equalRows },
            .count("pairs") { hasAllPairs ? $0.pairs.value : nil },
            .count("conflicting_labels", heading: "Conflicting labels") { $0.conflicting },
            .count("contained_rows", heading: "Contained in a longer text") { $0.containedRows },
            .proportion("rows_interval", heading: "Overlap") { ($0.rows, of: data.splits[$0.from].rowCount) },
            .proportion("contained_interval") { ($0.containedRows, of: data.splits[$0.from].rowCount) },
        ]
    }
}
