internal import DatasetReader
internal import MapReduce
internal import TableIO

extension PartitionedData {
    /// A bucket that would get more points than this, and eight times its share, is not searched.
    private static let maxPointsPerBucket = 1 << 24

    /// Matches the distinct rows within a tolerance. In a distributed job, each bucket gets some cells of a grid.
    ///
    /// - Parameter factor: The factor by which the search may be widened later.
    /// - Returns: The points, and whether all were searched. They are not if very many rows lie in one cell.
    func numericPoints(
        _ columns: [ToleranceColumn], relative: Double, widenedBy factor: Double
    ) throws -> (points: Partitioned<NumericPoints>, areAll: Bool) {
        guard !parts.job.isLocal else {
            return (parts.map { NumericPoints($0, columns: columns, relative: relative) }, true)
        }
        let grid = ToleranceGrid(columns, relative: relative, widenedBy: factor)
        let located = parts.map { LocatedPoints($0, columns: columns, grid: grid) }
        var overloaded: Set<Int> = []
        if rowCount > Self.maxPointsPerBucket {
            let buckets = Buckets(of: parts.job)
            let sizes = try located.reduce("tolerance.bucket_sizes") { located in
                located.points.elements.reduce(into: [Int](repeating: 0, count: buckets.count)) {
                    $0[buckets.bucket(of: $1.cell.low)] += 1
                }
            }.get()
            let limit = max(Self.maxPointsPerBucket, 8 * rowCount / buckets.count)
            overloaded = Set(sizes.indices.filter { sizes[$0] > limit })
        }
        let (splitCount, limit) = (splits.count, self[NumericOverlap.maxComparisons])
        let points = located.shuffled(
            "tolerance.points",
            divide: { located, buckets in
                let points = located.points.elements
                return buckets.divide(points.indices) { points[$0].cell.low }.filter { !overloaded.contains($0.key) }
                    .mapValues { located.taking($0) }
            }, merge: { LocatedPoints(joining: $0, dimensions: columns.count) })
        return (
            points.map { $0.matched(columns, relative: relative, splitCount: splitCount, maxComparisons: limit) },
            overloaded.isEmpty
        )
    }
}

/// Distinct rows on their way to the cells of a `ToleranceGrid`.
private struct LocatedPoints: Codable {
    struct Point: BitwiseCopyable {
        let entry: GroupedRows.Entry
        let cell: RowKey
        /// 0 in the point's home cell.
        let copy: Int
    }

    var points = Packed<Point>()
    /// By column and point.
    var coordinates: [Packed<Double>]

    init(_ part: MeasuredData, columns: [ToleranceColumn], grid: ToleranceGrid) {
        let numbers = columns.map { Column.numbers(part.columns(named: $0.name))! }
        let scopes = part.rowKeys(by: part.exactColumns(besides: columns), normalised: false)
        coordinates = columns.map { _ in Packed() }
        var cells: [RowKey] = []
        for entry in part.entries(.raw, labels: nil, maxLabels: 0) {
            let address = RowAddress(table: Int(entry.split), ordinal: entry.ordinal)
            let (split, row) = (address.table, part.row(at: address)!)
            // A row that is blank in the exact columns matches only its copies.
            var scope = scopes[split][row] == RowKey(uniqueTo: address) ? entry.key : scopes[split][row]
            for column in numbers.indices where numbers[column][split][row].isNaN {
                scope = scope.adding(UInt64(column))
            }
            grid.locate({ numbers[$0][split][row].isNaN ? 0 : numbers[$0][split][row] }, scope: scope, in: &cells)
            for (index, cell) in cells.enumerated() {
                points.elements.append(Point(entry: entry, cell: cell, copy: index))
                for column in numbers.indices { coordinates[column].elements.append(numbers[column][split][row]) }
            }
        }
    }

    init(joining pieces: [LocatedPoints], dimensions: Int) {
        points = Packed(pieces.flatMap(\.points.elements))
        coordinates = (0..<dimensions).map { column in Packed(pieces.flatMap { $0.coordinates[column].elements }) }
    }

    func taking(_ indices: [Int]) -> LocatedPoints {
        var taken = self
        taken.points = Packed(indices.map { points.elements[$0] })
        taken.coordinates = coordinates.map { column in Packed(indices.map { column.elements[$0] }) }
        return taken
    }

    func matched(_ columns: [ToleranceColumn], relative: Double, splitCount: Int, maxComparisons: Int) -> NumericPoints
    {
        let all = points.elements
        let order = GroupedRows.Entry.order(all.map(\.entry), splitCount: splitCount)
        let rows = GroupedRows(
            order.map { $0.map { all[Int($0)].entry } }, scopes: order.map { $0.map { all[Int($0)].cell } })
        let firsts = rows.groups.firstRows.map { Int(order[Int($0.split)][Int($0.row)]) }
        return NumericPoints(
            rows, cells: coordinates.map { column in firsts.map { column.elements[$0] } },
            scopes: RowGroups(keys: [[firsts.map { all[$0].cell }]]).groupOfRow[0],
            isGuest: firsts.map { all[$0].copy > 0 }, columns: columns, relative: relative,
            maxComparisons: maxComparisons)
    }
}
