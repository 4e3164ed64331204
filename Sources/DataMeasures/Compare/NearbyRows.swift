internal import CoreAlgorithms
internal import DatasetReader

/// Finds points in different splits that match within a tolerance in every coordinate.
///
/// Points are sorted by one coordinate and partitioned at gaps wider than the tolerance, since no match can cross a
/// gap. Each partition is then split by the next coordinate, until few enough candidates remain to compare in full. The
/// most selective coordinates go first.
struct NearbyRows {
    /// The points, one array per coordinate.
    let columns: [[Double]]
    /// The absolute tolerance of each coordinate.
    let tolerances: [Double]
    /// The relative tolerance, which applies when it is wider than the absolute one.
    let relative: Double
    /// The coordinates, most selective first.
    private let order: [Int]
    /// For each point, a bit set of the splits that contain it.
    private let memberships: [UInt64]
    /// For each point, a bit set of the splits that contain it or a match.
    private var matchedSplits: [UInt64]
    /// Whether each point is searched only as a match for the others. Empty if none is.
    private let isGuest: [Bool]
    /// The number of 64-bit words in each bit set.
    private let wordsPerSet: Int
    private let splits: Int
    /// The number of matching pairs between each two splits, as a row-major matrix.
    private var matchCounts: [Int]
    /// The comparisons that are allowed beyond `comparisonsPerPoint`.
    private let maxComparisons: Int
    /// The number of comparisons left. It bounds the work if the points are close in every single coordinate.
    private var budget: Int
    /// False if the budget ran out, in which case matches may be missing.
    private(set) var isComplete = true

    /// With at most this many candidates per point, comparing them is cheaper than finding a better coordinate.
    private static let maxCandidatesPerPoint = 16
    private static let comparisonsPerPoint = 256

    /// The number of points sampled to order the coordinates.
    private static let sampleSize = 1024

    /// - Parameter splitSets: For each point, a bit set of the splits that contain it, in ⌈`splits` / 64⌉ words.
    init(
        columns: [[Double]], tolerances: [Double], relative: Double, memberships splitSets: [UInt64], splits: Int,
        isGuest: [Bool], maxComparisons: Int
    ) {
        self.maxComparisons = maxComparisons
        self.isGuest = isGuest
        self.columns = columns
        self.tolerances = tolerances
        self.relative = relative
        order = Self.order(columns, tolerances, relative)
        memberships = splitSets
        self.splits = splits
        wordsPerSet = (splits + 63) / 64
        matchedSplits = splitSets
        matchCounts = [Int](repeating: 0, count: splits * splits)
        budget = min(maxComparisons, .max / 2) + Self.comparisonsPerPoint * (splitSets.count / max(1, wordsPerSet))
    }

    /// Finds the matches among the given points.
    ///
    /// - Complexity: O(*d* *n*) for *n* points in *d* dimensions if some coordinate is selective. The budget bounds the
    ///   worst case.
    mutating func match(_ points: [Int32]) {
        var parts = [(points: points, firstToTry: 0)]
        while let (part, firstToTry) = parts.popLast() {
            // Only points in different splits can form a match.
            guard part.contains(where: { !sharesAllSplits($0, with: part[0]) }) else { continue }
            guard budget > 0 else {
                isComplete = false
                return
            }
            // Try coordinates until one leaves few candidate pairs or divides the part.
            var best: (pairs: Int, coordinate: Int)?
            var partitions: [[Int32]] = []
            var next = firstToTry
            for _ in order.indices {
                let coordinate = order[next]
                next = (next + 1) % order.count
                let sorted = sorted(part, by: coordinate)
                budget -= part.count
                let limit = min(best?.pairs ?? .max, part.count * (part.count - 1) / 2 + 1)
                let pairs = pairs(sorted, coordinate, limit: limit)
                if pairs < best?.pairs ?? .max { best = (pairs, coordinate) }
                if pairs <= Self.maxCandidatesPerPoint * part.count { break }
                partitions = self.partitions(sorted, coordinate)
                if partitions.count > 1 { break }
            }
            if partitions.count > 1 {
                // The same coordinate would rarely split them further.
                parts += partitions.map { ($0, next) }
            } else if let coordinate = best?.coordinate {
                compare(sorted(part, by: coordinate), coordinate)
            }
        }
    }

    /// A fresh search over the same points, with all tolerances multiplied by `factor`.
    func widened(_ factor: Double) -> NearbyRows {
        NearbyRows(
            columns: columns, tolerances: tolerances.map { $0 * factor }, relative: relative * factor,
            memberships: memberships, splits: splits, isGuest: isGuest, maxComparisons: maxComparisons)
    }

    func isHome(_ point: Int) -> Bool { isGuest.isEmpty || !isGuest[point] }

    /// The number of matching pairs between two splits, without those whose point in `from` is a guest.
    func matchCount(_ from: Int, _ other: Int) -> Int { matchCounts[from * splits + other] }

