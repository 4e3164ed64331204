internal import DatasetReader
internal import TableIO

/// `labels.conflicts`: finds identical or near-duplicate inputs with different labels, within and across splits.
///
/// Either one of the labels is wrong, or the input lacks the information that determines the label. Missing labels
/// never conflict.
struct LabelConflicts: InMemoryCheck {
    let id = "labels.conflicts"
    let title = "Conflicting labels"

    static let failShare = Threshold(
        "labels.conflicts.rows_fail", 0.05,
        "share of rows with identical inputs and conflicting labels above which the check fails; evaluation "
            + "is then unreliable")
    var thresholds: [Threshold] { [Self.failShare] }

    struct Count {
        /// The groups with more than one label.
        var groups: [Int32] = []
        /// The number of labeled rows in conflicting groups.
        var rows = 0

        var conflicting: Int { groups.count }
    }

    /// The conflicts among the `total` rows of one split, or of all, under one way of comparing inputs (`variant`).
    private struct Entry {
        let split: String
        let variant: String
        let total: Int
        let count: Count
    }

    /// Counts the groups of rows that have more than one label.
    ///
    /// - Parameters:
    ///   - labels: The labels, or `nil` if there are none.
    ///   - keys: A small integer key for each row, by split.
    ///   - group: Maps a key to a group index, which must not exceed the largest key, or to `nil` to ignore the row.
    static func groups(
        _ labels: ValueCodes?, _ keys: [[Int32]], _ splits: [Int], _ group: (Int32) -> Int32?
    ) -> Count {
        guard let codes = labels?.codes else { return Count() }
        let maxKey = splits.reduce(-1) { maxKey, split in keys[split].reduce(maxKey) { max($0, Int($1)) } }
        var first = [Int32](repeating: -1, count: maxKey + 1)
        var rows = [Int](repeating: 0, count: maxKey + 1)
        var isConflicting = [Bool](repeating: false, count: maxKey + 1)
        for split in splits {
            for (key, code) in zip(keys[split], codes[split]) where code >= 0 {
                guard let group = group(key).map({ Int($0) }) else { continue }
                if first[group] < 0 { first[group] = code }
                if first[group] != code { isConflicting[group] = true }
                rows[group] += 1
            }
        }
        return isConflicting.indices.reduce(into: Count()) { count, group in
            guard isConflicting[group] else { return }
            count.groups.append(Int32(group))
            count.rows += rows[group]
        }
    }

    func measure(_ data: MeasuredData) -> Finding {
        guard let labels = data.labelCodes else { return .missingInput(.label) }
        if let reason = data.reasonForNoClasses { return .skipped(reason) }
        let variants = data.inputVariants
        guard !variants.isEmpty else { return .skipped(data.reasonForNoComparison) }
        let all = data.splits.indices.filter(data.hasLabels)
        var scopes = all.map { (name: data.splits[$0].name, splits: [$0]) }
        if all.count > 1 { scopes.insert((name: "all", splits: all), at: 0) }
        var entries: [Entry] = []
        func add(_ variant: String, _ count: (_ splits: [Int]) -> Count) {
            for scope in scopes {
                entries.append(
                    Entry(
                        split: scope.name, variant: variant,
                        total: scope.splits.reduce(0) { $0 + data.splits[$1].rowCount }, count: count(scope.splits)))
            }
        }
        for variant in variants {
            let groups = data.rowGroups(variant)
            add(variant.rawValue) { Self.groups(labels, groups.groupOfRow, $0) { $0 } }
        }
        if data.inputIsText, let similar = data.similarRows {
            add("near") {
                Self.groups(labels, similar.classOfRow, $0, SimilarClusters(similar, splits: $0).duplicateCluster)
            }
        }
        // The first entry of a variant covers all labeled splits.
        let equal = entries.first { $0.variant == variants.last!.rawValue }!
        let chance = ChanceMatches(data, from: all, in: all, variants.last!)
        let isByChance = equal.count.rows > 0 && !chance.exceedsChance
        let verdict: Verdict =
            entries.allSatisfy { $0.count.conflicting == 0 } || isByChance
            ? .pass
            : Double(equal.count.rows) > data[Self.failShare] * Double(max(1, equal.total)) ? .fail : .warn
        return .measured(
            Measurement(
                verdict: verdict, summary: summary(equal, entries) + (isByChance ? "; \(chance.explanation)" : ""),
                advice: "Review each group. Correct the wrong label, or add the feature that distinguishes the rows.",
                values: ["splits": table.values(entries)],
                examples: verdict == .pass ? [] : ConflictExamples.of(data, labels, variants.last!),
                figures: [table.figure("Inputs with conflicting labels", entries)],
                rows: { flaggedRows(data, labels, variants.last!, all) }))
    }

