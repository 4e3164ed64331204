internal import DatasetReader
internal import Glibc
internal import TableIO

/// `splits.novel`: finds labels and categories that never occur in training, and compares split sizes and label
/// distributions.
///
/// A random split leaves some rare values out of training, so unseen categories count only if there are significantly
/// more than expected. An unseen label that chance explains is a warning. Continuous labels are ignored, since almost
/// every value is new. Label distributions are compared with Pearson's chi-square test and Cramér's V (Bergsma's
/// correction).
struct NovelValues: InMemoryCheck {
    let id = "splits.novel"
    let title = "Unseen labels and categories"

    static let significance = Threshold(
        "splits.novel.p", 0.001, "p-value below which unseen values or a label shift are significant")
    static let warnCramersV = Threshold(
        "splits.novel.cramers_v_warn", 0.1,
        "Cramér's V of label and split at which the check warns; smaller shifts are negligible")
    var thresholds: [Threshold] { [Self.significance, Self.warnCramersV] }

    /// A text column is categorical if its distinct values number at most this fraction of the rows, or at most
    /// `smallCardinality`.
    private static let maxDistinctShare = 0.05
    private static let smallCardinality = 20

    /// The values of one column that occur in `split` but not in training. `values` lists only the most frequent.
    private struct UnseenValues {
        let column: String
        let isLabel: Bool
        let split: Int
        let values: [(value: String, rows: Int)]
        let distinct: Int
        let rows: Int
        /// The probability of at least this many unseen values in a random split.
        let p: Double
    }

    func measure(_ data: MeasuredData) -> Finding {
        guard data.splits.count > 1 else { return .missingInput(.splits) }
        let train = data.trainingSplit
        guard data.splits[train].rowCount > 0 else { return .skipped("the training split is empty") }
        let labels = data.hasLabels(train) && !data.labelIsContinuous ? data.labelCodes : nil
        var novelties: [UnseenValues] = []
        for name in data.splits[train].columnNames {
            let isLabel = name == data.roles.label?.column
            guard let codes = isLabel ? labels : isCategory(name, data) ? data.valueCodes(name) : nil else { continue }
            for split in data.splits.indices where split != train && data.splits[split].table[name] != nil {
                novelties.append(novelty(name, codes, isLabel: isLabel, split, train))
            }
        }
        let found = novelties.filter { $0.distinct > 0 && ($0.isLabel || $0.p < data[Self.significance]) }
        let labelTest = labels.flatMap { testLabelDistribution(data, $0) }
        let isShifted =
            labelTest.map { $0.p < data[Self.significance] && ($0.cramersV ?? 0) >= data[Self.warnCramersV] } ?? false
        let newLabels = found.filter(\.isLabel)
        let verdict: Verdict =
            newLabels.contains { $0.p < data[Self.significance] } ? .fail : found.isEmpty && !isShifted ? .pass : .warn
        let table = table(data)
        return .measured(
            Measurement(
                verdict: verdict, summary: summary(found, newLabels, isShifted, data),
                advice: "Split again so that training has every label, or drop the rows with unseen values. Use a "
                    + "stratified split if the label distributions differ.",
                values: [
                    "columns": table.values(novelties), "sizes": sizes(data, train),
                    "label_mix": labelTest.map {
                        [
                            "statistic": .number($0.statistic), "freedom": .integer($0.freedom), "p": .number($0.p),
                            "cramers_v": ReportValue($0.cramersV),
                        ]
                    } ?? .null,
                ],
                examples: examples(found, data),
                figures: found.isEmpty ? [] : [table.figure("Values not seen in training", found)],
                rows: { novelties.flatMap { flaggedRows($0, labels, data) } }))
    }

    private func flaggedRows(_ unseen: UnseenValues, _ labels: ValueCodes?, _ data: MeasuredData) -> [FlaggedRow] {
        guard unseen.rows > 0, let values = unseen.isLabel ? labels : data.valueCodes(unseen.column) else { return [] }
        let (codes, trainCounts) = (values.codes[unseen.split], values.counts(table: data.trainingSplit))
        let reason = FlaggedRow.Reason("unseen", column: unseen.column)
        return codes.indices.filter { codes[$0] >= 0 && trainCounts[Int(codes[$0])] == 0 }
            .map { FlaggedRow(split: unseen.split, row: $0, reason: reason) }
    }

