internal import DatasetReader
internal import Glibc
internal import TableIO

/// Estimates how many rows have a duplicate purely by chance.
///
/// With few columns and few distinct values, rows are often equal even though nothing was copied. `ChancePairs`
/// estimates how often from the number of nearly equal pairs.
struct ChanceMatches {
    /// The expected number of rows with a coincidental duplicate.
    let expected: Double
    /// Whether there are significantly more duplicates than expected. The test treats the number of duplicate groups as
    /// Poisson-distributed, because rows within a group are not independent.
    let exceedsChance: Bool

    private static let significance = 0.01
    /// The factor by which duplicates may exceed the estimate, to allow for dependence that it misses.
    private static let tolerance = 1.5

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
        expected = min(tally.expectedRows * excess, Double(from.reduce(0) { $0 + data.splits[$1].rowCount }))
        // The Poisson probability of at least `observedGroups` groups.
        let p = 1 - ChiSquare.survival(2 * expectedGroups * excess, freedom: 2 * observedGroups)
        exceedsChance =
            observedGroups > 0 && Double(observedGroups) > Self.tolerance * expectedGroups * excess
            && p < Self.significance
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

    init(_ rows: GroupedRows, from: [Int], in others: [Int], share: Double) {
        let isWithin = from == others
        // The probability that a single pair is a real copy.
        let copied = 1 - min(1, share)
        for group in 0..<rows.count {
            let size = from.reduce(0) { $0 + rows.size(of: group, in: $1) }
            // Within a split, a row does not match itself.
            let matches = others.reduce(isWithin ? -1 : 0) { $0 + rows.size(of: group, in: $1) }
            guard size > 0, matches > 0 else { continue }
            observedGroups += 1
            expectedRows += Double(size) * (1 - pow(copied, Double(matches)))
            expectedGroups += 1 - pow(copied, Double(size) * Double(matches) / (isWithin ? 2 : 1))
        }
    }

    mutating func merge(_ other: Tally) {
        observedGroups += other.observedGroups
        expectedGroups += other.expectedGroups
        expectedRows += other.expectedRows
    }
}
