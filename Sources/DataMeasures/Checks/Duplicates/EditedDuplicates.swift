internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis

/// `duplicates.neighbours`: searches each split for texts or table rows that are altered copies of each other.
struct EditedDuplicates: Check {
    let id = "duplicates.neighbours"
    let title = "Edited duplicates"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = [.advisory, .findsDuplicates]
    let likeness: Likeness? = .close
    let advice =
        "Compare the pairs. If they are one record or text with small changes, keep one of each, or keep them together "
        + "whenever you split the data."

    static let warnSurplus = Threshold(
        "duplicates.neighbours.surplus_warn", 0.02,
        "share of rows that are edited copies of another at which the check warns; most datasets have a few",
        within: 0...1)
    var thresholds: [Threshold] { [Self.warnSurplus, TwinsWithinSplit.limit.threshold] }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        if let reason = try data.reasonForNoTwins() { return .skipped(reason) }
        let splits = try TwinsWithinSplit.all(in: data)
        let ranked = splits.sorted { share($0) > share($1) }
        guard let worst = ranked.first else {
            return .skipped("it takes texts or feature columns, and \(TwinSpace.minRows) rows in a split")
        }
        var findings = ranked.map {
            data.finding(
                Verdict(warns: $0.copies.count > 2 && share($0) >= data[Self.warnSurplus]),
                .init(rows: $0.copies.count, of: $0.searchedCount), in: [$0.split], statement: statement($0, data))
        }
        let examples = try findings.quoteRows { index in
            let found = ranked[index]
            return try data.examples(
                "\(id).examples.\(found.split)", of: found.copies, in: found.split, other: found.split, found.space)
        }
        let table = table(data)
        return .measured(
            Measurement(
                findings: findings,
                overview: worst.copies.isEmpty
                    ? "no edited duplicates were found within a split" : findings[0].statement.text,
                caveats: coverage(splits, data),
                notes: coverage(splits.filter { 2 * $0.uncoveredCount > $0.searchedCount }, data).map(\.text),
                values: ["splits": table.values(splits)], examples: examples,
                figures: [table.figure("Edited duplicates by split", splits)],
                extent: data.splits.indices.map { split in splits.first { $0.split == split }?.copies.count ?? 0 },
                possibleCauses: ["duplicates.near"],
                rows: try data.flaggedRows { whole in splits.flatMap { flaggedRows($0, whole) } },
                gaps: splits.compactMap(\.gap)))
    }

    private func share(_ twins: TwinsWithinSplit) -> Double {
        Double(twins.copies.count) / Double(max(1, twins.searchedCount))
    }

    private func statement(_ found: TwinsWithinSplit, _ data: PartitionedData) -> Message {
        let (copies, total, split) = (found.copies.count, found.searchedCount, data.splits[found.split].name)
        let rows = Message("\(count: copies) of \(count: total) row\(plural: total) in \(split)")
        return copies == 1 ? "\(rows) is an edited copy of another" : "\(rows) are edited copies of another"
    }

    private func coverage(_ splits: [TwinsWithinSplit], _ data: PartitionedData) -> [Message] {
        let counts = splits.map { ($0.split, $0.uncoveredCount, $0.searchedCount) }
        guard let rows = data.uncoveredRows(counts) else { return [] }
        return ["edited duplicates may be missed for \(rows), which have too little that sets them apart from others"]
    }

    /// Lists every row with a twin. Only the redundant copies can be surplus.
    private func flaggedRows(_ found: TwinsWithinSplit, _ data: MeasuredData) -> [FlaggedRow] {
        // The first row with a content names the class of all rows with that content.
        var firstRows: [UInt64: Int32] = [:]
        for twin in found.twins {
            firstRows[twin.content] = min(firstRows[twin.content] ?? .max, Int32(twin.row))
            firstRows[twin.twinContent] = min(firstRows[twin.twinContent] ?? .max, Int32(twin.twinRow))
        }
        var classOfRow = [Int32](repeating: -1, count: data.splits[found.split].rowCount)
        var clusters = UnionFind(count: classOfRow.count)
        for twin in found.twins {
            (classOfRow[twin.row], classOfRow[twin.twinRow]) = (firstRows[twin.content]!, firstRows[twin.twinContent]!)
            clusters.union(classOfRow[twin.row], classOfRow[twin.twinRow])
        }
        let reason = FlaggedRow.Reason("close")
        let rows = classOfRow.indices.filter { classOfRow[$0] >= 0 }.map {
            FlaggedRow(
                split: found.split, row: $0, reason: reason,
                group: .init(clusters.find(classOfRow[$0]), scope: found.split))
        }
        // Equal rows are no concern of this check, so each row is a class of its own here.
        let pairs = found.redundantCopies(in: data).map { (Int32($0.row), Int32($0.twinRow)) }
        let ownClasses = classOfRow.enumerated().map { $1 < 0 ? -1 : Int32($0) }
        return Representatives(classOfRow: ownClasses, near: pairs, prefersHubs: true).marking(rows)
    }

    private func table(_ data: PartitionedData) -> FindingTable<TwinsWithinSplit> {
        [
            .text("split", heading: "Split") { data.splits[$0.split].name },
            .count("rows", heading: "Rows with a twin") { $0.twins.count },
            .count("surplus_rows", heading: "Redundant rows") { $0.copies.count },
            .count("of_rows", heading: "Rows compared") { $0.searchedCount },
            .count("uncovered_rows", heading: "Not covered") { $0.uncoveredCount },
        ]
    }
}
