internal import DatasetReader
internal import MapReduce

/// `leakage.group`: finds speakers, users, documents or sources that appear in more than one split.
///
/// A model can score well by recognising the group instead of solving the task, so splits should keep groups together.
/// Overlap fails the check if the user specified the column, and only warns if the column was detected.
struct GroupLeakage: Check {
    let id = "leakage.group"
    let title = "Group leakage"

    /// The groups that the splits `from` and `other` share. `rows` counts their rows in `from`.
    private struct Overlap {
        let column: ColumnRoles.Role
        let from: Int
        let other: Int
        let shared: SharedValues

        var groups: Int { shared.distinct }
        var rows: Int { shared.rows }
    }

    func measure(_ data: PartitionedData) throws -> Finding {
        guard data.splits.count > 1 else { return .missingInput(.splits) }
        let columns = data.roles.groups.filter { data.hasColumn($0.column) }
        guard !columns.isEmpty else {
            return .missingInput(.groups)
        }
        let overlaps = try columns.mapTogether { column in
            zip(data.splitPairs, try data.sharedValues(column.column).get()).map { pair, shared in
                Overlap(column: column, from: pair.from, other: pair.other, shared: shared)
            }
        }.flatMap { $0 }
        let found = overlaps.filter { $0.groups > 0 }
        let verdict: Verdict =
            found.isEmpty ? .pass : found.contains { $0.column.choice == .given } ? .fail : .warn
        let table = table(data)
        return .measured(
            Measurement(
                verdict: verdict, summary: summary(found, columns, data),
                advice: "Split by \(columns.map(\.column).joined(separator: ", ")), so that all rows of a group are in "
                    + "the same split.",
                values: ["columns": table.values(overlaps)], examples: examples(found, data),
                figures: [table.figure("Groups shared between splits", overlaps)],
                rows: try data.flaggedRows { $0.leakedRows(sharing: columns.map(\.column)) }))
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
