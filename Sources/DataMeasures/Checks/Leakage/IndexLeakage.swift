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
    let tier = Tier.observation
    let advice = "Do not train on the identifiers, and keep the examples of each in one split."

    private static let significance = 0.001
    private static let minEffect = 0.05

    /// The identifiers that the splits `from` and `other` share. `rows` counts their rows in `from`.
    private struct Overlap {
        let from: Int
        let other: Int
        let distinct: Int
        let rows: Int
        /// The shared identifiers with the most rows.
        let top: [FrequentValue]
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard let role = data.roles.id, data.hasColumn(role.column) else {
            return .missingInput(.identifiers)
        }
        let shared = data.sharedValues(role.column)
        let forms = data.identifierForms(role.column)
        let order = try order(data, role.column, forms)
        let overlaps = zip(data.splitPairs, try shared.get()).map {
            Overlap(from: $0.from, other: $0.other, distinct: $1.distinct, rows: $1.rows, top: $1.top.sorted)
        }
        let areRowNumbers = try forms.get().allSatisfy(\.areRowNumbers)
        // Row numbers restart in each file, so they count as overlap only if the user specified the column.
        let leaks = overlaps.filter { $0.rows > 0 && (role.choice == .given || !areRowNumbers) }
        var findings = leaks.sorted { $0.rows > $1.rows }.map { finding(for: $0, role, data) }
        if let order, order.p < Self.significance, order.effect >= Self.minEffect {
            findings.append(
                data.finding(
                    .warn, .init(order.effect, unit: "effect size"), column: role.column, kind: "order",
                    statement: Message(
                        "the order of '\(role.column)' predicts the label: the labels explain "
                            + "\(percent: order.effect) of the variation in rank"),
                    advice: Self.remedy))
        }
        let table = table(role.column, data)
        return .measured(
            Measurement(
                findings: findings, overview: "'\(role.column)' neither leaks between splits nor predicts the label",
                values: [
                    "columns": table.values(overlaps),
                    "order": order.map {
                        ["statistic": .number($0.statistic), "p": .number($0.p), "effect": .number($0.effect)]
                    } ?? .null,
                ],
                figures: overlaps.isEmpty
                    ? [] : [table.figure("Values of \(role.column) shared between splits", overlaps)],
                rows: try data.flaggedRows { leaks.isEmpty ? [] : $0.leakedRows(sharing: [role.column]) }))
    }

    private static var remedy: Message {
        "Do not train on the identifier. If it identifies an entity, not a row, split by it (\(option: .group))."
    }

    private func finding(for overlap: Overlap, _ role: ColumnRoles.Role, _ data: PartitionedData) -> Finding {
        let (from, other) = (data.splits[overlap.from], data.splits[overlap.other].name)
        let rows = Message(
            "\(count: overlap.rows) of \(count: from.rowCount) \(from.name) rows share their '\(role.column)' with \(other)"
        )
        return data.finding(
            role.choice == .given ? .fail : .warn, rows: overlap.rows, from: overlap.from, other: overlap.other,
            column: role.column, statement: rows.naming(firstOf: overlap.top), advice: Self.remedy)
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
