internal import DatasetReader
internal import TableIO

/// Estimates how many duplicates are coincidences rather than copies.
///
/// Coincidences come with near misses: rows that differ in one column (`ChancePairs`), or by the smallest step of one
/// numeric column (`StepNeighbours`). Copies do not.
extension PartitionedData {
    /// The mean cell size in bytes at which a column may be free text.
    private static let minTextBytes = 20.0
    /// If distinct rows occur this many times on average, all duplicates are attributed to chance.
    private static let minCategoryRepeats = 10

    /// The expected number of coincidentally equal row pairs, divided by the observed number over all splits. It can
    /// exceed 1. Free text is never considered equal by chance.
    func chanceShare(_ variant: RowEquality) throws -> Double {
        let names = comparedColumns(variant)
        guard !names.isEmpty, try !hasFreeText(variant) else { return 0 }
        let repeats = try groupedRows(variant).reduce("chance.repeats.\(variant)") { Repeats($0) }.get()
        guard repeats.pairs > 0 else { return 0 }
        // A few constantly recurring values are categories, which explains every duplicate.
        if repeats.groups * Self.minCategoryRepeats <= rowCount { return 1 }
        // Copies with a changed label look like near misses, so also estimate without the label.
        let features = comparedColumns(.features)
        let (share, withoutLabel) = try together(
            { try estimateChanceShare(variant, repeats) },
            { features.count < names.count && !features.isEmpty ? try chanceShare(.features) : Double.infinity })
        return min(share, withoutLabel)
    }

    private func estimateChanceShare(_ variant: RowEquality, _ repeats: Repeats) throws -> Double {
        try cellSample(variant).result("chance.share.\(variant)") { [rowCount, threads = settings.threads] sample in
            let cells = sample.cells.map(\.elements)
            let samplingRate = Double(cells[0].count) / Double(rowCount)
            var share = 0.0
            if cells.count > 1 {
                share = ChancePairs.expected(cells, threads: threads) / (repeats.pairs * samplingRate * samplingRate)
            }
            // Coincidental duplicates would also occur within a split.
            guard share < 1, repeats.recurWithinSplit else { return share }
            let bySteps = parallelMap(sample.numbers.count, threads: threads) { index -> Double in
                guard let steps = sample.numbers[index].flatMap({ StepNeighbours($0.elements) }) else { return 0 }
                return steps.expected(cells[index], others: cells.indices.filter { $0 != index }.map { cells[$0] })
            }
            return max(share, (bySteps.max() ?? 0) / repeats.pairs)
        }.get()
    }

    /// Whether a definition compares prose, long and varied texts, or binary data.
    private func hasFreeText(_ variant: RowEquality) throws -> Bool {
        let names = comparedColumns(variant)
        let contents = parts.reduce("chance.contents.\(variant)") { part in
            names.map { part.columns(named: $0).map(ColumnContent.init) }
        }
        if let text = roles.text?.column, names.contains(text), try textIsProse() { return true }
        return try zip(names, try contents.get()).mapTogether { name, splits -> Bool in
            if let other = splits.first(where: { !$0.isText }) { return other.isBinary }
            let bytes = splits.reduce(0) { $0 + $1.textBytes }
            guard Double(bytes) >= Self.minTextBytes * Double(max(1, rowCount)) else { return false }
            let distinct = try valueCounts(name).reduce("chance.distinct.\(name)") { $0.count }.get()
            return !FeatureKind.isCategorical(distinct: distinct, rows: rowCount)
        }.contains(true)
    }
}

/// How often rows are equal, over all splits.
private struct Repeats: Mergeable {
    var groups: Int
    /// The number of pairs of equal rows.
    var pairs = 0.0
    var recurWithinSplit = false

    init(_ rows: GroupedRows) {
        groups = rows.count
        for group in 0..<rows.count {
            var total = 0
            for split in 0..<rows.splitCount {
                let size = rows.size(of: group, in: split)
                total += size
                if size > 1 { recurWithinSplit = true }
            }
            pairs += Double(total) * Double(total - 1) / 2
        }
    }

    mutating func merge(_ other: Repeats) {
        groups += other.groups
        pairs += other.pairs
        recurWithinSplit = recurWithinSplit || other.recurWithinSplit
    }
}

/// What a column holds in one split.
private struct ColumnContent: Mergeable {
    var isText: Bool
    var isBinary = false
    var textBytes = 0

    init(_ column: Column) {
        isText = column.isText
        if case .binary = column.storage { isBinary = true }
        if case .utf8(let text) = column.storage { textBytes = text.bytes.count }
    }

    mutating func merge(_ other: ColumnContent) {
        isText = isText || other.isText
        textBytes += other.textBytes
    }
}
