internal import DatasetReader
internal import TableIO

/// `duplicates.exact`: finds duplicate rows within a split.
///
/// Rows are matched by a 64-bit hash and verified byte for byte, so the counts are exact. They are compared in up to
/// three variants: as written (`raw`), after text normalisation (`normalised`) and without the label (`features`).
///
/// Duplicates that chance explains pass. Repeated transcripts (`textIsAnswer`) only warn, since the audio may differ.
struct ExactDuplicates: InMemoryCheck {
    let id = "duplicates.exact"
    let title = "Exact duplicates"

    static let maxSurplus = Threshold(
        "duplicates.exact.surplus_fail", 0.1,
        "share of redundant rows above which the check fails; so many duplicates skew every metric")
    var thresholds: [Threshold] { [Self.maxSurplus] }

    private typealias Count = DuplicateCounts<MeasuredData.Variant>

    func measure(_ data: MeasuredData) -> Finding {
        guard !data.variants.isEmpty else { return .skipped(data.reasonForNoComparison) }
        var counts: [Count] = []
        for variant in data.variants where variant != .prompts {
            for split in data.splits.indices { counts.append(count(data, split, variant)) }
        }
        let worst = counts.filter { $0.variant != .features }.max { $0.share(data) < $1.share(data) }!
        let conflicting = counts.map(\.conflicting).max() ?? 0
        let chance = counts.filter { $0.surplus > 0 }.map { count in
            (
                count: count,
                matches: ChanceMatches(data, from: [count.split], in: [count.split], count.variant)
            )
        }
        let verdict: Verdict =
            chance.allSatisfy { !$0.matches.exceedsChance }
            ? .pass
            : worst.share(data) > data[Self.maxSurplus] && !data.roles.textIsAnswer ? .fail : .warn
        let table = Count.table(data)
        return .measured(
            Measurement(
                verdict: verdict,
                summary: summary(worst, conflicting, counts, data)
                    + (verdict == .pass
                        ? chance.first { $0.count.split == worst.split && $0.count.variant == worst.variant }
                            .map { "; \($0.matches.explanation)" } ?? "" : ""),
                advice: advice(data),
                values: ["splits": table.values(counts)],
                examples: verdict == .pass ? [] : examples(worst, counts, data),
                figures: [table.figure("Duplicate rows by split", counts)],
                rows: { flaggedRows(data) }))
    }

    /// Omits rows that differ only in their label. Neither is redundant, and `labels.conflicts` lists them.
    private func flaggedRows(_ data: MeasuredData) -> [FlaggedRow] {
        let identical = data.rowGroups(.raw)
        let groups = data.variants.contains(.normalised) ? data.rowGroups(.normalised) : identical
        let (raw, normalised) = (FlaggedRow.Reason("raw"), FlaggedRow.Reason("normalised"))
        var rows: [FlaggedRow] = []
        for split in data.splits.indices {
            for (row, group) in groups.groupOfRow[split].enumerated() where groups.sizes[split][Int(group)] > 1 {
                let reason = identical.sizes[split][Int(identical.groupOfRow[split][row])] > 1 ? raw : normalised
                rows.append(FlaggedRow(split: split, row: row, reason: reason, group: .init(group, scope: split)))
            }
        }
        return rows.keepingFirstOfEachGroup()
    }

    private func count(_ data: MeasuredData, _ split: Int, _ variant: MeasuredData.Variant) -> Count {
        let groups = data.rowGroups(variant)
        var count = Count(split: split, variant: variant)
        for size in groups.sizes[split] where size > 1 {
            count.groups += 1
            count.rows += Int(size)
        }
        guard count.groups > 0, let label = data.roles.label?.column, data.hasColumn(label), !data.labelIsContinuous
        else {
            return count
        }
        let labels = data.valueCodes(label).codes[split]
        // The first label seen in each group, or -2 if there is none yet.
        var first = [Int32](repeating: -2, count: groups.groupCount)
        var isConflicting = [Bool](repeating: false, count: groups.groupCount)
        for (row, group) in groups.groupOfRow[split].enumerated() where labels[row] >= 0 {
            let firstLabel = first[Int(group)]
            if firstLabel == -2 {
                first[Int(group)] = labels[row]
            } else if firstLabel != labels[row] {
                isConflicting[Int(group)] = true
            }
        }
        count.conflicting = isConflicting.count { $0 }
        return count
    }

    private func summary(_ worst: Count, _ conflicting: Int, _ counts: [Count], _ data: MeasuredData) -> String {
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
        let qualifier = worst.variant == .normalised ? " (normalised)" : ""
        let conflicts =
            conflicting > 0
            ? "; \(Wording.count(conflicting, "group")) of identical inputs \(conflicting == 1 ? "has" : "have") "
                + "conflicting labels" : ""
        return repeats + qualifier + conflicts
    }

    private func advice(_ data: MeasuredData) -> String {
        data.roles.textIsAnswer
            ? "Several recordings have the same transcript. Make sure that no recording was uploaded twice."
            : "Keep one row from each group. Review groups with conflicting labels before choosing."
    }

    /// Returns the first row of each of the largest groups.
    private func examples(_ worst: Count, _ counts: [Count], _ data: MeasuredData) -> [ReportValue] {
        let shown = worst.surplus > 0 ? worst : counts.first { $0.surplus > 0 } ?? worst
        let groups = data.rowGroups(shown.variant)
        let sizes = groups.sizes[shown.split]
        let largest = sizes.indices.filter { sizes[$0] > 1 }
            .sorted { (sizes[$1], $0) < (sizes[$0], $1) }.prefix(data.settings.exampleLimit)
        var rows: [Int32: [Int]] = [:]
        let wanted = Set(largest.map { Int32($0) })
        for (row, group) in groups.groupOfRow[shown.split].enumerated() where wanted.contains(group) {
            rows[group, default: []].append(row)
        }
        return largest.map { group in
            let members = rows[Int32(group)]!
            let locations = members.prefix(20).map { data.splits[shown.split].reportedLocation(of: $0) }
            return ReportValue(
                data.example(split: shown.split, row: members[0]),
                adding: [
                    "variant": .text(shown.variant.rawValue),
                    "times": .integer(members.count),
                    "rows": .list(locations),
                ])
        }
    }
}
