internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import Statistics

/// `leakage.oversampling`: detects minority classes that were oversampled before the data was split.
///
/// Copies of a row then land in different splits, so almost all cross-split duplicates belong to those classes. For
/// each class with fewer distinct rows than average, a chi-square test compares its duplicate rate with that of all
/// other classes (Benjamini–Hochberg over classes and split pairs).
///
/// Oversampling repeats most rows of a class about equally often, whereas natural repeats such as greetings are very
/// uneven, so only evenly repeated classes are flagged. Text-only data can repeat evenly on its own and gets at most a
/// warning.
///
/// Rows that were interpolated instead of copied are found too (`InterpolatedRows`).
struct OversamplingLeakage: Check {
    let id = "leakage.oversampling"
    let title = "Oversampling before splitting"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.label, .splits]
    let traits: Set<CheckTrait> = [.readsLabels]
    let advice = "Split first and oversample only the training split, or use class weights instead."

    static let minFactor = Threshold(
        "leakage.oversampling.factor_fail", 3,
        "factor by which a class's cross-split duplicate rate must exceed that of the other classes")
    static let minShare = Threshold(
        "leakage.oversampling.rows_fail", 0.1, "minimum share of a class's rows that are also in another split")
    static let significance = Threshold(
        "leakage.oversampling.p", 0.001, "adjusted p-value below which a difference is significant")
    var thresholds: [Threshold] { [Self.minFactor, Self.minShare, Self.significance] }

    private static let maxClasses = 1000

    /// One class's `rows` in the split `from`, of which `copied` also occur in the split `other`.
    private struct ClassOverlap {
        let from: Int
        let other: Int
        let label: Int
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

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let label = data.labelColumn!
        if let reason = try data.reasonRowsAreVotes() { return .skipped(reason) }
        let kind = try data.labelKind()!
        if let reason = kind.reasonForNoClasses(in: label) { return .skipped(reason) }
        guard let variant = data.variants.first else { return data.outcomeWithoutComparison }
        guard (2...Self.maxClasses).contains(kind.count) else {
            return .skipped("there are \(Wording.count(kind.count)) labels; 2 to \(Self.maxClasses) are needed")
        }
        try data.startEarly(data.modelSample)
        let classes = try LabelClasses(data)
        // Equal rows can have many labels only if the label is not compared.
        let groups =
            data.comparedColumns(variant).contains(label)
            ? data.groupedRows(variant) : data.groupedRows(variant, maxLabels: Self.maxClasses)
        let (repeats, interpolated) = try together(
            { try groups.reduce("\(id).repeats") { ClassRepeats.of($0, classes) }.get() },
            { try InterpolatedRows("\(id).interpolated", data, classes: classes) })
        var overlaps = data.splitPairs.flatMap {
            Self.overlaps(from: $0.from, in: $0.other, rows: classes.counts[$0.from], repeats)
        }
        guard !overlaps.isEmpty else { return .skipped("no row has a label") }
        for (index, p) in BenjaminiHochberg.adjusted(overlaps.map(\.p)).enumerated() { overlaps[index].adjustedP = p }
        let found = overlaps.filter {
            $0.isRare && $0.isEven && $0.share >= data[Self.minShare] && $0.share > data[Self.minFactor] * $0.otherShare
                && $0.adjustedP < data[Self.significance]
        }.sorted { $0.share > $1.share }
        let table = table(classes, data)
        let copies = Dictionary(grouping: found) { [$0.from, $0.other] }
        var findings = found.map { [$0.from, $0.other] }.distinct.map { pair in
            let overlaps = copies[pair]!
            return data.finding(
                data.inputIsText ? .warn : .fail, rows: overlaps.reduce(0) { $0 + $1.copied }, from: pair[0],
                other: pair[1], statement: statement(overlaps[0], classes, data))
        }
        if let interpolated {
            let finding = data.finding(
                .fail, rows: interpolated.rows.count, kind: "interpolated", statement: interpolated.statement)
            findings.insert(finding.with(examples: Array(interpolated.examples.prefix(Finding.maxQuotedRows))), at: 0)
        }
        return .measured(
            Measurement(
                findings: findings, overview: "no minority class shows signs of oversampling before the split",
                values: ["classes": table.values(overlaps), "interpolated": interpolated?.values ?? .null],
                examples: interpolated?.examples ?? found.prefix(data.settings.exampleLimit).map(table.value),
                figures: found.isEmpty ? [] : [table.figure("Cross-split duplicates by class", overlaps.prefix(50))],
                rows: try data.flaggedRows { whole in
                    let reason = FlaggedRow.Reason("interpolated")
                    return found.flatMap { flaggedRows($0, classes, variant, whole) }
                        + (interpolated?.rows ?? []).map {
                            FlaggedRow(split: $0.table, row: $0.ordinal, reason: reason)
                        }
                }))
    }

    private func flaggedRows(
        _ overlap: ClassOverlap, _ classes: LabelClasses, _ variant: RowEquality, _ data: MeasuredData
    ) -> [FlaggedRow] {
        let groups = data.rowGroups(variant)
        let labels = classes.codes(in: data, split: overlap.from)
        let groupOfRow = groups.groupOfRow[overlap.from]
        let copies = groups.sizes[overlap.other]
        let rows = labels.indices.filter { labels[$0] == overlap.label && copies[Int(groupOfRow[$0])] > 0 }
        return data.leakedRows(rows, from: overlap.from, in: overlap.other, kind: "copied") {
            FlaggedRow.Group(groupOfRow[$0])
        }
    }

    /// - Parameter rows: The number of rows of each class in `from`.
    private static func overlaps(from: Int, in other: Int, rows: [Int], _ repeats: [ClassRepeats]) -> [ClassOverlap] {
        let copied = repeats.map { $0.copied[from][other] }
        // The distinct rows approximate each class's size before oversampling.
        let distinctCounts = repeats.map { $0.distinct[from] }
        let mean = Double(distinctCounts.reduce(0, +)) / Double(max(1, distinctCounts.count { $0 > 0 }))
        let all = rows.reduce(0, +)
        let allCopied = copied.reduce(0, +)
        return rows.indices.filter { rows[$0] > 0 }.map { label in
            let rest = all - rows[label]
            let restCopied = allCopied - copied[label]
            let test = ChiSquare.independence([
                [copied[label], rows[label] - copied[label]], [restCopied, rest - restCopied],
            ])
            return ClassOverlap(
                from: from, other: other, label: label, rows: rows[label], copied: copied[label],
                otherRows: rest, otherCopied: restCopied, p: test.p, surplus: rows[label] - distinctCounts[label],
                isRare: Double(distinctCounts[label]) < mean, isEven: repeats[label].isEven)
        }
    }

    private func statement(_ overlap: ClassOverlap, _ classes: LabelClasses, _ data: PartitionedData) -> Message {
        let copies = Message(
            "\(percent: overlap.copied, of: overlap.rows) of the rows labeled '\(subject: classes.names[overlap.label])' "
                + "in \(data.splits[overlap.from].name) are also in \(data.splits[overlap.other].name), against "
                + "\(percent: overlap.otherCopied, of: overlap.otherRows) for other classes")
        return data.inputIsText
            ? "\(copies); they repeat evenly, which suggests oversampling before the split or naturally common texts"
            : "\(copies); they repeat evenly, which suggests oversampling before the split"
    }

    private func table(_ classes: LabelClasses, _ data: PartitionedData) -> FindingTable<ClassOverlap> {
        [
            .text("class", heading: "Class") { classes.names[$0.label] },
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
