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
        let verdict: Verdict =
            found.isEmpty ? .pass : found.contains { $0.column.choice == .given } ? .fail : .warn
        let table = table(data)
        let findings = found.map {
            let verdict = Verdict(fails: $0.column.choice == .given, warns: true)
            return data.finding(verdict, rows: $0.rows, from: $0.from, other: $0.other, column: $0.column.column)
        }
        return .measured(
            Measurement(
                verdict: verdict,
                isMinor: data.interactionColumns.map { names in found.allSatisfy { names.contains($0.column.column) } }
                    ?? false,
                summary: isExpected ? "groups recur, as they do in a split by time" : summary(found, columns, data),
                advice: specificAdvice(found),
                values: ["columns": table.values(overlaps)], examples: examples(found, data),
                figures: [table.figure("Groups shared between splits", overlaps)],
                isRepairable: !named.isEmpty,
                rows: isExpected ? nil : try data.flaggedRows { $0.leakedRows(sharing: columns.map(\.column)) },
                findings: findings))
    }

    private func unnamedGroups(_ designs: [SplitDesign], _ data: PartitionedData) throws -> [ColumnRoles.Role] {
        let followed = designs.compactMap { if case .byGroup(let column) = $0.kind { column } else { nil } }
        return Set(followed + (try data.relatedRows()?.groups ?? [])).sorted().map { ColumnRoles.Role($0, .byValues) }
    }

    private func specificAdvice(_ found: [Overlap]) -> String {
        let columns = Wording.list(Set(found.map(\.column.column)).sorted())
        guard found.allSatisfy({ $0.column.choice == .byValues }) else {
            return "Split by \(columns), so that all rows of a group are in the same split."
        }
        return
            "Rows with the same \(columns) seem to belong together. If the model will meet new values of it, split by "
            + "it, and name it with \(option: .group)."
    }

    private func summary(_ found: [Overlap], _ columns: [ColumnRoles.Role], _ data: PartitionedData) -> String {
        let names = columns.map { "'\($0.column)'" }.joined(separator: ", ")
        guard !found.isEmpty else { return "no value of \(names) appears in more than one split" }
        let worst = found.max { a, b in
            (a.column.choice == .given ? 1 : 0, a.other == data.trainingSplit ? 1 : 0, a.rows)
                < (b.column.choice == .given ? 1 : 0, b.other == data.trainingSplit ? 1 : 0, b.rows)
        }!
        return "\(Wording.count(worst.groups, "value")) of '\(worst.column.column)' "
            + "\(worst.groups == 1 ? "is" : "are") in both \(data.splits[worst.from].name) and "
            + "\(data.splits[worst.other].name): \(Wording.count(worst.rows)) of "
            + "\(Wording.count(data.splits[worst.from].rowCount)) \(data.splits[worst.from].name) rows"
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
