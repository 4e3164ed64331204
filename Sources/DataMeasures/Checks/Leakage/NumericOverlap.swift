internal import DatasetReader
internal import TableIO

/// Finds rows shared between splits when numbers may differ slightly, as they do after rounding or conversion to single
/// precision.
///
/// Non-integer columns may differ by a fraction of their spread (`NumericTolerance`) or by the single-precision
/// rounding error, whichever is larger. Integers, times, groups and all other columns must be equal. A missing number
/// matches only a missing number.
struct NumericOverlap {
    static let tolerance = Threshold(
        "leakage.exact_overlap.tolerance", 1e-5,
        "allowed difference between non-integer numbers, relative to the median absolute deviation of the "
            + "column's distinct values and far below measurement precision; single-precision rounding is also "
            + "allowed; 0 compares exactly", within: 0...1)

    /// The rows of one split that match a row of another.
    struct Matches {
        let from: Int
        let other: Int
        let rows: [Int]
        let distinct: Int
        /// The number of `rows` without an exact match.
        let inexact: Int
        /// The number of inexact matches expected by chance, or `nil` if the search was incomplete.
        ///
        /// It is estimated by searching again with 11 times the tolerance. That finds no further copies, but at least
        /// 11 times as many unrelated pairs.
        let byChance: Double?
        /// The probability of at least this many matching pairs by chance.
        let p: Double?
        let isComplete: Bool
    }

    private static let wideningFactor = 11.0
    /// The maximum relative error of rounding to single precision.
    private static let singlePrecision = 0x1p-24

    /// The groups of identical rows. Each group is one of the `points`, with the non-integer columns as coordinates.
    private let raw: RowGroups
    private let points: NearbyRows
    /// For each distinct row, its group by the columns that must match exactly.
    private let exactGroups: [Int32]
    private(set) var matches: [Matches] = []

    /// Returns `nil` if no compared column has non-integer numbers.
    init?(_ data: MeasuredData) {
        let columns = Self.columns(data)
        guard !columns.isEmpty else { return nil }
        raw = data.rowGroups(.raw)
        let locations = Self.firstLocations(raw)
        let cells = parallelMap(columns.count, threads: data.settings.threads) { index in
            locations.map { columns[index].numbers[Int($0.split)][Int($0.row)] }
        }
        exactGroups = Self.exactGroups(data, columns.map(\.name), cells, locations)
        let tolerances = columns.map(\.tolerance)
        let membership = Self.splitMembership(raw)
        let points = NearbyRows(
            columns: cells.map { $0.map { $0.isNaN ? 0 : $0 } }, tolerances: tolerances,
            relative: data[Self.tolerance] > 0 ? Self.singlePrecision : 0, memberships: membership,
            splits: raw.sizes.count)
        self.points = Self.matched(points, exactGroups)
        let counts = Self.counts(data, raw, self.points)
        guard counts.contains(where: { $0.rows.count > $0.exact }) else {
            matches = counts.map { $0.matches(widePairs: nil, isComplete: self.points.isComplete) }
            return
        }
        let isComplete = self.points.isComplete
        let wide = Self.matched(points.widened(Self.wideningFactor), exactGroups)
        let wideCounts = Self.counts(data, raw, wide)
        matches = zip(counts, wideCounts).map {
            $0.matches(widePairs: isComplete && wide.isComplete ? $1.pairs : nil, isComplete: isComplete)
        }
    }

    /// Returns the first row of the other split that matches `row`.
    func duplicate(of row: Int, _ from: Int, in other: Int) -> Int? {
        let point = Int(raw.groupOfRow[from][row])
        return raw.groupOfRow[other].firstIndex { group in
            exactGroups[point] == exactGroups[Int(group)] && points.isMatch(point, Int(group))
        }
    }

    private struct NumberColumn: Sendable {
        let name: String
        /// The values, by split.
        let numbers: [[Double]]
        let tolerance: Double
    }

    /// Returns the compared numeric columns that have non-integer values.
    private static func columns(_ data: MeasuredData) -> [NumberColumn] {
        let exact = Set(([data.roles.time] + data.roles.groups).compactMap { $0?.column })
        let names = data.outline.comparedColumns.filter { !exact.contains($0) }
        let columns = names.map { data.columns(named: $0) }
        let share = max(0, data[Self.tolerance])
        return parallelMap(names.count, threads: data.settings.threads) { index -> NumberColumn? in
            var numbers: [[Double]] = []
            for column in columns[index] {
                guard let values = column.asNumbers() else { return nil }
                numbers.append(values)
            }
            guard numbers.contains(where: { $0.contains { $0.isFinite && $0 != $0.rounded() } }),
                let tolerance = NumericTolerance.of(numbers, share: share)
            else { return nil }
            return NumberColumn(name: names[index], numbers: numbers, tolerance: tolerance)
        }.compactMap { $0 }
    }

