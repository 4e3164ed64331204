internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// `leakage.index`: finds identifiers that appear in more than one split, or whose order predicts the label.
///
/// Numeric identifiers get a Kruskal–Wallis test by label, with continuous labels binned into deciles. `effect` is
/// epsilon squared: the fraction of the rank variance that the labels explain.
struct IndexLeakage: Check {
    let id = "leakage.index"
    let title = "Identifier leakage"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = [.readsLabels]
    let advice = "Do not train on the identifiers, and keep the examples of each in one split."

    private static let significance = 0.001
    private static let minEffect = 0.05

    /// The identifiers that the splits `from` and `other` share. `rows` counts their rows in `from`.
    private struct Overlap {
        let from: Int
        let other: Int
        let distinct: Int
        let rows: Int
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard let role = data.roles.id, data.hasColumn(role.column) else {
            return .missingInput(.identifiers)
        }
        let shared = data.sharedValues(role.column)
        let forms = data.identifierForms(role.column)
        let order = try order(data, role.column, forms)
        let overlaps = zip(data.splitPairs, try shared.get()).map {
            Overlap(from: $0.from, other: $0.other, distinct: $1.distinct, rows: $1.rows)
        }
        let areRowNumbers = try forms.get().allSatisfy(\.areRowNumbers)
        let predictsLabel = order.map { $0.p < Self.significance && $0.effect >= Self.minEffect } ?? false
        let worst = overlaps.max { $0.rows < $1.rows }
        // Row numbers restart in each file, so they count as overlap only if the user specified the column.
        let isShared = (worst?.rows ?? 0) > 0 && (role.choice == .given || !areRowNumbers)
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
        let findings =
            overlaps.filter { isShared && $0.rows > 0 }.map {
                data.finding(verdict, rows: $0.rows, from: $0.from, other: $0.other, column: role.column)
            }
            + (predictsLabel
                ? [data.finding(.warn, .init(order!.effect, unit: "effect size"), column: role.column, kind: "order")]
                : [])
        return .measured(
            Measurement(
                verdict: verdict,
                summary: parts.isEmpty
                    ? "'\(role.column)' neither leaks between splits nor predicts the label"
                    : parts.joined(separator: "; "),
                advice:
                    "Do not train on the identifier. If it identifies an entity, not a row, split by it "
                    + "(\(option: .group)).",
                values: [
                    "columns": table.values(overlaps),
                    "order": order.map {
                        ["statistic": .number($0.statistic), "p": .number($0.p), "effect": .number($0.effect)]
                    } ?? .null,
                ],
                figures: overlaps.isEmpty
                    ? [] : [table.figure("Values of \(role.column) shared between splits", overlaps)],
                rows: try data.flaggedRows { isShared ? $0.leakedRows(sharing: [role.column]) : [] },
                findings: findings))
    }

    /// Tests all splits together. Returns `nil` if the identifiers are not numeric or there are no labels.
    private func order(
        _ data: PartitionedData, _ column: String, _ forms: Deferred<[IdentifierForm]>
    ) throws -> (statistic: Double, p: Double, effect: Double)? {
        guard let label = data.roles.label?.column, data.hasColumn(label) else { return nil }
        try data.startEarly { try splitters(data, column) }
        let forms = try forms.get()
        guard forms.allSatisfy(\.areNumeric), let labels = try LabelBins(data) else { return nil }
        let rows = data.parts.map { part in
            labels.labeledKeys(in: part, splits: Array(part.splits.indices)) { split in
                let numbers = forms[split].numbers(part.splits[split].table[column]!)
                return { numbers[$0].isNaN ? nil : SortKey.of(numbers[$0]) }
            }
        }
        return try LabelRanks("\(id).ranks", rows, splitters: try splitters(data, column)).test()
    }

    /// Each part samples its identifiers if they are numbers there, so this waits for no summary.
    private func splitters(_ data: PartitionedData, _ column: String) throws -> Splitters {
        let ranges = data.parts.job.bucketCount
        return try Splitters.sampled(id, from: data.parts, series: 1, rows: data.rowCount, ranges: ranges) { part, _ in
            part.splits.flatMap { split -> [UInt64] in
                let identifiers = split.table[column]!
                let form = IdentifierForm(identifiers)
                return form.areNumeric ? form.numbers(identifiers).filter { !$0.isNaN }.map { SortKey.of($0) } : []
            }
        }[0]
    }

    private func table(_ column: String, _ data: PartitionedData) -> FindingTable<Overlap> {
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
