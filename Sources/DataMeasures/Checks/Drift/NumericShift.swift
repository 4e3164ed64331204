internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import Statistics

/// The difference between the numbers of two tables, from the second of two passes over them.
struct NumericShift: Mergeable, Sendable {
    struct Medians: Codable {
        let base: Double
        let other: Double
    }

    private static let levels = (1..<10).map { Double($0) / 10 }

    /// The lower bound of every bin but the first.
    private let edges: [Double]
    /// The histogram of each table.
    private(set) var base: [Int]
    private(set) var other: [Int]
    /// The largest distance between the empirical distribution functions, and the area between them.
    private var distance = 0.0
    private var area = 0.0
    /// The distance from the smallest number of both tables to the largest. Nil if a table has no numbers.
    private var width: Double?
    /// Nil unless the other table's median lies outside the middle fifth of the baseline's numbers.
    private(set) var shiftedMedians: Medians?

    /// The first pass, for each table.
    static func firstPass(_ range: KeyRange) -> [OrderStatistics] {
        range.tables.indices.map { table in
            OrderStatistics(range, table: table) { count in levels.flatMap { Quantile.ranks(count: count, $0) } }
        }
    }

    init(_ range: KeyRange, base: Int, other: Int, _ order: [OrderStatistics]) {
        edges = Self.edges(order[base])
        self.base = Self.histogram(range.tables[base], edges)
        self.other = Self.histogram(range.tables[other], edges)
        guard order[base].count > 0, order[other].count > 0 else { return }
        let median = Self.decile(0.5, of: order[other])
        if median < Self.decile(0.4, of: order[base]) || median > Self.decile(0.6, of: order[base]) {
            shiftedMedians = Medians(base: Self.decile(0.5, of: order[base]), other: median)
        }
        let (low, high) = (min(order[base].min, order[other].min), max(order[base].max, order[other].max))
        width = SortKey.real(high) - SortKey.real(low)
        let (start, end) = (max(low, range.limits.lower), min(high, range.limits.upper))
        if start <= end { compareDistributionFunctions(range, base, other, from: start, to: end) }
    }

    mutating func merge(_ more: NumericShift) {
        base.merge(more.base)
        other.merge(more.other)
        distance = max(distance, more.distance)
        area += more.area
    }

    /// The Kolmogorov–Smirnov statistic, or nil if a table has no numbers.
    var statistic: Double? { width == nil ? nil : distance }

    /// The 1-Wasserstein distance, divided by the combined range of both tables.
    var wasserstein: Double? { width.map { $0 > 0 ? area / $0 : 0 } }

    var binLabels: [String] {
        guard !edges.isEmpty else { return ["any number"] }
        let names = edges.map { "\(Float($0))" }
        if edges == [edges[0], edges[0].nextUp] { return ["< \(names[0])", names[0], "> \(names[0])"] }
        return ["< \(names[0])"] + zip(names, names.dropFirst()).map { "\($0) – \($1)" }
            + ["≥ \(names[names.count - 1])"]
    }

    private mutating func compareDistributionFunctions(
        _ range: KeyRange, _ base: Int, _ other: Int, from start: UInt64, to end: UInt64
    ) {
        let (a, b) = (range.tables[base], range.tables[other])
        let (n, m) = (Double(range.totals[base]), Double(range.totals[other]))
        var (i, j) = (0, 0)
        var (seenOfA, seenOfB) = (range.before[base], range.before[other])
        var last = SortKey.real(start)
        var gap = abs(Double(seenOfA) / n - Double(seenOfB) / m)
        while i < a.keys.count || j < b.keys.count {
            let key = i == a.keys.count ? b.keys[j] : j == b.keys.count ? a.keys[i] : min(a.keys[i], b.keys[j])
            seenOfA += a.skip(key, from: &i)
            seenOfB += b.skip(key, from: &j)
            area += gap * (SortKey.real(key) - last)
            last = SortKey.real(key)
            gap = abs(Double(seenOfA) / n - Double(seenOfB) / m)
            distance = max(distance, gap)
        }
        area += gap * (SortKey.real(end) - last)
    }

    /// - Precondition: `level` is one of `levels`, and there are numbers.
    private static func decile(_ level: Double, of order: OrderStatistics) -> Double {
        Quantile.of(count: order.count, level) { SortKey.real(order[$0]) }
    }

    /// Returns the distinct inner deciles, using linear interpolation. If they are all one value, as in a column of
    /// mostly zeros, that value gets its own bin so that a shift to larger values shows.
    private static func edges(_ order: OrderStatistics) -> [Double] {
        guard order.count > 0 else { return [] }
        var edges: [Double] = []
        for level in levels {
            let edge = decile(level, of: order)
            if edge != edges.last { edges.append(edge) }
        }
        return edges.count == 1 ? [edges[0], edges[0].nextUp] : edges
    }

    /// Counts the values in half-open bins that include their lower edge.
    private static func histogram(_ keys: SortedKeys, _ edges: [Double]) -> [Int] {
        var counts = [Int](repeating: 0, count: edges.count + 1)
        var bin = 0
        keys.forEachWeighted { key, count in
            while bin < edges.count, SortKey.real(key) >= edges[bin] { bin += 1 }
            counts[bin] += count
        }
        return counts
    }
}