    /// Returns the first occurrence of each distinct row.
    private static func firstLocations(_ raw: RowGroups) -> [(split: Int32, row: Int32)] {
        var locations: [(split: Int32, row: Int32)] = []
        locations.reserveCapacity(raw.groupCount)
        // Groups are numbered in the order of their first rows.
        for (split, groups) in raw.groupOfRow.enumerated() {
            for (row, group) in groups.enumerated() where Int(group) == locations.count {
                locations.append((Int32(split), Int32(row)))
            }
        }
        return locations
    }

    /// Returns one bit set per distinct row, marking the splits that contain it.
    private static func splitMembership(_ raw: RowGroups) -> [UInt64] {
        let words = (raw.sizes.count + 63) / 64
        var bits = [UInt64](repeating: 0, count: raw.groupCount * words)
        for (split, sizes) in raw.sizes.enumerated() {
            for (group, size) in sizes.enumerated() where size > 0 {
                bits[group * words + split / 64] |= 1 << UInt64(split % 64)
            }
        }
        return bits
    }

    /// Groups the distinct rows by the columns that must match exactly and by which numbers are missing.
    private static func exactGroups(
        _ data: MeasuredData, _ numeric: [String], _ cells: [[Double]], _ locations: [(split: Int32, row: Int32)]
    ) -> [Int32] {
        let names = data.outline.comparedColumns.filter { !numeric.contains($0) }
        var parts: [ComparedColumn] = []
        if !names.isEmpty {
            let groups = data.rowGroups(by: names, normalised: false).groupOfRow
            parts.append(ComparedColumn(words: locations.map { UInt64(groups[Int($0.split)][Int($0.row)]) }))
        }
        for column in cells where column.contains(where: \.isNaN) {
            parts.append(ComparedColumn(words: column.map { $0.isNaN ? 1 : 0 }))
        }
        guard !parts.isEmpty else { return Array(repeating: 0, count: locations.count) }
        return RowGroups([parts], rowCounts: [locations.count], threads: data.settings.threads).groupOfRow[0]
    }

    /// Searches for matching points within each group.
    private static func matched(_ points: NearbyRows, _ groups: [Int32]) -> NearbyRows {
        var points = points
        var sizes = [Int](repeating: 0, count: Int(groups.max() ?? -1) + 1)
        for group in groups { sizes[Int(group)] += 1 }
        var members: [Int32: [Int32]] = [:]
        for (point, group) in groups.enumerated() where sizes[Int(group)] > 1 {
            members[group, default: []].append(Int32(point))
        }
        for group in members.keys.sorted() { points.match(members[group]!) }
        return points
    }

    /// The result of one search for two splits. `pairs` counts matching points, and `exact` rows with an exact copy.
    private struct Count {
        let from: Int
        let other: Int
        let pairs: Int
        var rows: [Int] = []
        var distinct = 0
        var exact = 0

        /// - Parameter widePairs: The number of matching pairs at the widened tolerance, if known.
        func matches(widePairs: Int?, isComplete: Bool) -> Matches {
            let inexact = rows.count - exact
            var (byChance, p): (Double?, Double?) = (inexact > 0 ? nil : 0, nil)
            if inexact > 0, let widePairs {
                let beyond = max(0, widePairs - pairs)
                byChance =
                    Double(inexact)
                    * min(1, Double(beyond) / (NumericOverlap.wideningFactor - 1) / Double(max(1, pairs)))
                // A binomial tail: an unrelated pair within the wide tolerance is also within the narrow one
                // with a probability of at most 1 / `wideningFactor`.
                p = IncompleteBeta.value(Double(pairs), Double(beyond + 1), 1 / NumericOverlap.wideningFactor)
            }
            return Matches(
                from: from, other: other, rows: rows, distinct: distinct, inexact: inexact, byChance: byChance, p: p,
                isComplete: isComplete)
        }
    }

    private static func counts(_ data: MeasuredData, _ raw: RowGroups, _ points: NearbyRows) -> [Count] {
        data.splitPairs.map { from, other in
            var count = Count(from: from, other: other, pairs: points.matchCount(from, other))
            let groups = raw.groupOfRow[from]
            count.rows = groups.indices.filter { points.hasMatch(Int(groups[$0]), split: other) }
            count.distinct = Set(count.rows.lazy.map { groups[$0] }).count
            count.exact = count.rows.count { raw.sizes[other][Int(groups[$0])] > 0 }
            return count
        }
    }
}