    /// Rows are grouped by their cluster of near duplicates if they have one, and otherwise by identical input.
    private func flaggedRows(
        _ data: MeasuredData, _ labels: ValueCodes, _ variant: MeasuredData.Variant, _ splits: [Int]
    ) -> [FlaggedRow] {
        let identical = Self.conflictingGroups(labels, data.rowGroups(variant).groupOfRow, splits) { $0 }
        let near = (data.inputIsText ? data.similarRows : nil).map { similar in
            Self.conflictingGroups(
                labels, similar.classOfRow, splits, SimilarClusters(similar, splits: splits).duplicateCluster)
        }
        let (identicalReason, nearReason) = (FlaggedRow.Reason(variant.rawValue), FlaggedRow.Reason("near"))
        var rows: [FlaggedRow] = []
        for split in splits {
            for (row, input) in identical[split].enumerated() {
                // A separate scope keeps cluster numbers apart from the numbers of identical inputs.
                let cluster = near?[split][row].map { FlaggedRow.Group($0, scope: 1) }
                guard let group = cluster ?? input.map({ FlaggedRow.Group($0) }) else { continue }
                let reason = input == nil ? nearReason : identicalReason
                rows.append(FlaggedRow(split: split, row: row, reason: reason, group: group))
            }
        }
        return rows.keepingFirstOfEachGroup()
    }

    /// Returns each row's group, by split, or `nil` if the row has no label or its group has no conflict.
    private static func conflictingGroups(
        _ labels: ValueCodes, _ keys: [[Int32]], _ splits: [Int], _ group: (Int32) -> Int32?
    ) -> [[Int32?]] {
        let conflicting = Set(groups(labels, keys, splits, group).groups)
        return zip(keys, labels.codes).map { keys, codes in
            zip(keys, codes).map { key, code in
                guard code >= 0, let group = group(key), conflicting.contains(group) else { return nil }
                return group
            }
        }
    }

    private func summary(_ equal: Entry, _ entries: [Entry]) -> String {
        let near = entries.first { $0.variant == "near" }
        let others = (near?.count.conflicting ?? 0) - equal.count.conflicting
        guard equal.count.conflicting > 0 else {
            return others > 0
                ? "\(Wording.count(others, "cluster")) of near duplicates "
                    + "\(others == 1 ? "has" : "have") conflicting labels"
                : "identical inputs have the same label"
        }
        return "\(Wording.count(equal.count.conflicting, "group")) of identical inputs "
            + "\(equal.count.conflicting == 1 ? "has" : "have") conflicting labels: "
            + Wording.count(equal.count.rows, "row")
            + (near.map { "; including near duplicates: \(Wording.count($0.count.rows, "row"))" } ?? "")
    }

    private var table: FindingTable<Entry> {
        [
            .text("split", heading: "Split") { $0.split },
            .text("variant", heading: "Comparison") { $0.variant },
            .count("groups", heading: "Groups") { $0.count.conflicting },
            .count("rows", heading: "Rows") { $0.count.rows },
            .proportion("rows_interval", heading: "Share") { ($0.count.rows, of: $0.total) },
        ]
    }
}

/// Lists the largest groups of identical inputs with conflicting labels, with the row count of each label.
private enum ConflictExamples {
    static func of(
        _ data: MeasuredData, _ codes: ValueCodes, _ variant: MeasuredData.Variant
    ) -> [ReportValue] {
        let groups = data.rowGroups(variant)
        var counts: [Int32: [Int32: Int]] = [:]
        var firstRows: [Int32: (split: Int, row: Int)] = [:]
        for split in data.splits.indices {
            for (row, group) in groups.groupOfRow[split].enumerated() where codes.codes[split][row] >= 0 {
                counts[group, default: [:]][codes.codes[split][row], default: 0] += 1
                if firstRows[group] == nil { firstRows[group] = (split, row) }
            }
        }
        let conflicting = counts.filter { $0.value.count > 1 }
        let largest = conflicting.sorted {
            let (a, b) = ($0.value.values.reduce(0, +), $1.value.values.reduce(0, +))
            return (b, $0.key) < (a, $1.key)
        }
        return largest.prefix(data.settings.exampleLimit).map { group, labels in
            let first = firstRows[group]!
            let labelCounts = labels.map { (name: codes.value($0.key), count: $0.value) }
                .sorted { ($1.count, $0.name) < ($0.count, $1.name) }
            return ReportValue(
                data.example(split: first.split, row: first.row).filter { $0.name != "label" },
                adding: [
                    "labels": .object(labelCounts.map { .init(name: $0.name, value: .integer($0.count)) })
                ])
        }
    }
}