    private func isCategory(_ name: String, _ data: MeasuredData) -> Bool {
        guard data.hasColumn(name), !data.hasRole(name), !data.input.bookkeeping.contains(name),
            data.splits.allSatisfy({ $0.table[name]!.isText })
        else { return false }
        let rows = data.splits.reduce(0) { $0 + $1.rowCount }
        return Double(data.valueCodes(name).count)
            <= max(Double(Self.smallCardinality), Self.maxDistinctShare * Double(rows))
    }

    private func novelty(
        _ name: String, _ codes: ValueCodes, isLabel: Bool, _ split: Int, _ train: Int
    ) -> UnseenValues {
        let trainCounts = codes.counts(table: train)
        let splitCounts = codes.counts(table: split)
        let counts = zip(splitCounts, trainCounts).map { $1 > 0 ? 0 : $0 }
        let top = codes.mostFrequent(counts, limit: 10)
        // How many values a random split would leave out of training.
        let (splitRows, trainRows) = (Double(splitCounts.reduce(0, +)), Double(trainCounts.reduce(0, +)))
        let expected = zip(splitCounts, trainCounts).reduce(0) { sum, rows in
            rows == (0, 0) ? sum : sum + pow(splitRows / (splitRows + trainRows), Double(rows.0 + rows.1))
        }
        let distinct = counts.count { $0 > 0 }
        return UnseenValues(
            column: name, isLabel: isLabel, split: split,
            values: top.filter { counts[Int($0)] > 0 }.map { (codes.value($0), counts[Int($0)]) },
            distinct: distinct, rows: counts.reduce(0, +),
            // The upper tail of the Poisson distribution.
            p: distinct == 0 ? 1 : 1 - ChiSquare.survival(2 * expected, freedom: 2 * distinct))
    }

    private func testLabelDistribution(
        _ data: MeasuredData, _ labels: ValueCodes
    ) -> (statistic: Double, freedom: Int, p: Double, cramersV: Double?)? {
        // Sort the labels so that floating-point sums do not depend on row order.
        let codes = labels.ordered()
        let labeled = data.splits.indices.filter(data.hasLabels)
        return labeled.count < 2 ? nil : ChiSquare.independence(labeled.map { codes.counts(table: $0) })
    }

    private func sizes(_ data: MeasuredData, _ train: Int) -> ReportValue {
        .list(
            data.splits.map { split in
                [
                    "split": .text(split.name), "rows": .integer(split.rowCount),
                    "ratio_to_train": data.splits[train].rowCount == 0
                        ? .null : .number(Double(split.rowCount) / Double(data.splits[train].rowCount)),
                ]
            })
    }

    private func summary(
        _ found: [UnseenValues], _ newLabels: [UnseenValues], _ isShifted: Bool, _ data: MeasuredData
    ) -> String {
        var parts: [String] = []
        let train = data.splits[data.trainingSplit].name
        if let worst = newLabels.max(by: { $0.rows < $1.rows }) {
            parts.append(
                "\(Wording.count(worst.distinct, "label")) in \(data.splits[worst.split].name) "
                    + "\(worst.distinct == 1 ? "is" : "are") missing from \(train): \(Wording.count(worst.rows, "row"))"
            )
        }
        if let worst = found.filter({ !$0.isLabel }).max(by: { $0.rows < $1.rows }) {
            parts.append(
                "\(Wording.count(worst.distinct, "value")) of '\(worst.column)' in \(data.splits[worst.split].name) "
                    + "\(worst.distinct == 1 ? "is" : "are") new")
        }
        if isShifted { parts.append("the label distribution differs between splits") }
        return parts.isEmpty
            ? "no unseen labels, and no more unseen categories than expected by chance"
            : parts.joined(separator: "; ")
    }

    private func table(_ data: MeasuredData) -> FindingTable<UnseenValues> {
        [
            .text("column", heading: "Column") { $0.column },
            .json("label") { .bool($0.isLabel) },
            .text("split", heading: "Split") { data.splits[$0.split].name },
            .count("values", heading: "Values") { $0.distinct },
            .count("rows", heading: "Rows") { $0.rows },
            .proportion("rows_interval") { ($0.rows, of: data.splits[$0.split].rowCount) },
            .text(heading: "Most common") { $0.values.first.map { Excerpt.of($0.value) } },
        ]
    }

    private func examples(_ found: [UnseenValues], _ data: MeasuredData) -> [ReportValue] {
        found.flatMap { novelty in
            novelty.values.map { entry in
                [
                    "column": .text(novelty.column), "split": .text(data.splits[novelty.split].name),
                    "value": .text(Excerpt.of(entry.value)), "rows": .integer(entry.rows),
                ]
            }
        }.prefix(data.settings.exampleLimit).map { $0 }
    }
}
