internal import DatasetReader
internal import MapReduce
internal import QuorumCore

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
        guard !data.variants.isEmpty else { return data.outcomeWithoutComparison }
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
        var findings = copies.sorted { $0.share(data) > $1.share(data) }.map { count in
            let fails = isLarge && count.variant != .features && count.share(data) > data[Self.maxSurplus]
            return data.finding(
                Verdict(fails: fails, warns: isNotable(count)), rows: count.surplus, in: [count.split],
                statement: statement(of: count.split, described, data), advice: specificAdvice(data))
        }
        if isLarge, !findings.contains(where: { $0.verdict == .fail }) {
            findings.append(
                data.finding(
                    .fail, .whole, statement: statement(of: worst.split, described, data), advice: specificAdvice(data))
            )
        }
        // The check's examples are those of the worst split, even if that split has no finding.
        let shown = worst.surplus > 0 ? worst : counts.first { $0.surplus > 0 } ?? worst
        let others = data.splits.indices.filter { $0 != shown.split }.compactMap { split in
            copies.first { $0.split == split && isNotable($0) }
        }
        let quoted = copies.isEmpty ? [] : [shown] + others
        let examples = try quoted.mapTogether { try self.examples($0, data) }
        for (count, rows) in zip(quoted, examples) {
            for index in findings.indices where findings[index].splits == [data.splits[count.split].name] {
                findings[index].examples = Array(rows.prefix(Finding.maxQuotedRows))
            }
        }
        let excuse = chance.first {
            copies.isEmpty && $0.count.split == worst.split && $0.count.variant == worst.variant
        }
        let overview =
            shown.surplus > 0
            ? statement(of: shown.split, described, data).text + (excuse.map { "; \($0.matches.explanation)" } ?? "")
            : "no \(data.roles.textIsAnswer ? "transcript" : "row") occurs twice in a split"
        let table = Count.table(data)
        return .measured(
            Measurement(
                findings: findings, overview: overview, values: ["splits": table.values(counts)],
                examples: examples.first ?? [],
                figures: [table.figure("Duplicate rows by split", counts)],
                extent: data.splits.indices.map { split in copies.filter { $0.split == split }.map(\.surplus).max() ?? 0
                },
                possibleCauses: worst.surplus == 0 ? ["labels.conflicts"] : [],
                // Cleaning keeps copies with different labels, and rows that differ in a column that is not compared.
                isRepairable: conflicting == 0 && data.roles.text?.choice != .given && !data.roles.textIsAnswer,
                rows: try data.flaggedRows { flaggedRows($0, onlyRecordsIn: records.map(\.split)) }))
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

    /// Describes the duplicates of one split by the comparison of whole rows that finds the most.
    private func statement(of index: Int, _ counts: [Count], _ data: PartitionedData) -> Message {
        let (split, own) = (data.splits[index], counts.filter { $0.split == index })
        let conflicting = own.map(\.conflicting).max() ?? 0
        let whole = own.filter { $0.variant != .features && $0.surplus > 0 }
        guard let worst = whole.max(by: { $0.surplus < $1.surplus }) else {
            let groups = own.map(\.groups).max() ?? 0
            return "some rows differ only in their label: \(count: groups) group\(plural: groups) in \(split.name)"
        }
        let (surplus, total) = (worst.surplus, split.rowCount)
        let rows =
            data.roles.textIsAnswer
            ? Message("\(count: surplus) of \(count: total) transcript\(plural: total) in \(split.name)")
            : Message("\(count: surplus) of \(count: total) row\(plural: total) in \(split.name)")
        let repeats = surplus == 1 ? Message("\(rows) is a duplicate") : Message("\(rows) are duplicates")
        let qualified =
            switch worst.variant {
            case .normalised: Message("\(repeats) (normalised)")
            case .records: Message("\(repeats), with the same '\(data.roles.recordIdentifier!)'")
            default: repeats
            }
        guard conflicting > 0 else { return qualified }
        return "\(qualified); \(count: conflicting) group\(plural: conflicting) of identical inputs "
            + "\(conflicting == 1 ? "has" : "have") conflicting labels"
    }

    private func specificAdvice(_ data: PartitionedData) -> Message {
        data.roles.textIsAnswer
            ? "Several recordings have the same transcript. Make sure that no recording was uploaded twice."
            : "Keep one row from each group. Review groups with conflicting labels before choosing."
    }

    /// Returns the first row of each of the largest groups.
    private func examples(_ shown: Count, _ data: PartitionedData) throws -> [ReportValue] {
        let largest = try data.duplicateGroups(shown.variant).get()[shown.split].largest.sorted
        let members = try data.firstRows(
            "\(id).examples.\(shown.split)", shown.variant, in: shown.split, withKeys: largest.map { [$0.first.key] },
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
