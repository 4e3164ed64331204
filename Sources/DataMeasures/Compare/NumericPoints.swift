internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// Distinct rows as points, with the columns that have a tolerance as coordinates: all rows, or those of one bucket.
struct NumericPoints {
    /// Each group is one point.
    let rows: GroupedRows
    /// Only points with the same scope can match. They agree in the other columns, and in which numbers are missing.
    private let scopes: [Int32]
    private(set) var search: NearbyRows

    /// - Parameters:
    ///   - cells: The coordinates, by column and point. Missing numbers are NaN.
    ///   - isGuest: Whether each point is only a copy from another cell of the `ToleranceGrid`. Empty if none is.
    init(
        _ rows: GroupedRows, cells: [[Double]], scopes: [Int32], isGuest: [Bool], columns: [ToleranceColumn],
        relative: Double, maxComparisons: Int
    ) {
        (self.rows, self.scopes) = (rows, scopes)
        search = NearbyRows(
            columns: cells.map { $0.map { $0.isNaN ? 0 : $0 } }, tolerances: columns.map(\.tolerance),
            relative: relative, memberships: Self.memberships(rows.groups), splits: rows.splitCount, isGuest: isGuest,
            maxComparisons: maxComparisons)
        match()
    }

    /// Finds the matches among all rows.
    init(_ data: MeasuredData, columns: [ToleranceColumn], relative: Double) {
        let raw = data.rowGroups(.raw)
        let locations = raw.firstRows
        let numeric = columns.map { data.columns(named: $0.name) }
        let cells = parallelMap(numeric.count, threads: data.settings.threads) { index in
            let numbers = Column.numbers(numeric[index])!
            return locations.map { numbers[Int($0.split)][Int($0.row)] }
        }
        let names = data.exactColumns(besides: columns)
        var equal: [ComparedColumn] = []
        if !names.isEmpty {
            let groups = data.rowGroups(by: names, normalised: false).groupOfRow
            equal.append(ComparedColumn(words: locations.map { UInt64(groups[Int($0.split)][Int($0.row)]) }))
        }
        for column in cells where column.contains(where: \.isNaN) {
            equal.append(ComparedColumn(words: column.map { $0.isNaN ? 1 : 0 }))
        }
        let scopes =
            equal.isEmpty
            ? Array(repeating: 0, count: locations.count)
            : RowGroups([equal], rowCounts: [locations.count], threads: data.settings.threads).groupOfRow[0]
        self.init(
            GroupedRows(raw), cells: cells, scopes: scopes, isGuest: [], columns: columns, relative: relative,
            maxComparisons: data[NumericOverlap.maxComparisons])
    }

    /// The same points, matched with all tolerances multiplied by `factor`.
    func widened(_ factor: Double) -> NumericPoints {
        var wide = self
        wide.search = search.widened(factor)
        wide.match()
        return wide
    }

    /// Whether a point is counted here, and a split contains it or a match.
    func hasMatch(_ point: Int, in split: Int) -> Bool { search.isHome(point) && search.hasMatch(point, split: split) }

    /// The first `limit` points of `from` that have a match in `other`, each with the first such row.
    func firstMatches(from: Int, other: Int, limit: Int) -> [TwinRows] {
        rows.firstGroups(in: from, limit: limit) { hasMatch($0, in: other) }.map { point, row in
            let twin = rows.groups.groupOfRow[other].firstIndex {
                scopes[point] == scopes[Int($0)] && search.isMatch(point, Int($0))
            }!
            return TwinRows(row: row, twin: rows.firstRow(of: twin, in: other).address)
        }
    }

    /// Searches within each scope.
    private mutating func match() {
        var sizes = [Int](repeating: 0, count: Int(scopes.max() ?? -1) + 1)
        for scope in scopes { sizes[Int(scope)] += 1 }
        var members: [Int32: [Int32]] = [:]
        for (point, scope) in scopes.enumerated() where sizes[Int(scope)] > 1 {
            members[scope, default: []].append(Int32(point))
        }
        for scope in members.keys.sorted() { search.match(members[scope]!) }
    }

    /// Returns one bit set per point, marking the splits that contain it.
    private static func memberships(_ groups: RowGroups) -> [UInt64] {
        let words = (groups.sizes.count + 63) / 64
        var bits = [UInt64](repeating: 0, count: groups.groupCount * words)
        for (split, sizes) in groups.sizes.enumerated() {
            for (group, size) in sizes.enumerated() where size > 0 {
                bits[group * words + split / 64] |= 1 << UInt64(split % 64)
            }
        }
        return bits
    }
}

extension MeasurementContext {
    /// The compared columns that have no tolerance.
    func exactColumns(besides columns: [ToleranceColumn]) -> [String] {
        let numeric = Set(columns.map(\.name))
        return outline.comparedColumns.filter { !numeric.contains($0) }
    }
}
