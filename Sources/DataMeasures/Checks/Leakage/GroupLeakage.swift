internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis

/// `leakage.group`: finds speakers, users, documents or sources that appear in more than one split.
///
/// A model can score well by recognising the group instead of solving the task, so splits should keep groups together.
/// Overlap fails the check if the user specified the column, and only warns if the column was detected: by its
/// name, because a split mostly follows it, or because its rows are related (`RelatedRows`). A split by time is expected to share
/// the groups that were only detected.
struct GroupLeakage: Check {
    let id = "leakage.group"
    let title = "Group leakage"
    let approach = CheckApproach.search
    let problemTitle = "Groups in several splits"
    let needs: [MissingInput] = [.splits]
    let traits: Set<CheckTrait> = []
    let advice = "Keep each group in one split."

    /// The groups that the splits `from` and `other` share. `rows` counts their rows in `from`.
    private struct Overlap {
        let column: ColumnRoles.Role
        let from: Int
        let other: Int
        let shared: SharedValues

        var groups: Int { shared.distinct }
        var rows: Int { shared.rows }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let named = data.roles.groups.filter { data.hasColumn($0.column) }
        try data.startEarly { named.map { data.sharedValues($0.column) } }
        let designs = try data.splitDesigns()
        let columns = named.isEmpty ? try unnamedGroups(designs, data) : named
        guard !columns.isEmpty else {
            return .missingInput(.groups)
        }
        let overlaps = try columns.mapTogether { column in
            zip(data.splitPairs, try data.sharedValues(column.column).get()).map { pair, shared in
                Overlap(column: column, from: pair.from, other: pair.other, shared: shared)
            }
        }.flatMap { $0 }
        let found = overlaps.filter { overlap in
            let isByTime = [overlap.from, overlap.other].contains { designs[split: $0]?.kind.isByTime == true }
            return overlap.groups > 0 && (overlap.column.choice == .given || !isByTime)
        }
        let isExpected = found.isEmpty && overlaps.contains { $0.groups > 0 }
        let table = table(data)
        let names = columns.map { "'\($0.column)'" }.joined(separator: ", ")
        return .measured(
            Measurement(
                findings: found.sorted { rank($0, data) > rank($1, data) }.map { finding(for: $0, data) },
                overview: isExpected
                    ? "groups recur, as they do in a split by time"
                    : "no value of \(names) appears in more than one split",
                values: ["columns": table.values(overlaps)], examples: examples(found, data),
                figures: [table.figure("Groups shared between splits", overlaps)],
                isRepairable: !named.isEmpty,
                rows: isExpected ? nil : try data.flaggedRows { $0.leakedRows(sharing: columns.map(\.column)) },
                gaps: gaps(in: overlaps, data)))
    }

    /// Returns a gap for each split that has rows but no groups, if another split has groups.
    private func gaps(in overlaps: [Overlap], _ data: PartitionedData) -> [SearchGap] {
        let splitsWithGroups = Set(overlaps.filter(\.shared.hasValues).map(\.from))
        guard !splitsWithGroups.isEmpty else { return [] }
        return data.splits.indices.filter { !splitsWithGroups.contains($0) && data.splits[$0].rowCount > 0 }.map {
            SearchGap(subject: "groups of \(data.splits[$0].name) in other splits", cause: .noComparableValues)
        }
    }

    private func unnamedGroups(_ designs: [SplitDesign], _ data: PartitionedData) throws -> [ColumnRoles.Role] {
        let followed = designs.compactMap { if case .byGroup(let column) = $0.kind { column } else { nil } }
        return Set(followed + (try data.relatedRows()?.groups ?? [])).sorted().map { ColumnRoles.Role($0, .byValues) }
    }

    /// Ranks a column that the user specified highest, then overlap with training, then by rows.
    private func rank(_ overlap: Overlap, _ data: PartitionedData) -> (Int, Int, Int) {
        (overlap.column.choice == .given ? 1 : 0, overlap.other == data.trainingSplit ? 1 : 0, overlap.rows)
    }

    private func finding(for overlap: Overlap, _ data: PartitionedData) -> Finding {
        let (column, from, other) = (overlap.column.column, data.splits[overlap.from], data.splits[overlap.other].name)
        let groups = Message(
            "\(count: overlap.groups) value\(plural: overlap.groups) of '\(column)' "
                + "\(overlap.groups == 1 ? "is" : "are") in both \(from.name) and \(other)")
        let rows = Message("\(count: overlap.rows) of \(count: from.rowCount) \(from.name) rows")
        let finding = data.finding(
            Verdict(fails: overlap.column.choice == .given, warns: true), rows: overlap.rows, from: overlap.from,
            other: overlap.other, column: column,
            statement: [groups.naming(firstOf: overlap.shared.top.sorted), rows].joined(by: ": "),
            advice: specificAdvice(overlap.column))
        // A recommender is meant to meet the same users and items again.
        let isIntended = finding.verdict == .warn && data.interactionColumns?.contains(column) == true
        return finding.with(
            tier: isIntended ? .observation : nil,
            examples: Array(examples([overlap], data).prefix(Finding.maxQuotedRows)))
    }

    private func specificAdvice(_ role: ColumnRoles.Role) -> Message {
        guard role.choice == .byValues else {
            return "Split by '\(role.column)', so that all rows of a group are in the same split."
        }
        return "Rows with the same '\(role.column)' seem to belong together. If the model will meet new values of it, "
            + "split by it, and name it with \(option: .group)."
    }

    private func table(_ data: PartitionedData) -> FindingTable<Overlap> {
        [
            .text("column", heading: "Column") { $0.column.column },
            .text("from", heading: "Split") { data.splits[$0.from].name },
            .text("in", heading: "Also in") { data.splits[$0.other].name },
            .count("groups", heading: "Groups") { $0.groups },
            .count("rows", heading: "Rows") { $0.rows },
            .proportion("rows_interval", heading: "Overlap") { ($0.rows, of: data.splits[$0.from].rowCount) },
        ]
    }

    private func examples(_ found: [Overlap], _ data: PartitionedData) -> [ReportValue] {
        found.flatMap { overlap in
            overlap.shared.top.sorted.map { value in
                [
                    "split": .text(data.splits[overlap.from].name), "in": .text(data.splits[overlap.other].name),
                    "column": .text(overlap.column.column), "value": .text(Excerpt.of(value.value)),
                    "rows": .integer(value.rows),
                ]
            }
        }.prefix(data.settings.exampleLimit).map { $0 }
    }
}
