internal import DatasetReader
internal import TableIO

/// Estimates how many duplicates are coincidences rather than copies.
///
/// Coincidences come with near misses: rows that differ in one column (`ChancePairs`), or by the smallest step of one
/// numeric column (`StepNeighbours`). Copies do not.
extension MeasuredData {
    /// The mean cell size in bytes at which a column may be free text.
    private static let minTextBytes = 20.0
    /// Long cells are still categories if the number or the share of distinct values is at most this.
    private static let maxCategories = 20.0
    private static let maxCategoryShare = 0.05
    /// If distinct rows occur this many times on average, all duplicates are attributed to chance.
    private static let minCategoryRepeats = 10
    /// The row limit for `StepNeighbours`. Larger tables have enough near misses for `ChancePairs`.
    private static let maxRowsForSteps = 1 << 16
    /// Larger tables are sampled.
    private static let maxRows = 1 << 18
    /// In wider tables, adjacent columns are merged.
    private static let maxColumns = 24

    /// The expected number of coincidentally equal row pairs, divided by the observed number over all splits. It can
    /// exceed 1. Free text is never considered equal by chance.
    func computeChanceShare(_ variant: Variant) -> Double {
        let names = comparedColumns(variant)
        guard !names.isEmpty, !names.contains(where: isText) else { return 0 }
        let groups = rowGroups(variant)
        let equalPairs = (0..<groups.groupCount).reduce(0.0) { pairs, group in
            let size = groups.sizes.reduce(0) { $0 + Int($1[group]) }
            return pairs + Double(size) * Double(size - 1) / 2
        }
        guard equalPairs > 0 else { return 0 }
        // A few constantly recurring values are categories, which explains every duplicate.
        if groups.groupCount * Self.minCategoryRepeats <= rowCount { return 1 }
        let cells = cellHashes(names, normalised: variant == .normalised)
        let samplingRate = Double(cells[0].count) / Double(rowCount)
        var share = 0.0
        if names.count > 1 {
            share = ChancePairs.expected(cells, threads: settings.threads) / (equalPairs * samplingRate * samplingRate)
        }
        // Coincidental duplicates would also occur within a split.
        let recurs = groups.sizes.contains { $0.contains { $0 > 1 } }
        if share < 1, recurs, names.count == cells.count, rowCount <= Self.maxRowsForSteps {
            share = max(share, expectedBySteps(names, cells) / equalPairs)
        }
        // Copies with a changed label look like near misses, so also estimate without the label.
        let features = comparedColumns(.features)
        return features.count < names.count && !features.isEmpty ? min(share, chanceShare(.features)) : share
    }

    /// The highest `StepNeighbours` estimate over the numeric columns.
    private func expectedBySteps(_ names: [String], _ cells: [[UInt64]]) -> Double {
        let columns = names.map { self.columns(named: $0) }
        return parallelMap(names.count, threads: settings.threads) { index in
            let numbers = columns[index].compactMap { $0.isBoolean ? nil : $0.asNumbers() }
            guard numbers.count == columns[index].count, let steps = StepNeighbours(numbers.flatMap { $0 }) else {
                return 0
            }
            return steps.expected(cells[index], others: cells.indices.filter { $0 != index }.map { cells[$0] })
        }.max() ?? 0
    }

    private var rowCount: Int { splits.reduce(0) { $0 + $1.rowCount } }

    /// Hashes each cell. The result is indexed by column and row, with all splits concatenated.
    private func cellHashes(_ names: [String], normalised: Bool) -> [[UInt64]] {
        let count = min(names.count, Self.maxColumns)
        let columns = (0..<count).map { names[$0 * names.count / count..<($0 + 1) * names.count / count] }
        func hashes(_ index: Int) -> [UInt64] {
            var hashes = splits.map { [UInt64](repeating: UInt64(index + 1), count: $0.rowCount) }
            for name in columns[index] {
                for (split, column) in comparedColumn(name, normalised: normalised).enumerated() {
                    column.fold(into: &hashes[split])
                }
            }
            return hashes.flatMap { $0 }
        }
        guard rowCount > Self.maxRows else { return columns.indices.map(hashes) }
        let totals = columns.indices.dropFirst().reduce(hashes(0)) { AgreeingPairs.sum($0, hashes($1)) }
        let sample = CanonicalOrder.indices(totals).prefix(Self.maxRows)
        return columns.indices.map { index in
            let all = hashes(index)
            return sample.map { all[Int($0)] }
        }
    }

    private func isText(_ name: String) -> Bool {
        if name == roles.text?.column, textIsProse { return true }
        var (bytes, rows) = (0, 0)
        for column in columns(named: name) {
            switch column.storage {
            case .binary: return true
            case .utf8(let text) where column.isText: (bytes, rows) = (bytes + text.bytes.count, rows + text.count)
            default: return false
            }
        }
        return Double(bytes) >= Self.minTextBytes * Double(max(1, rows))
            && Double(valueCodes(name).count) > max(Self.maxCategories, Self.maxCategoryShare * Double(rows))
    }
}
