internal import CoreAlgorithms
internal import DatasetReader

/// Counts the pairs of rows that are equal when some columns are ignored.
///
/// A row's hash is the sum of its cell hashes, so ignoring a column takes one subtraction. Counts are exact for up to
/// 65,536 rows. Above that, frequent pairs are estimated by sampling rows. Rare pairs are estimated by sampling hash
/// values, which keeps both rows of a pair together.
struct AgreeingPairs: Sendable {
    /// The sum of each row's cell hashes.
    private let totals: [UInt64]
    /// The sampled rows. Empty if all rows are counted.
    private let sample: [Int32]
    /// The rows that `matches(without:)` compares: the sample, or else all of them.
    let comparedRows: [Int32]

    /// The rows that may be in a pair, of all rows and of `comparedRows`.
    private var candidates: (all: [Int32], compared: [Int32])

    private static let maxRows = 1 << 16
    /// The number of pairs that the row sample must contain for a reliable estimate.
    private static let minSampledPairs = 1000.0

    /// - Parameter columns: The cell hashes of each column.
    init(_ columns: [[UInt64]]) {
        totals = columns.dropFirst().reduce(columns[0], Self.sum)
        sample = totals.count <= Self.maxRows ? [] : Array(CanonicalOrder.indices(totals).prefix(Self.maxRows))
        comparedRows = sample.isEmpty ? Array(0..<Int32(totals.count)) : sample
        candidates = (Array(0..<Int32(totals.count)), comparedRows)
    }

    /// Speeds up the counts that ignore at most two of these columns, which must make up the rows.
    ///
    /// Rows that differ in two columns agree in one of three groups of columns. A row without such a partner is in no pair.
    mutating func prune(by columns: [[UInt64]]) {
        var hasPartner = [Bool](repeating: columns.count < 3, count: totals.count)
        for group in 0..<3 where columns.count >= 3 {
            let hashes = stride(from: group + 3, to: columns.count, by: 3).reduce(columns[group]) {
                Self.sum($0, columns[$1])
            }
            for row in hashes.possiblyRepeatedIndices { hasPartner[Int(row)] = true }
        }
        candidates = (
            (0..<Int32(totals.count)).filter { hasPartner[Int($0)] }, comparedRows.filter { hasPartner[Int($0)] }
        )
    }

    /// The inverse of the sampling rate.
    var weight: Double { sample.isEmpty ? 1 : Double(totals.count) / Double(sample.count) }

    static func sum(_ a: [UInt64], _ b: [UInt64]) -> [UInt64] { .tabulating(a.count) { a[$0] &+ b[$0] } }

    /// Counts the pairs that agree in every column other than the `ignored` ones.
    ///
    /// - Complexity: Expected O(*n*).
    func count(without ignored: [UInt64]...) -> Double {
        let found = Self.pairs(candidates.compared.map { partialHash(Int($0), ignored) })
        guard !sample.isEmpty else { return found }
        let share = Double(sample.count) / Double(totals.count)
        guard found < Self.minSampledPairs else { return found / (share * share) }
        // Matching rows have the same hash, so a slice of the hash space contains both rows of a pair or neither.
        let limit = UInt64(share * Double(UInt64.max))
        var chosen: [UInt64] = []
        for row in candidates.all {
            let hash = ByteHash.hash(word: partialHash(Int(row), ignored), seed: 0)
            if hash < limit { chosen.append(hash) }
        }
        return Self.pairs(chosen) / share
    }

    /// Counts, for each of `comparedRows`, the others that agree with it in every column but the `ignored` ones.
    ///
    /// - Complexity: O(*n*).
    func matches(without ignored: [UInt64]...) -> [Int32] {
        let (codes, sizes) = HashGroups.of(comparedRows.map { partialHash(Int($0), ignored) })
        return codes.map { sizes[Int($0)] - 1 }
    }

    @inline(__always)
    private func partialHash(_ row: Int, _ ignored: [[UInt64]]) -> UInt64 {
        var hash = totals[row]
        for column in ignored { hash &-= column[row] }
        return hash
    }

    /// Counts the pairs of equal hashes.
    static func pairs(_ hashes: [UInt64]) -> Double {
        Double(HashGroups.of(hashes).sizes.reduce(0) { $0 + Int($1) * (Int($1) - 1) / 2 })
    }
}
