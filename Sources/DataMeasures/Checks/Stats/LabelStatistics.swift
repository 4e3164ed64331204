internal import DatasetReader
internal import Glibc

/// `stats.labels`: reports the label distribution and class imbalance.
struct LabelStatistics: InMemoryCheck {
    let id = "stats.labels"
    let title = "Label distribution"

    static let maxImbalance = Threshold(
        "stats.labels.imbalance_warn", 20,
        "ratio of the largest to the smallest class above which the check warns; accuracy is then misleading")
    var thresholds: [Threshold] { [Self.maxImbalance] }
    private static let maxListed = 1000

    func measure(_ data: MeasuredData) -> Finding {
        guard let label = data.labelColumn, let codes = data.labelCodes else {
            return .missingInput(.label)
        }
        if let reason = data.reasonForNoClasses { return .skipped(reason) }
        let rows = data.splits.reduce(0) { $0 + $1.rowCount }
        if codes.count > Self.maxListed, codes.count * 2 > rows {
            return .skipped(
                "'\(label)' has \(Wording.count(codes.count)) distinct values in \(Wording.count(rows)) rows; it is "
                    + "not a set of labels")
        }
        var splits: [ReportValue] = []
        var figures: [Figure] = []
        var notes: [String] = []
        for (split, name) in data.splits.map(\.name).enumerated() where data.hasLabels(split) {
            let counts = codes.counts(table: split)
            let top = codes.mostFrequent(counts, limit: Self.maxListed).map {
                (label: codes.value($0), count: counts[Int($0)])
            }
            let missing = codes.codes[split].count { $0 < 0 }
            let used = counts.filter { $0 > 0 }
            let imbalance = used.isEmpty ? nil : Double(used.max()!) / Double(used.min()!)
            splits.append([
                "split": .text(name), "labels": .integer(used.count), "missing": .integer(missing),
                "counts": .object(top.map { .init(name: $0.label, value: .integer($0.count)) }),
                "entropy": .number(Self.entropy(used)), "imbalance_ratio": ReportValue(imbalance),
            ])
            figures.append(.bars(title: "Labels in \(name)", Array(top.prefix(30))))
            if missing > 0 { notes.append("\(Wording.count(missing, "unlabeled row")) in \(name)") }
            if used.count == 1 { notes.append("\(name) has only one label") }
            if let imbalance, imbalance > data[Self.maxImbalance] {
                notes.append("\(name) has a class imbalance of \(Wording.decimal(imbalance, 0)) to 1")
            }
        }
        let groups = data.roles.groups.map(\.column).filter(data.hasColumn)
        let values: ReportValue = [
            "column": .text(label), "splits": .list(splits),
            "groups": .list(groups.flatMap { labels(by: $0, codes, data) }),
        ]
        return .measured(
            Measurement(
                verdict: notes.isEmpty ? .pass : .warn,
                summary: notes.isEmpty
                    ? "\(Wording.count(codes.count, "label")) in '\(label)'" : notes.joined(separator: "; "),
                advice: "Label the unlabeled rows. For rare classes, collect more data or use class weights, and check "
                    + "per-class scores.",
                values: values, figures: figures,
                rows: { flaggedRows(label, codes, data) }))
    }

    private func flaggedRows(_ column: String, _ labels: ValueCodes, _ data: MeasuredData) -> [FlaggedRow] {
        let reason = FlaggedRow.Reason("missing", column: column)
        return data.splits.indices.filter(data.hasLabels).flatMap { split in
            let codes = labels.codes[split]
            return codes.indices.filter { codes[$0] < 0 }.map { FlaggedRow(split: split, row: $0, reason: reason) }
        }
    }

    /// Returns the Shannon entropy in bits.
    static func entropy(_ counts: [Int]) -> Double {
        let total = Double(counts.reduce(0, +))
        let bits = counts.sorted().reduce(0.0) { $0 - Double($1) / total * log2(Double($1) / total) }
        return max(0, bits)
    }

    /// Label counts of the largest groups of a column.
    private func labels(by column: String, _ labels: ValueCodes, _ data: MeasuredData) -> [ReportValue] {
        let groups = data.valueCodes(column)
        return data.splits.indices.flatMap { split in
            let sizes = groups.counts(table: split)
            return groups.mostFrequent(sizes, limit: 20).map { group -> ReportValue in
                var counts = [Int](repeating: 0, count: labels.count)
                for (row, code) in groups.codes[split].enumerated() where code == group {
                    if labels.codes[split][row] >= 0 { counts[Int(labels.codes[split][row])] += 1 }
                }
                let top = labels.mostFrequent(counts, limit: 20)
                return [
                    "column": .text(column), "split": .text(data.splits[split].name),
                    "value": .text(Excerpt.of(groups.value(group))), "rows": .integer(sizes[Int(group)]),
                    "counts": .object(
                        top.map { .init(name: labels.value($0), value: .integer(counts[Int($0)])) }),
                ]
            }
        }
    }
}