    /// Whether a split contains the point or a match.
    func hasMatch(_ point: Int, split: Int) -> Bool {
        matchedSplits[point * wordsPerSet + split / 64] >> UInt64(split % 64) & 1 == 1
    }

    /// Whether two points are within the tolerance in every coordinate.
    func isMatch(_ one: Int, _ other: Int) -> Bool {
        for (column, tolerance) in zip(columns, tolerances)
        where !Self.areNear(column[one], column[other], tolerance, relative) {
            return false
        }
        return true
    }

    /// If a ≤ b ≤ c and a is near c, then b is near both. The sliding windows below rely on this.
    @inline(__always)
    private static func areNear(_ one: Double, _ other: Double, _ tolerance: Double, _ relative: Double) -> Bool {
        // Equal infinities match, although their difference is NaN.
        if one == other { return true }
        let gap = abs(one - other)
        return gap <= tolerance || (gap <= relative * min(abs(one), abs(other)) && gap < .infinity)
    }

    /// Orders the coordinates by the number of near pairs in a sample.
    private static func order(_ columns: [[Double]], _ tolerances: [Double], _ relative: Double) -> [Int] {
        let pairs = zip(columns, tolerances).map { column, tolerance in
            let step = max(1, column.count / sampleSize)
            let sorted = RadixSort.sorted(stride(from: 0, to: column.count, by: step).map { column[$0] })
            var (pairs, start) = (0, 0)
            for end in sorted.indices {
                while !areNear(sorted[start], sorted[end], tolerance, relative) { start += 1 }
                pairs += end - start
            }
            return pairs
        }
        return columns.indices.sorted { (pairs[$0], $0) < (pairs[$1], $1) }
    }

    private func sorted(_ points: [Int32], by coordinate: Int) -> [Int32] {
        columns[coordinate].withUnsafeBufferPointer { cells in
            let order = RadixSort.sortedIndices(points.map { SortKey.of(cells[Int($0)]) })
            return order.map { points[Int($0)] }
        }
    }

    /// Counts the pairs that are near in one coordinate, stopping at `limit`.
    private func pairs(_ sorted: [Int32], _ coordinate: Int, limit: Int) -> Int {
        let cells = columns[coordinate]
        let tolerance = tolerances[coordinate]
        var pairs = 0
        var start = 0
        for end in sorted.indices {
            while !Self.areNear(cells[Int(sorted[start])], cells[Int(sorted[end])], tolerance, relative) { start += 1 }
            pairs += end - start
            if pairs >= limit { return pairs }
        }
        return pairs
    }

    /// Splits sorted points at gaps wider than the tolerance.
    private func partitions(_ sorted: [Int32], _ coordinate: Int) -> [[Int32]] {
        let cells = columns[coordinate]
        var runs: [[Int32]] = []
        var start = 0
        for end in 1...sorted.count
        where end == sorted.count
            || !Self.areNear(
                cells[Int(sorted[end - 1])], cells[Int(sorted[end])], tolerances[coordinate], relative)
        {
            runs.append(Array(sorted[start..<end]))
            start = end
        }
        return runs
    }

    /// Compares each point with those near it in a coordinate.
    private mutating func compare(_ sorted: [Int32], _ coordinate: Int) {
        let cells = columns[coordinate]
        let tolerance = tolerances[coordinate]
        for end in sorted.indices {
            let point = Int(sorted[end])
            var index = end - 1
            while index >= 0, Self.areNear(cells[Int(sorted[index])], cells[point], tolerance, relative) {
                guard budget > 0 else {
                    isComplete = false
                    return
                }
                budget -= 1
                let other = Int(sorted[index])
                if !sharesAllSplits(sorted[index], with: sorted[end]), isMatch(point, other) {
                    recordMatch(point, other)
                }
                index -= 1
            }
        }
    }

    private mutating func recordMatch(_ point: Int, _ other: Int) {
        for word in 0..<wordsPerSet {
            matchedSplits[point * wordsPerSet + word] |= memberships[other * wordsPerSet + word]
            matchedSplits[other * wordsPerSet + word] |= memberships[point * wordsPerSet + word]
        }
        let (pointSplits, otherSplits) = (splits(of: point), splits(of: other))
        for a in pointSplits {
            for b in otherSplits where a != b {
                if isHome(point) { matchCounts[a * splits + b] += 1 }
                if isHome(other) { matchCounts[b * splits + a] += 1 }
            }
        }
    }

    private func splits(of point: Int) -> [Int] {
        (0..<splits).filter { memberships[point * wordsPerSet + $0 / 64] >> UInt64($0 % 64) & 1 == 1 }
    }

    @inline(__always)
    private func sharesAllSplits(_ one: Int32, with other: Int32) -> Bool {
        for word in 0..<wordsPerSet
        where memberships[Int(one) * wordsPerSet + word] != memberships[Int(other) * wordsPerSet + word] {
            return false
        }
        return true
    }
}
