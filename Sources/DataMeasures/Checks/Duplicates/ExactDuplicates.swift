internal import DatasetReader
internal import MapReduce

/// `duplicates.exact`: finds duplicate rows within a split.
///
/// Rows are compared byte for byte on one machine, and by their `RowKey` in a distributed job. There are up to three
/// variants: as written (`raw`), after text normalisation (`normalised`) and without the label (`features`).
///
/// Duplicates that chance explains pass, unless they have the same identifier too (`records`). Repeated transcripts
/// (`textIsAnswer`) only warn, since the audio may differ.
struct ExactDuplicates: Check {
    let id = "duplicates.exact"
    let title = "Exact duplicates"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = [.comparesTexts, .findsDuplicates, .notesFewRows]
    let likeness: Likeness? = .identical
    let advice = "Keep one of each, and remove the copies."

    static let maxSurplus = Threshold(
        "duplicates.exact.surplus_fail", 0.1,
        "share of redundant rows above which the check fails; so many duplicates skew every metric")
    static let warnSurplus = Threshold(
        "duplicates.exact.surplus_warn", 0.005,
        "share of redundant rows at which the check warns; fewer do not change what a model learns", within: 0...1)
    var thresholds: [Threshold] { [Self.warnSurplus, Self.maxSurplus] }

    /// The number of rows that an example lists.
    private static let maxListedRows = 20

