internal import DatasetReader

/// The subsets that train one model, joined by split. Each value of a variant has its own.
struct UnitedSubsets {
    let variant: String
    let dataset: Dataset
    /// For each split of `dataset`, where its rows are from. Subsets are counted among all that were given.
    private let origins: [[Dataset.UnitedRows]]
    private let subsets: [Int]

    /// The checks that compare held-out rows with training rows. The others would only judge a mixture.
    static var checkIDs: Set<String> { Measures.checkIDs(with: .findsCopies).union([GroupLeakage().id]) }

    /// Unites each variant that has several subsets, training rows and held-out rows.
    static func all(of subsets: [(layout: DataLayout, dataset: Dataset)], threads: Int) throws(DatasetError)
        -> [UnitedSubsets]
    {
        var all: [UnitedSubsets] = []
        let byVariant = Dictionary(grouping: subsets.indices) { subsets[$0].layout.variant }
        for (variant, indices) in byVariant.sorted(by: { $0.key < $1.key }) where indices.count > 1 {
            // A subset without splits is training data.
            let (dataset, origins) = try Dataset.uniting(indices.map { subsets[$0].dataset }, threads: threads) {
                split in
                split.isTraining || split.name == DataLayout.unnamed ? "train" : split.name
            }
            guard dataset.splits.count > 1, dataset.splits[0].isTraining else { continue }
            all.append(UnitedSubsets(variant: variant, dataset: dataset, origins: origins, subsets: indices))
        }
        return all
    }

    /// Finds the training rows that cleaning would drop for a held-out row of any subset.
    ///
    /// - Returns: The rows of each subset.
    func leakedRows(settings: MeasureSettings, options: CleanOptions, joiningSimilar: Bool) throws(DatasetError)
        -> [Int: Set<RowAddress>]
    {
        var united = CleanOptions(keptSplits: dataset.splits.dropFirst().map(\.name), divides: false, maxLoss: 1)
        united.dropped = try FlaggedDrops.resolve(options.dropped, settings).checks.intersection(Self.checkIDs).sorted()
        let plan = try CleanPlan(dataset, settings: settings, options: united, joiningSimilar: joiningSimilar)
        let dropped = plan.changes.filter { $0.split == 0 && $0.to == nil }
        let droppedRows = Set(dropped.map(\.row))
        var leaked: [Int: Set<RowAddress>] = [:]
        var parts = origins[0][...]
        // A copy of a training row that stays is no leak.
        for change in dropped where change.kept.map({ $0.split != 0 || droppedRows.contains($0.row) }) ?? true {
            parts = parts.drop { $0.rows.upperBound <= change.row }
            let part = parts.first!
            leaked[subsets[part.subset], default: []].insert(
                RowAddress(table: part.split, ordinal: change.row - part.rows.lowerBound))
        }
        return leaked
    }
}
