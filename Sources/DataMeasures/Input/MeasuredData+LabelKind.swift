internal import DatasetReader
internal import TableIO

/// Distinguishes class labels from regression targets, such as prices.
extension MeasuredData {
    private static let continuousLabelBins = 10

    /// The reason to skip a check that needs classes, or nil if the labels are classes.
    var reasonForNoClasses: String? {
        labelCodes.flatMap { LabelKind(ValueCounts($0)).reasonForNoClasses(in: labelColumn!) }
    }

    /// The labels of all splits, if they are classes.
    var classCodes: ValueCodes? { labelIsContinuous ? nil : labelCodes }

    /// The class of each row by split, or its decile if the label is continuous. Negative for unlabeled rows.
    var labelBins: (codes: [[Int32]], count: Int)? {
        guard let codes = labelCodes, let label = labelColumn else { return nil }
        guard labelIsContinuous else { return (codes.codes, codes.count) }
        var labeled = columns(named: label).compactMap { $0.asNumbers() }[...]
        let numbers = splits.indices.map { split in
            hasLabels(split) ? labeled.removeFirst() : Array(repeating: .nan, count: splits[split].rowCount)
        }
        let sorted = RadixSort.sorted(numbers.flatMap { $0.filter(\.isFinite) })
        guard !sorted.isEmpty else { return nil }
        let bins = QuantileBins(sorted, bins: Self.continuousLabelBins)
        return (numbers.map { $0.map { $0.isFinite ? Int32(bins.bin(of: $0)) : -1 } }, bins.count)
    }
}
