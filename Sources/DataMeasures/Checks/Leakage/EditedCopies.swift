internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis

/// `leakage.neighbours`: searches all of training for altered copies of the held-out texts or table rows.
struct EditedCopies: Check {
    let id = "leakage.neighbours"
    let title = "Edited copies across splits"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.splits]
    let traits: Set<CheckTrait> = [.findsCopies, .repairedByDropping]
    let likeness: Likeness? = .close
    let advice =
        "Compare the pairs. If they are one record exported twice, or one text with small changes, drop the twins "
        + "outside training, or split by what they have in common."

    var thresholds: [Threshold] {
        [LeakedTwins.warnZ, LeakedTwins.failZ, LeakedTwins.minShare, TwinsAcrossSplits.limit.threshold]
    }

    /// No repair is offered that would drop more of training. Cleaning refuses to drop over half.
    private static let maxRepairLoss = 0.4

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        if let reason = try data.reasonForNoTwins() { return .skipped(reason) }
        guard let search = try TwinsAcrossSplits(data) else {
            return .skipped(
                "it takes texts or feature columns, \(TwinSpace.minRows) training rows and "
                    + "\(TwinsAcrossSplits.minHeldOutRows) others")
        }
        let ranked = search.splits.sorted {
            ($0.verdict, $0.leakedCount, $0.found) > ($1.verdict, $1.leakedCount, $1.found)
        }
        let leaks = search.splits.filter { $0.verdict > .pass }
        let altered = leaks.filter { $0.twins.contains { !$0.isEqual } }
        var findings = ranked.map { finding(for: $0, data) }
        let examples = try findings.quoteRows { index in
            let leak = ranked[index]
            return try data.examples(
                "\(id).examples.\(leak.split)", of: leak.twins, in: leak.split, other: data.trainingSplit,
                leak.plan.space)
        }
        let overview = findings[0].statement.text
        let uncovered = data.uncoveredRows(search.splits.map { ($0.split, $0.uncoveredCount, $0.searchedCount) })
        let coverage =
            [uncovered].compactMap(\.self).map {
                Message("edited copies may be missed for \($0), which have too little that sets them apart from others")
            } + smallSplits(leftOutOf: search, data)
        let flagged = try data.parts.whole.map { whole in leaks.flatMap { flaggedRows($0, whole) } }
        let lostRows = Set((flagged ?? []).lazy.filter { $0.split == data.trainingSplit }.map(\.row)).count
        let isAffordable = Double(lostRows) <= Self.maxRepairLoss * Double(data.splits[data.trainingSplit].rowCount)
        let table = table(data)
        return .measured(
            Measurement(
                findings: findings, overview: overview, caveats: coverage,
                notes: (leaks.isEmpty && ranked[0].found > 0 ? [overview] : []) + coverage.map(\.text),
                values: ["pairs": table.values(search.splits), "is_sample": .bool(!search.gaps.isEmpty)],
                examples: examples,
                figures: [table.figure("Rows with a close twin in training", search.splits)],
                extent: data.splitPairs.map { pair in
                    leaks.first { Set([$0.split, data.trainingSplit]) == [pair.from, pair.other] }?.leakedCount ?? 0
                },
                possibleCauses: ["leakage.exact_overlap", "leakage.near_overlap"],
                isRepairable: !altered.isEmpty && isAffordable && !altered.contains(where: \.isClustered),
                rows: flagged.map { rows in { rows } },
                gaps: search.gaps))
    }

    /// Returns a clause for each held-out split that has too few rows to be searched.
    private func smallSplits(leftOutOf search: TwinsAcrossSplits, _ data: PartitionedData) -> [Message] {
        let searched = Set(search.splits.map(\.split) + [data.trainingSplit])
        return data.splits.indices.filter { !searched.contains($0) && data.splits[$0].rowCount > 0 }.map {
            let (name, minRows) = (data.splits[$0].name, TwinsAcrossSplits.minHeldOutRows)
            return Message("\(name) was not searched for edited copies, because it has under \(count: minRows) rows")
        }
    }

    /// Returns the pairs of rows of an undivided dataset that would raise an alarm whatever the controls show.
    func ties(within whole: MeasuredData) -> [[Int]] {
        let data = PartitionedData(Job().parts { _ in whole }, of: whole.outline, settings: whole.settings)
        // These throw only in distributed jobs.
        guard !data.schema.hasBackground, data.rowCount >= TwinSpace.minRows, try! data.reasonForNoTwins() == nil,
            let space = try! data.twinSpaces(scope: nil).first
        else { return [] }
        return try! TwinsWithinSplit(0, space, data).copies.map { [$0.row, $0.twinRow].sorted() }
    }

    /// Returns the sets of rows that would have to share a split for the check not to fail.
    func ties(in data: PartitionedData) throws -> [[RowAddress]] {
        guard try data.reasonForNoTwins() == nil, let search = try TwinsAcrossSplits(data),
            let whole = try data.parts.whole
        else { return [] }
        return search.splits.filter { $0.verdict == .fail }.flatMap { leak in
            leak.families(in: whole).map { rows, twins in
                rows.map { whole.address(leak.split, row: $0) }
                    + twins.map { whole.address(data.trainingSplit, row: $0) }
            }
        }
    }

    private func specificAdvice(_ leak: LeakedTwins) -> Message? {
        if let column = editedColumn(leak) {
            return "Most of the pairs differ only in '\(column)'. If they are the same records, measure and clean with "
                + "\(option: .ignore) for that column: all rows are then compared without it, and the files keep it."
        }
        guard leak.isClustered else { return nil }
        return "These rows come in clusters. If those are variants of one example, as after augmentation, split the "
            + "originals first, or split by \(option: .group). If they only share a template, accept this finding."
    }

    /// The column of a table that is the only difference in most of the pairs that chance does not explain.
    private func editedColumn(_ leak: LeakedTwins) -> String? {
        let needed = Double(leak.found) - Double(leak.leakedCount) / 2
        let counts = Dictionary(grouping: leak.twins.compactMap(\.editedColumn)) { $0 }
        return counts.first { Double($0.value.count) > needed }.map { leak.plan.space.columnNames[$0.key] }
    }

    private func finding(for leak: LeakedTwins, _ data: PartitionedData) -> Finding {
        let (split, training) = (data.splits[leak.split].name, data.splits[data.trainingSplit].name)
        let found = Message(
            "\(count: leak.found) of \(count: leak.searchedCount) \(split) rows "
                + "\(leak.found == 1 ? "has" : "have") a close twin in \(training)")
        let expected = Int(leak.expected.rounded())
        var rate = Message("the rate within \(training) predicts \(count: expected) close twin\(plural: expected)")
        if leak.hasDuplicatesInTraining {
            rate = Message("\(rate), but only because \(training) is full of such twins itself")
        }
        // Other checks find equal rows too, and a problem that merges those findings needs no rate.
        let isAltered = leak.twins.contains { !$0.isEqual }
        var finding = data.finding(
            leak.verdict, .init(rows: leak.leakedCount, of: leak.searchedCount), in: [leak.split, data.trainingSplit],
            statement: isAltered ? found : [found, rate].joined(by: "; "), advice: specificAdvice(leak))
        finding.detail = isAltered ? rate : nil
        return finding
    }

    private func flaggedRows(_ leak: LeakedTwins, _ data: MeasuredData) -> [FlaggedRow] {
        // A group is named after a training row. One that is the twin of several rows joins the first group.
        var groupOfRow: [Int: Int] = [:]
        var groupOfTwin: [Int: Int] = [:]
        for (rows, twins) in leak.families(in: data) {
            let group = groupOfTwin[twins[0]] ?? twins[0]
            for row in rows { groupOfRow[row] = group }
            for twin in twins where groupOfTwin[twin] == nil { groupOfTwin[twin] = group }
        }
        let training = data.trainingSplit
        return data.leakedRows(groupOfRow.keys.sorted(), from: leak.split, in: training, kind: "close") {
            .init(Int32(groupOfRow[$0]!))
        }
            + data.leakedRows(groupOfTwin.keys.sorted(), from: training, in: leak.split, kind: "close") {
                .init(Int32(groupOfTwin[$0]!))
            }
    }

    private func table(_ data: PartitionedData) -> FindingTable<LeakedTwins> {
        [
            .text("from", heading: "Split") { data.splits[$0.split].name },
            .text("in", heading: "Twins in") { _ in data.splits[data.trainingSplit].name },
            .count("close_rows", heading: "Rows") { $0.found },
            .number("by_chance", heading: "Expected", decimals: 1) { $0.expected },
            .count("of_rows", heading: "Rows compared") { $0.searchedCount },
            .number("z", heading: "z", decimals: 1) { $0.z },
            .count("uncovered_rows", heading: "Not covered") { $0.uncoveredCount },
        ]
    }
}
