internal import DatasetReader
internal import Glibc
internal import MapReduce
internal import Statistics
internal import TableIO

/// Estimates how many rows have a duplicate purely by chance.
///
/// With few columns and few distinct values, rows are often equal even though nothing was copied. `ChancePairs`
/// estimates how often from the number of nearly equal pairs. Chance also makes no difference between splits: a row is
/// as likely to match a training row if it is in the test split as if it is in the training split itself.
struct ChanceMatches {
    /// The expected number of rows with a coincidental duplicate.
    let expected: Double
    /// Whether there are significantly more duplicates than expected. The test treats the number of duplicate groups as
    /// Poisson-distributed, because rows within a group are not independent.
    let exceedsChance: Bool
    /// Whether the near misses would explain the matches, but rows repeat too rarely within a split.
    let lacksRepeats: Bool

    private static let significance = 0.01
    /// The factor by which duplicates may exceed the estimate, to allow for dependence that it misses.
    private static let tolerance = 1.5
    /// The most by which the rate of matches across splits may exceed the rate within one.
    private static let maxRateDifference = 0.1
    /// Stricter than `significance`, because the test of the rates is only approximate for small counts.
    private static let rateSignificance = 0.001

    /// Compares the observed duplicates with chance, under the definition of row equality in `variant`.
    ///
    /// - Parameters:
    ///   - from: The splits whose rows are looked up.
    ///   - others: The splits to search. Pass the same splits to count duplicates within them.
    init(_ data: PartitionedData, from: [Int], in others: [Int], _ variant: RowEquality) throws {
        // The number of equal pairs expected by chance, divided by the number observed.
        let share = try data.chanceShare(variant)
        let tally = try data.groupedRows(variant).reduce("chance.matches.\(variant).\(from).\(others)") {
            Tally($0, from: from, in: others, share: share)
        }.get()
        let (observedGroups, expectedGroups) = (tally.observedGroups, tally.expectedGroups)
        // If chance predicts more pairs than were observed, scale the expectations up.
        let excess = max(1, share)
        let sizes = [from, others].map { $0.reduce(0) { $0 + data.splits[$1].rowCount } }
        let byNearMisses = min(tally.expectedRows * excess, Double(sizes[0]))
        let exceedsNearMisses = Self.exceeds(observedGroups, expected: expectedGroups * excess)
        let explained = from == others ? nil : Self.shareExplainedByRepeats(tally, sizes: sizes)
        expected = min(byNearMisses, explained.map { Double(tally.matched[0]) * $0 } ?? .infinity)
        exceedsChance = exceedsNearMisses || explained != nil
        lacksRepeats = exceedsChance && !exceedsNearMisses
    }

    /// Whether a number of duplicate groups is significantly and substantially higher than expected.
    static func exceeds(_ groups: Int, expected: Double) -> Bool {
        // The second condition is the Poisson probability of at least that many.
        Double(groups) > tolerance * expected
            && 1 - ChiSquare.survival(2 * expected, freedom: 2 * groups) < significance
    }

    /// Compares how often the rows of the smaller side occur in the larger one with how often the larger one's own do.
    ///
    /// - Returns: The ratio of the two rates, or nil if they agree.
    private static func shareExplainedByRepeats(_ tally: Tally, sizes: [Int]) -> Double? {
        let (small, large) = sizes[0] <= sizes[1] ? (0, 1) : (1, 0)
        let (matched, repeated) = (tally.matched[small], tally.repeated[large])
        let across = Double(matched) / Double(sizes[small])
        let within = Double(repeated) / Double(sizes[large])
        guard across > min(tolerance * within, within + maxRateDifference) else { return nil }
        // Equal rows come at least in pairs, so they count as half as many independent observations.
        let table = [[matched, sizes[small] - matched], [repeated, sizes[large] - repeated]].map { $0.map { $0 / 2 } }
        return ChiSquare.likelihoodRatio(table).p < rateSignificance ? within / across : nil
    }

    /// A phrase that explains in a summary why the duplicates are not flagged.
    var explanation: String {
        "about \(Wording.decimal(max(1, expected), 0)) expected by chance with so few distinct values"
    }
}

/// The groups with matches, and how many of them and of their rows chance explains.
private struct Tally: Mergeable {
    var observedGroups = 0
    var expectedGroups = 0.0
    var expectedRows = 0.0
    /// For each of the two sides, the rows that also occur on the other side.
    var matched = [0, 0]
    /// For each of the two sides, the rows that occur more than once on it.
    var repeated = [0, 0]

    init(_ rows: GroupedRows, from: [Int], in others: [Int], share: Double) {
        let isWithin = from == others
        // The probability that a single pair is a real copy.
        let copied = 1 - min(1, share)
        for group in 0..<rows.count {
            let size = from.reduce(0) { $0 + rows.size(of: group, in: $1) }
            // Within a split, a row does not match itself.
            let matches = others.reduce(isWithin ? -1 : 0) { $0 + rows.size(of: group, in: $1) }
            if size > 1 { repeated[0] += size }
            if matches > 1 { repeated[1] += matches }
            guard size > 0, matches > 0 else { continue }
            matched[0] += size
            matched[1] += matches
            observedGroups += 1
            expectedRows += Double(size) * (1 - pow(copied, Double(matches)))
            expectedGroups += 1 - pow(copied, Double(size) * Double(matches) / (isWithin ? 2 : 1))
        }
    }

    mutating func merge(_ other: Tally) {
        observedGroups += other.observedGroups
        expectedGroups += other.expectedGroups
        expectedRows += other.expectedRows
        matched.merge(other.matched)
        repeated.merge(other.repeated)
    }
}
