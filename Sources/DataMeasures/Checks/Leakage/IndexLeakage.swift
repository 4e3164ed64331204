internal import DatasetReader
internal import TableIO

/// `leakage.index`: finds identifiers that appear in more than one split, or whose order predicts the label.
///
/// Numeric identifiers get a Kruskal–Wallis test by label, with continuous labels binned into deciles. `effect` is
/// epsilon squared: the fraction of the rank variance that the labels explain.
struct IndexLeakage: InMemoryCheck {
    let id = "leakage.index"
    let title = "Identifier leakage"

    private static let significance = 0.001
    private static let minEffect = 0.05

    /// The identifiers that the splits `from` and `other` share. `rows` counts their rows in `from`.
    private struct Overlap {
        let from: Int
        let other: Int
        let distinct: Int
        let rows: Int
    }

    func measure(_ data: MeasuredData) -> Finding {
        guard let role = data.roles.id, data.hasColumn(role.column) else {
            return .missingInput(.identifiers)
        }
        let overlaps = data.splitPairs.map { overlap(data, role.column, $0.from, $0.other) }
        let order = order(data, role.column)
        let predictsLabel = order.map { $0.p < Self.significance && $0.effect >= Self.minEffect } ?? false
        let worst = overlaps.max { $0.rows < $1.rows }
        // Row numbers restart in each file, so they count as overlap only if the user specified the column.
        let isShared = (worst?.rows ?? 0) > 0 && (role.choice == .given || !areRowNumbers(data, role.column))
        let verdict: Verdict = isShared && role.choice == .given ? .fail : isShared || predictsLabel ? .warn : .pass
        var parts: [String] = []
        if isShared, let worst {
            parts.append(
                "\(Wording.count(worst.rows)) of \(Wording.count(data.splits[worst.from].rowCount)) "
                    + "\(data.splits[worst.from].name) rows share their '\(role.column)' with "
                    + data.splits[worst.other].name
            )
        }
        if predictsLabel, let order {
            parts.append(
                "the order of '\(role.column)' predicts the label (effect size \(Wording.percent(order.effect)))"
            )
        }
        let table = table(role.column, data)
        return .measured(
            Measurement(
                verdict: verdict,
                summary: parts.isEmpty
                    ? "'\(role.column)' neither leaks between splits nor predicts the label"
                    : parts.joined(separator: "; "),
                advice:
                    "Do not train on the identifier. If it identifies an entity, not a row, split by it (--group).",
                values: [
                    "columns": table.values(overlaps),
                    "order": order.map {
                        ["statistic": .number($0.statistic), "p": .number($0.p), "effect": .number($0.effect)]
                    } ?? .null,
                ],
                figures: overlaps.isEmpty
                    ? [] : [table.figure("Values of \(role.column) shared between splits", overlaps)],
                rows: { isShared ? data.leakedRows(sharing: [role.column]) : [] }))
    }

    /// Returns whether the column numbers each split's rows from 0 or 1.
    private func areRowNumbers(_ data: MeasuredData, _ column: String) -> Bool {
        data.splits.allSatisfy { split in
            guard let numbers = split.table[column]?.wholeNumbers(readsCodes: true), let low = numbers.min(),
                let high = numbers.max()
            else {
                return false
            }
            return low <= 1 && low >= 0 && high - low + 1 == numbers.count
        }
    }

    private func overlap(_ data: MeasuredData, _ column: String, _ from: Int, _ other: Int) -> Overlap {
        let codes = data.valueCodes(column)
        let (counts, others) = (codes.counts(table: from), codes.counts(table: other))
        let shared = counts.indices.filter { counts[$0] > 0 && others[$0] > 0 }
        return Overlap(from: from, other: other, distinct: shared.count, rows: shared.reduce(0) { $0 + counts[$1] })
    }

    /// Tests all splits together. Returns `nil` if the identifiers are not numeric or there are no labels.
    private func order(_ data: MeasuredData, _ column: String) -> (statistic: Double, p: Double, effect: Double)? {
        guard let label = data.roles.label?.column, data.hasColumn(label), let labelBins = data.labelBins else {
            return nil
        }
        var values: [Double] = []
        var labels: [Int32] = []
        for split in data.splits.indices {
            let cells = data.splits[split].table[column]!
            guard let numbers = cells.asNumbers() ?? cells.wholeNumbers(readsCodes: true)?.map(Double.init) else {
                return nil
            }
            for (number, code) in zip(numbers, labelBins.codes[split]) where code >= 0 && !number.isNaN {
                values.append(number)
                labels.append(code)
            }
        }
        let ranked = Ranks(values)
        return KruskalWallis.test(
            ranks: ranked.ranks, groups: labels, groupCount: labelBins.count, ties: ranked.ties)
    }

    private func table(_ column: String, _ data: MeasuredData) -> FindingTable<Overlap> {
        [
            .text("column") { _ in column },
            .text("from", heading: "Split") { data.splits[$0.from].name },
            .text("in", heading: "Also in") { data.splits[$0.other].name },
            .count("groups", heading: "Values") { $0.distinct },
            .count("rows", heading: "Rows") { $0.rows },
            .proportion("rows_interval", heading: "Overlap") { ($0.rows, of: data.splits[$0.from].rowCount) },
        ]
    }
}
