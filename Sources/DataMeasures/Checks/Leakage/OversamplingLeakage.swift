internal import DatasetReader
internal import TableIO

/// `leakage.oversampling`: detects minority classes that were oversampled before the data was split.
///
/// Copies of a row then land in different splits, so almost all cross-split duplicates belong to those classes. For
/// each class with fewer distinct rows than average, a chi-square test compares its duplicate rate with that of all
/// other classes (Benjamini–Hochberg over classes and split pairs).
///
/// Oversampling repeats most rows of a class about equally often, whereas natural repeats such as greetings are very
/// uneven, so only evenly repeated classes are flagged. Text-only data can repeat evenly on its own and gets at most a
/// warning.
struct OversamplingLeakage: InMemoryCheck {
    let id = "leakage.oversampling"
    let title = "Oversampling before splitting"

    static let minFactor = Threshold(
        "leakage.oversampling.factor_fail", 3,
        "factor by which a class's cross-split duplicate rate must exceed that of the other classes")
    static let minShare = Threshold(
        "leakage.oversampling.rows_fail", 0.1, "minimum share of a class's rows that are also in another split")
    static let significance = Threshold(
        "leakage.oversampling.p", 0.001, "adjusted p-value below which a difference is significant")
    var thresholds: [Threshold] { [Self.minFactor, Self.minShare, Self.significance] }

    private static let maxClasses = 1000
    /// The p-value below which repeats are too uneven to come from oversampling.
    private static let minEvennessP = 0.001

    /// One class's `rows` in the split `from`, of which `copied` also occur in the split `other`.
    private struct ClassOverlap {
        let from: Int
        let other: Int
        let label: Int32
        let rows: Int
        let copied: Int
        /// The number of rows in all other classes.
        let otherRows: Int
        let otherCopied: Int
        let p: Double
        /// The number of redundant rows of this class within the split.
        let surplus: Int
        /// Whether the class has fewer distinct rows than average.
        let isRare: Bool
        /// Whether its rows repeat about equally often.
        let isEven: Bool
        var adjustedP = 1.0

        var share: Double { Double(copied) / Double(max(1, rows)) }
        var otherShare: Double { Double(otherCopied) / Double(max(1, otherRows)) }
    }

    func measure(_ data: MeasuredData) -> Finding {
        guard let codes = data.labelCodes?.ordered() else { return .missingInput(.label) }
        if let reason = data.reasonRowsAreVotes { return .skipped(reason) }
        guard data.splits.count > 1 else { return .missingInput(.splits) }
        if let reason = data.reasonForNoClasses { return .skipped(reason) }
        guard let variant = data.variants.first else { return .skipped(data.reasonForNoComparison) }
        guard (2...Self.maxClasses).contains(codes.count) else {
            return .skipped("there are \(Wording.count(codes.count)) labels; 2 to \(Self.maxClasses) are needed")
        }
        let groups = data.rowGroups(variant)
        let isEven = Self.areEvenlyRepeated(codes, groups)
        var overlaps = data.splitPairs.flatMap { classes(of: $0.from, in: $0.other, codes, groups, isEven) }
        guard !overlaps.isEmpty else { return .skipped("no row has a label") }
        for (index, p) in BenjaminiHochberg.adjusted(overlaps.map(\.p)).enumerated() { overlaps[index].adjustedP = p }
        let found = overlaps.filter {
            $0.isRare && $0.isEven && $0.share >= data[Self.minShare] && $0.share > data[Self.minFactor] * $0.otherShare
                && $0.adjustedP < data[Self.significance]
        }.sorted { $0.share > $1.share }
        let table = table(codes, data)
        return .measured(
            Measurement(
                verdict: found.isEmpty ? .pass : data.inputIsText ? .warn : .fail,
                summary: summary(found.first, codes, data),
                advice: "Split first and oversample only the training split, or use class weights instead.",
                values: ["classes": table.values(overlaps)],
                examples: found.prefix(data.settings.exampleLimit).map(table.value),
                figures: found.isEmpty ? [] : [table.figure("Cross-split duplicates by class", overlaps.prefix(50))],
                rows: { found.flatMap { flaggedRows($0, codes, groups, data) } }))
    }

    private func flaggedRows(
        _ overlap: ClassOverlap, _ codes: ValueCodes, _ groups: RowGroups, _ data: MeasuredData
    ) -> [FlaggedRow] {
        let (labels, groupOfRow) = (codes.codes[overlap.from], groups.groupOfRow[overlap.from])
        let copies = groups.sizes[overlap.other]
        let rows = labels.indices.filter { labels[$0] == overlap.label && copies[Int(groupOfRow[$0])] > 0 }
        return data.leakedRows(rows, from: overlap.from, in: overlap.other, kind: "copied") {
            FlaggedRow.Group(groupOfRow[$0])
        }
    }

