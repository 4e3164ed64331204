internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// `labels.conflicts`: finds identical or near-duplicate inputs with different labels, within and across splits.
///
/// Either one of the labels is wrong, or the input lacks the information that determines the label. Missing labels
/// never conflict. Inputs of several texts must be identical to warn: one word turns an entailment into a
/// contradiction, and the number of the right choice changes with the order of the choices.
struct LabelConflicts: Check {
    let id = "labels.conflicts"
    let title = "Conflicting labels"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.label]
    let traits: Set<CheckTrait> = [.readsLabels, .comparesAnswers, .doubtsLabels, .judgesLabels]
    let advice = "Review each group. Correct the wrong label, or add the feature that distinguishes the rows."

    static let failShare = Threshold(
        "labels.conflicts.rows_fail", 0.05,
        "share of rows with identical inputs and conflicting labels above which the check fails; evaluation "
            + "is then unreliable")
    var thresholds: [Threshold] { [Self.failShare] }

    /// The conflicts among the `total` rows of one split, or of all, under one way of comparing inputs (`variant`).
    private struct Entry {
        let split: String
        let variant: String
        let total: Int
        /// The groups with more than one label, and their labeled rows.
        let count: GroupCount
    }

    /// The conflicts among identical inputs.
    private struct Identical {
        /// The definition of identical inputs that the verdict rests on.
        let variant: RowEquality
        let entries: [Entry]
        /// Set if chance explains them.
        var chance: ChanceMatches?
        var examples: [ReportValue] = []
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        if data.roles.rowsAreAnswers, let reason = try data.reasonRowsAreVotes() { return .skipped(reason) }
        if let reason = try data.reasonForNoClasses() { return .skipped(reason) }
        guard !data.inputVariants.isEmpty else { return data.outcomeWithoutComparison }
        let (identical, (near, isOversized)) = try together(
            { try identicalConflicts(data) }, { try nearConflicts(data) })
        let variant = identical.variant
        let entries = identical.entries + near
        // The first entry of a variant covers all labeled splits.
        let equal = entries.first { $0.variant == variant.rawValue }!
        let decisive = data.schema.joinedInput.count > 1 ? identical.entries : entries
        let isOnlyNear = equal.count.groups == 0 && near.contains { $0.count.groups > 0 }
        let verdict: Verdict =
            decisive.allSatisfy { $0.count.groups == 0 } || identical.chance != nil
            ? .pass
            : Double(equal.count.rows) > data[Self.failShare] * Double(max(1, equal.total)) ? .fail : .warn
        let examples = isOnlyNear ? try ConflictExamples.near(data) : identical.examples
        var finding = data.finding(
            verdict, .init(rows: decisive.map(\.count.rows).max() ?? 0, of: equal.total), column: data.labelColumn,
            statement: statement(equal, near: near.first, labels: ConflictExamples.labels(ofFirst: examples))
        ).with(examples: Array(examples.prefix(2)))
        if equal.count.groups > 0, let rows = near.first?.count.rows, rows > equal.count.rows {
            finding.detail = Message("including near duplicates: \(count: rows) row\(plural: rows)")
        }
        // A small edit can rightly change a label, and one conflict among thousands of rows does no harm.
        let isSlight = isOnlyNear || equal.count.groups == 1 && equal.count.rows * 1000 < equal.total
        if isSlight, verdict < .fail { finding.tier = .observation }
        let incomplete: Message = "the count is incomplete, because too many texts are alike to compare all pairs"
        return .measured(
            Measurement(
                findings: [finding],
                overview: [finding].summary + (identical.chance.map { "; \($0.explanation)" } ?? ""),
                caveats: isOversized ? [incomplete] : [],
                values: ["splits": table.values(entries)], examples: examples,
                figures: [table.figure("Inputs with conflicting labels", entries)],
                rows: try data.flaggedRows { flaggedRows($0, variant) }))
    }

    private func identicalConflicts(_ data: PartitionedData) throws -> Identical {
        let byVariant = try data.inputVariants.mapTogether { variant in
            let groups = data.groupedRows(variant).map { LabeledGroups($0) }
            return try entries(variant.rawValue, data) { _ in groups }
        }
        let variant = data.inputVariants.last!
        var found = Identical(variant: variant, entries: byVariant.flatMap { $0 })
        guard byVariant.last![0].count.rows > 0 else { return found }
        let labeled = data.splits.indices.filter(data.hasLabels)
        let chance = try ChanceMatches(data, from: labeled, in: labeled, variant)
        if !chance.exceedsChance {
            guard let records = try conflictingRecords(variant, in: labeled, data) else {
                found.chance = chance
                return found
            }
            found = records
        }
        found.examples = try ConflictExamples.of(data, found.variant)
        return found
    }

    /// Returns the conflicts among inputs that have the same identifier too, or nil if there are none.
    private func conflictingRecords(_ variant: RowEquality, in splits: [Int], _ data: PartitionedData) throws
        -> Identical?
    {
        let pairs = splits.flatMap { split in splits.filter { $0 >= split }.map { (split, $0) } }
        let repeated = try pairs.mapTogether { try data.repeatedRecords(variant, in: $0.0, and: $0.1) }
        guard let records = repeated.compactMap(\.self).first else { return nil }
        let groups = data.groupedRows(records).map { LabeledGroups($0) }
        let entries = try entries(records.rawValue, data) { _ in groups }
        return entries[0].count.rows > 0 ? Identical(variant: records, entries: entries) : nil
    }

    private func nearConflicts(_ data: PartitionedData) throws -> ([Entry], hasOversizedBuckets: Bool) {
        guard data.inputIsText, try data.outcomeWithoutProse() == nil else { return ([], false) }
        let similar = SimilarClasses(data)
        return try (entries("near", data, groups: similar.clusters), similar.hasOversizedBuckets.get())
    }

    /// Counts the conflicts in all labeled splits together, and in each of them.
    private func entries(
        _ variant: String, _ data: PartitionedData, groups: (_ splits: [Int]) throws -> Partitioned<LabeledGroups>
    ) throws -> [Entry] {
        let labeled = data.splits.indices.filter(data.hasLabels)
        var scopes = labeled.map { (name: data.splits[$0].name, splits: [$0]) }
        if labeled.count > 1 { scopes.insert((name: "all", splits: labeled), at: 0) }
        return try scopes.enumerated().mapTogether { index, scope in
            let count = try groups(scope.splits).reduce("\(id).\(variant).count.\(index)") {
                GroupCount(sizes: $0.conflicts(in: scope.splits).lazy.map(\.rows))
            }.get()
            let total = scope.splits.reduce(0) { $0 + data.splits[$1].rowCount }
            return Entry(split: scope.name, variant: variant, total: total, count: count)
        }
    }

    /// Rows are grouped by their cluster of near duplicates if they have one, and otherwise by identical input.
    private func flaggedRows(_ data: MeasuredData, _ variant: RowEquality) -> [FlaggedRow] {
        let labels = data.labelCodes
        let splits = data.splits.indices.filter(data.hasLabels)
        let identical = LabeledGroups(GroupedRows(data.rowGroups(variant), labels: { labels })).conflictingGroups(
            in: splits)
        let near = (data.inputIsText ? data.similarRows : nil).map {
            LabeledGroups(clustersOf: $0, in: splits, labels: labels).conflictingGroups(in: splits)
        }
        let identicalReason = FlaggedRow.Reason(variant.rawValue)
        let nearReason = FlaggedRow.Reason("near")
        var rows: [FlaggedRow] = []
        for split in splits {
            for row in 0..<data.splits[split].rowCount {
                let input = identical(split, row)
                // A separate scope keeps cluster numbers apart from the numbers of identical inputs.
                let cluster = near?(split, row).map { FlaggedRow.Group($0, scope: 1) }
                guard let group = cluster ?? input.map({ FlaggedRow.Group($0) }) else { continue }
                let reason = input == nil ? nearReason : identicalReason
                rows.append(FlaggedRow(split: split, row: row, reason: reason, group: group))
            }
        }
        return rows.keepingFirstOfEachGroup()
    }

    /// - Parameter labels: The labels of one conflict, if an example shows them.
    private func statement(_ equal: Entry, near: Entry?, labels: [String]) -> Message {
        let (groups, rows, clusters) = (equal.count.groups, equal.count.rows, near?.count.groups ?? 0)
        guard groups > 0 || clusters > 0 else { return "identical inputs have the same label" }
        let conflicts: Message =
            groups > 0
            ? "\(count: groups) group\(plural: groups) of identical inputs \(groups == 1 ? "has" : "have") conflicting "
                + "labels: \(count: rows) rows"
            : "\(count: clusters) cluster\(plural: clusters) of near duplicates \(clusters == 1 ? "has" : "have") "
                + "conflicting labels"
        return labels.isEmpty ? conflicts : "\(conflicts), such as one input labeled \(subjects: labels)"
    }

    private var table: FindingTable<Entry> {
        [
            .text("split", heading: "Split") { $0.split },
            .text("variant", heading: "Comparison") { $0.variant },
            .count("groups", heading: "Groups") { $0.count.groups },
            .count("rows", heading: "Rows") { $0.count.rows },
            .proportion("rows_interval", heading: "Share") { ($0.count.rows, of: $0.total) },
        ]
    }
}
