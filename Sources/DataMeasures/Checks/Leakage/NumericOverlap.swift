internal import DatasetReader
internal import MapReduce
internal import Statistics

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
    /// Only rows that are close to many others in every single column need more than a few comparisons each. This many
    /// take about a minute, at 50 ns each.
    static let maxComparisons = SearchLimit(
        "leakage.exact_overlap.max_comparisons", 1_000_000_000, "comparisons of rows whose numbers are nearly equal")

    /// The rows of one split that match a row of another.
    struct Matches {
        let count: MatchCount
        /// The number of rows without an exact match.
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

    /// For each of `splitPairs`.
    let matches: [Matches]
    /// What the search has left out.
    let gaps: [SearchGap]
    private let points: Partitioned<NumericPoints>

    /// Returns `nil` if no compared column has non-integer numbers.
    init?(_ data: PartitionedData) throws {
        let columns = try data.toleranceColumns(share: max(0, data[Self.tolerance]))
        guard !columns.isEmpty else { return nil }
        let relative = data[Self.tolerance] > 0 ? Self.singlePrecision : 0
        let (points, areAll) = try data.numericPoints(columns, relative: relative, widenedBy: Self.wideningFactor)
        let pairs = data.splitPairs
        let counts = try points.reduce("tolerance.matches") { points in pairs.map { Count(points, $0) } }.get()
        var wide: [Count]?
        if counts.contains(where: { $0.inexact > 0 }) {
            wide = try points.reduce("tolerance.wide_matches") { points in
                let widened = points.widened(Self.wideningFactor)
                return pairs.map { Count(widened, $0) }
            }.get()
        }
        self.points = points
        let causes: [SearchGap.Cause] =
            (counts.allSatisfy(\.isComplete) ? [] : [.size]) + (areAll ? [] : [.distributedJob])
        gaps = causes.map { SearchGap(subject: "some rounded copies", cause: $0) }
        matches = counts.enumerated().map { index, count in
            let isComplete = areAll && count.isComplete
            let widePairs = wide.flatMap { isComplete && $0[index].isComplete ? $0[index].pairs : nil }
            return count.matches(widePairs: widePairs, isComplete: isComplete)
        }
    }

    /// The first distinct rows of `from` that have a match in `other`, with keys of the variant `raw`.
    func firstMatches(from: Int, other: Int, limit: Int) throws -> [TwinRows] {
        try points.reduce("tolerance.first_matches.\(from).\(other).\(limit)") {
            Smallest($0.firstMatches(from: from, other: other, limit: limit), limit: limit)
        }.get().sorted
    }

    /// All rows of `from` that have a match in `other`. Empty in a distributed job.
    func matchingRows(from: Int, other: Int) throws -> [Int] {
        guard let points = try points.whole else { return [] }
        let groups = points.rows.groups.groupOfRow[from]
        return groups.indices.filter { points.hasMatch(Int(groups[$0]), in: other) }
    }

    /// The result of one search for two splits.
    private struct Count: Mergeable {
        var all: MatchCount
        /// The number of rows without an exact copy.
        var inexact: Int
        /// The number of pairs of matching points.
        var pairs: Int
        var isComplete: Bool

        init(_ points: NumericPoints, _ splits: (from: Int, other: Int)) {
            all = MatchCount(points.rows, in: splits.from) { points.hasMatch($0, in: splits.other) }
            inexact =
                MatchCount(points.rows, in: splits.from) {
                    points.hasMatch($0, in: splits.other) && points.rows.size(of: $0, in: splits.other) == 0
                }.rows
            pairs = points.search.matchCount(splits.from, splits.other)
            isComplete = points.search.isComplete
        }

        mutating func merge(_ other: Count) {
            all.merge(other.all)
            inexact += other.inexact
            pairs += other.pairs
            isComplete = isComplete && other.isComplete
        }

        /// - Parameter widePairs: The number of matching pairs at the widened tolerance, if known.
        func matches(widePairs: Int?, isComplete: Bool) -> Matches {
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
            return Matches(count: all, inexact: inexact, byChance: byChance, p: p, isComplete: isComplete)
        }
    }
}