    /// Returns, for each class, whether most of its rows repeat across the dataset and do so at least as evenly as
    /// under random resampling, by the index of dispersion (Fisher 1925).
    private static func areEvenlyRepeated(_ codes: ValueCodes, _ groups: RowGroups) -> [Bool] {
        var repeats: [[Int32: Int]] = Array(repeating: [:], count: codes.count)
        for split in codes.codes.indices {
            for (row, code) in codes.codes[split].enumerated() where code >= 0 {
                repeats[Int(code)][groups.groupOfRow[split][row], default: 0] += 1
            }
        }
        return repeats.map { repeats in
            let counts = repeats.values.sorted()
            guard !counts.isEmpty, counts[counts.count / 2] > 1 else { return false }
            let mean = Double(counts.reduce(0, +)) / Double(counts.count)
            let squares = counts.reduce(0) { $0 + (Double($1) - mean) * (Double($1) - mean) }
            let statistic = squares / mean
            return ChiSquare.survival(statistic, freedom: counts.count - 1) >= minEvennessP
        }
    }

    private func classes(
        of from: Int, in other: Int, _ codes: ValueCodes, _ groups: RowGroups, _ isEven: [Bool]
    ) -> [ClassOverlap] {
        var rows = [Int](repeating: 0, count: codes.count)
        var copied = rows
        var distinct: [Set<Int32>] = Array(repeating: [], count: codes.count)
        for (row, code) in codes.codes[from].enumerated() where code >= 0 {
            let group = groups.groupOfRow[from][row]
            rows[Int(code)] += 1
            distinct[Int(code)].insert(group)
            if groups.sizes[other][Int(group)] > 0 { copied[Int(code)] += 1 }
        }
        // The distinct rows approximate each class's size before oversampling.
        let distinctCounts = distinct.map(\.count)
        let mean = Double(distinctCounts.reduce(0, +)) / Double(max(1, distinctCounts.count { $0 > 0 }))
        let (all, allCopied) = (rows.reduce(0, +), copied.reduce(0, +))
        return rows.indices.filter { rows[$0] > 0 }.map { label in
            let (rest, restCopied) = (all - rows[label], allCopied - copied[label])
            let test = ChiSquare.independence([
                [copied[label], rows[label] - copied[label]], [restCopied, rest - restCopied],
            ])
            return ClassOverlap(
                from: from, other: other, label: Int32(label), rows: rows[label], copied: copied[label],
                otherRows: rest, otherCopied: restCopied, p: test.p, surplus: rows[label] - distinctCounts[label],
                isRare: Double(distinctCounts[label]) < mean, isEven: isEven[label])
        }
    }

    private func summary(_ worst: ClassOverlap?, _ codes: ValueCodes, _ data: MeasuredData) -> String {
        guard let worst else { return "no minority class shows signs of oversampling before the split" }
        return "\(Wording.percent(worst.copied, of: worst.rows)) of the rows labeled '\(codes.value(worst.label))' in "
            + "\(data.splits[worst.from].name) are also in \(data.splits[worst.other].name), against "
            + "\(Wording.percent(worst.otherCopied, of: worst.otherRows)) for other classes; they repeat evenly, "
            + "which suggests oversampling before the split" + (data.inputIsText ? " or naturally common texts" : "")
    }

    private func table(_ codes: ValueCodes, _ data: MeasuredData) -> FindingTable<ClassOverlap> {
        [
            .text("class", heading: "Class") { codes.value($0.label) },
            .text("from", heading: "Split") { data.splits[$0.from].name },
            .text("in", heading: "Also in") { data.splits[$0.other].name },
            .count("rows", heading: "Rows") { $0.rows },
            .count("copied", heading: "Duplicates") { $0.copied },
            .proportion("copied_interval", heading: "Overlap") { ($0.copied, of: $0.rows) },
            .count("surplus_rows") { $0.surplus },
            .json("even") { .bool($0.isEven) },
            .count("other_rows") { $0.otherRows },
            .count("other_copied") { $0.otherCopied },
            .proportion(heading: "Overlap of other classes") { ($0.otherCopied, of: $0.otherRows) },
            .pValue("p") { $0.p },
            .pValue("p_adjusted") { $0.adjustedP },
        ]
    }
}