    private typealias Count = DuplicateCounts<RowEquality>

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard !data.variants.isEmpty else { return .skipped(data.reasonForNoComparison) }
        if data.roles.rowsAreAnswers, let reason = try data.reasonRowsAreVotes() { return .skipped(reason) }
        let variants = data.variants.filter { $0 != .prompts }
        try data.startEarly(data.hasNuances)
        let found = try variants.mapTogether { try data.duplicateGroups($0).get() }
        var counts = zip(variants, found).flatMap { variant, splits in
            splits.enumerated().map {
                Count(split: $0, variant: variant, groups: $1.groups, rows: $1.rows, conflicting: $1.conflicting)
            }
        }
        if counts.contains(where: { $0.surplus > 0 }), try data.hasNuances() {
            for (index, same) in try variants.mapTogether(data.duplicatesWithSameNuance).joined().enumerated() {
                counts[index].groups = same.groups
                counts[index].rows = same.rows
            }
        }
        let (ignoresLabels, chance) = try together(
            { try counts.contains { $0.conflicting > 0 } && data.labelIsContinuous() },
            {
                try counts.filter { $0.surplus > 0 }.mapTogether { count in
                    (
                        count: count,
                        matches: try ChanceMatches(data, from: [count.split], in: [count.split], count.variant)
                    )
                }
            })
        if ignoresLabels { for index in counts.indices { counts[index].conflicting = 0 } }
        let excused = chance.filter { !$0.matches.exceedsChance && $0.count.variant == .raw }.map(\.count.split)
        let records = try repeatedRecords(in: excused, data)
        let copies = chance.filter(\.matches.exceedsChance).map(\.count) + records
        // The repeated records are the only duplicates of their splits that chance does not explain.
        let described = records.isEmpty ? counts : copies
        let worst = described.filter { $0.variant != .features }.max { $0.share(data) < $1.share(data) }!
        let conflicting = described.map(\.conflicting).max() ?? 0
        counts += records
        let isLarge = !copies.isEmpty && worst.share(data) > data[Self.maxSurplus] && !data.roles.textIsAnswer
        // One duplicate says little about a small split, so it counts half.
        func isNotable(_ count: Count) -> Bool {
            count.share(data) >= data[Self.warnSurplus] * (count.surplus == 1 ? 2 : 1)
        }
        let verdict = Verdict(fails: isLarge, warns: copies.contains(where: isNotable))
        let table = Count.table(data)
        let findings = copies.map {
            let fails = $0.variant != .features && $0.share(data) > data[Self.maxSurplus]
            return data.finding(Verdict(fails: fails, warns: isNotable($0)), rows: $0.surplus, in: [$0.split])
        }
        return .measured(
            Measurement(
                verdict: verdict,
                summary: summary(worst, conflicting, counts, data)
                    + (copies.isEmpty
                        ? chance.first { $0.count.split == worst.split && $0.count.variant == worst.variant }
                            .map { "; \($0.matches.explanation)" } ?? "" : ""),
                advice: specificAdvice(data),
                values: ["splits": table.values(counts)],
                examples: copies.isEmpty ? [] : try examples(worst, counts, data),
                figures: [table.figure("Duplicate rows by split", counts)],
                extent: data.splits.indices.map { split in copies.filter { $0.split == split }.map(\.surplus).max() ?? 0
                },
                possibleCauses: worst.surplus == 0 ? ["labels.conflicts"] : [],
                // Cleaning keeps copies with different labels, and rows that differ in a column that is not compared.
                isRepairable: conflicting == 0 && data.roles.text?.choice != .given && !data.roles.textIsAnswer,
                rows: try data.flaggedRows { flaggedRows($0, onlyRecordsIn: records.map(\.split)) },
                findings: findings))
    }

    /// Counts the duplicates that have the same identifier too, in those of `splits` that have any.
    private func repeatedRecords(in splits: [Int], _ data: PartitionedData) throws -> [Count] {
        try splits.mapTogether { split -> Count? in
            guard let variant = try data.repeatedRecords(.raw, in: split, and: split) else { return nil }
            let found = try data.duplicateGroups(variant).get()[split]
            return Count(split: split, variant: variant, groups: found.groups, rows: found.rows)
        }.compactMap(\.self)
    }

    /// Omits rows that differ only in their label. Neither is redundant, and `labels.conflicts` lists them.
    private func flaggedRows(_ data: MeasuredData, onlyRecordsIn recordSplits: [Int]) -> [FlaggedRow] {
        let identical = data.rowGroups(.raw)
        let equal = data.variants.contains(.normalised) ? data.rowGroups(.normalised) : identical
        let raw = FlaggedRow.Reason("raw")
        let normalised = FlaggedRow.Reason("normalised")
        var rows: [FlaggedRow] = []
        for (split, nuances) in data.nuances().enumerated() {
            let groups = recordSplits.contains(split) ? data.rowGroups(.records) : equal
            let repeated = groups.groupOfRow[split].enumerated().filter { groups.sizes[split][Int($1)] > 1 }
                .map { (row: $0, key: RowKey(group: $1).adding(nuances[$0])) }
            let members = Dictionary(grouping: repeated, by: \.key)
            for (row, key) in repeated {
                guard let group = members[key], group.count > 1 else { continue }
                let reason = identical.sizes[split][Int(identical.groupOfRow[split][row])] > 1 ? raw : normalised
                rows.append(
                    FlaggedRow(split: split, row: row, reason: reason, group: .init(Int32(group[0].row), scope: split)))
            }
        }
        return rows.keepingFirstOfEachGroup()
    }

    private func summary(_ worst: Count, _ conflicting: Int, _ counts: [Count], _ data: PartitionedData) -> String {
        let noun = data.roles.textIsAnswer ? "transcript" : "row"
        guard counts.contains(where: { $0.surplus > 0 }) else { return "no \(noun) occurs twice in a split" }
        guard worst.surplus > 0 else {
            return "no \(noun) occurs twice, but some rows differ only in their label"
                + (conflicting > 0 ? ": \(Wording.count(conflicting, "group"))" : "")
        }
        let rows = data.splits[worst.split].rowCount
        let repeats =
            "\(Wording.count(worst.surplus)) of \(Wording.count(rows, noun)) in \(data.splits[worst.split].name) "
            + "\(worst.surplus == 1 ? "is a duplicate" : "are duplicates")"
        let qualifier =
            switch worst.variant {
            case .normalised: " (normalised)"
            case .records: ", with the same '\(data.roles.recordIdentifier!)'"
            default: ""
            }
        let conflicts =
            conflicting > 0
            ? "; \(Wording.count(conflicting, "group")) of identical inputs \(conflicting == 1 ? "has" : "have") "
                + "conflicting labels" : ""
        return repeats + qualifier + conflicts
    }

    private func specificAdvice(_ data: PartitionedData) -> String {
        data.roles.textIsAnswer
            ? "Several recordings have the same transcript. Make sure that no recording was uploaded twice."
            : "Keep one row from each group. Review groups with conflicting labels before choosing."
    }

    /// Returns the first row of each of the largest groups.
    private func examples(_ worst: Count, _ counts: [Count], _ data: PartitionedData) throws -> [ReportValue] {
        let shown = worst.surplus > 0 ? worst : counts.first { $0.surplus > 0 } ?? worst
        let largest = try data.duplicateGroups(shown.variant).get()[shown.split].largest.sorted
        let members = try data.firstRows(
            "\(id).examples", shown.variant, in: shown.split, withKeys: largest.map { [$0.first.key] },
            limit: Self.maxListedRows)
        return zip(largest, members).map { group, rows in
            ReportValue(
                rows[0].description.example,
                adding: [
                    "variant": .text(shown.variant.rawValue),
                    "times": .integer(group.size),
                    "rows": .list(rows.map(\.description.location)),
                    "twin_row": rows[1].description.location, "twin_text": .text(rows[1].description.text),
                ])
        }
    }
}
