internal import DatasetReader
internal import MapReduce
internal import Statistics
internal import TableIO

/// Divides rows by their class, or by their decile if the label is continuous.
struct LabelBins {
    private static let continuousBins = 10

    private let column: String
    /// Nil if the labels are classes.
    private let deciles: QuantileBins?

    /// Fails if there are no labels.
    init?(_ data: PartitionedData) throws {
        guard let column = data.labelColumn else { return nil }
        self.column = column
        if try data.labelIsContinuous() {
            guard let found = try data.quantileBins("label_deciles", of: [column], bins: Self.continuousBins)[0]
            else { return nil }
            deciles = found.bins
        } else {
            deciles = nil
        }
    }

    /// Pairs the labeled rows that a part has of some splits with their sort keys.
    ///
    /// - Parameter keys: Returns a function that gives the key of a split's row, or nil to leave the row out.
    func labeledKeys(in part: MeasuredData, splits: [Int], keys: (_ split: Int) -> (Int) -> UInt64?) -> LabeledKeys {
        let (codes, classes) = labels(in: part, splits: splits)
        var entries: [LabeledKeys.Entry] = []
        entries.reserveCapacity(codes.reduce(0) { $0 + $1.count })
        for (split, codes) in zip(splits, codes) {
            let key = keys(split)
            for (row, code) in codes.enumerated() where code >= 0 {
                if let key = key(row) { entries.append(LabeledKeys.Entry(key: key, label: code)) }
            }
        }
        return LabeledKeys(entries, classes: classes)
    }

    private func labels(in part: MeasuredData, splits: [Int]) -> (codes: [[Int32]], classes: [RowKey]) {
        if let deciles {
            return (
                splits.map { part.splits[$0].table[column]!.binned(deciles) },
                (0..<deciles.count).map { RowKey(high: 0, low: UInt64($0)) }
            )
        }
        let labels = part.paddedCodes(column)
        var classes: [RowKey] = []
        labels.forEachValue { classes.append(RowKey(value: $1)) }
        return (splits.map { labels.codes[$0] }, classes)
    }
}
