internal import DatasetReader
internal import MapReduce

/// The rows of one split that are equal to a row of another.
struct SharedRows: Mergeable {
    private(set) var count: MatchCount
    private(set) var labels: GroupedRows.LabelComparison
    /// Whether `labels.same` is exact. If not, `PartitionedData.countRows(withSame:_:)` has to count again.
    private(set) var areLabelsKnown: Bool
    /// The groups that occur first.
    private(set) var first: Smallest<TwinRows>

    /// - Parameter labels: The labels to compare, if any.
    init(_ rows: GroupedRows, from: Int, other: Int, labels: @autoclosure () -> ValueCodes?, limit: Int) {
        func isShared(_ group: Int) -> Bool { rows.size(of: group, in: other) > 0 }
        count = MatchCount(rows, in: from, where: isShared)
        self.labels = count.rows == 0 ? .init() : rows.compare(labels(), from: from, other: other)
        areLabelsKnown = self.labels.labeled == 0 || !rows.hasOtherLabels
        let groups = rows.firstGroups(in: from, limit: min(limit, count.distinct), where: isShared)
        let twins = rows.firstRows(of: groups.map(\.group), in: other)
        first = Smallest(groups.map { TwinRows(row: $0.row, twin: twins[$0.group]!.address) }, limit: limit)
    }

    mutating func merge(_ other: SharedRows) {
        count.merge(other.count)
        labels.merge(other.labels)
        areLabelsKnown = areLabelsKnown && other.areLabelsKnown
        first.merge(other.first)
    }
}

extension PartitionedData {
    /// The rows that each of `splitPairs` shares. Labels are compared if every split has them.
    func sharedRows(_ variant: RowEquality) -> Deferred<[SharedRows]> {
        let comparesLabels = labelColumn.map(hasColumn) ?? false
        return groupedRows(variant).reduce("shared_rows.\(variant)") { [splitPairs, settings] rows in
            lazy var labels = comparesLabels ? rows.labels() : nil
            return splitPairs.map { from, other in
                SharedRows(rows, from: from, other: other, labels: labels, limit: settings.exampleLimit)
            }
        }
    }
}
