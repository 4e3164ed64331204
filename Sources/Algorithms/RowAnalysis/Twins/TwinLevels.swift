internal import Glibc

/// The levels at which twins are counted, for texts or for one table.
package struct TwinLevels: Sendable {
    /// A twin *stands alone* up to this closeness. A row of a template has many neighbours at nearly one distance.
    private static let maxLoneCloseness = 0.6
    /// Less similar texts may only share an instruction or a quotation that few others have.
    package static let minTellingSimilarity = 0.65
    /// Two texts that share so many pairs, and stand alone, are hardly alike by chance.
    private static let minTellingPairs = 10
    /// Fewer pairs are enough if no second text comes near.
    private static let minPairsOfOnlyTwin = 6
    /// Rows with this much entropy can take a million values.
    private static let minDistinctiveBits = 20.0

    /// Nil for texts.
    private let maxDifferences: Int?
    /// Whether a table's row says enough to be unique even without its most telling cell.
    private let hasDistinctiveRows: Bool

    package init(_ encoder: TwinEncoder) {
        maxDifferences = encoder.maxDifferences
        let entropies = if case .table(let cells) = encoder.kind { cells.columns.map(\.entropy) } else { [Double]() }
        hasDistinctiveRows = entropies.sorted().dropLast().reduce(0, +) >= Self.minDistinctiveBits
    }

    /// The twins that the search guarantees to find.
    package var guaranteed: TwinLevel { maxDifferences.map { .atMost($0, .differences) } ?? .similarity(0.5) }

    /// The levels at which a split is compared with training's own rows.
    ///
    /// Each is also tried without equal rows, because exact duplicates in training would otherwise excuse a leak.
    package var tested: [TwinLevel] {
        var levels: [TwinLevel]
        if let maxDifferences {
            levels = (0...maxDifferences).map { .atMost($0, .exactDifferences) }
            levels += (0...maxDifferences).map { .atMost($0, .differences) }
            levels += [4, 8, 12, 16].map { .atMost($0, .lostBits) }
            levels += [0.05, 0.1, 0.2, 0.4, 0.6, 0.8].map { .nearest.within(closeness: $0) }
        } else {
            levels = [0.9, 0.8, 0.7, 0.6, 0.5].map { .similarity($0) }
            levels += [0.2, 0.4, Self.maxLoneCloseness].map { .similarity(0.5).within(closeness: $0) }
            levels += [0.3, 0.5].map {
                .similarity(0.5, sharedPairs: Self.minPairsOfOnlyTwin).alone(withinCloseness: $0)
            }
            levels.append(.similarity(0.4).within(closeness: 0.7))
        }
        return levels.map(\.countingEqualRows) + levels
    }

    /// Returns the twins that are told from chance without controls, which duplicates in training would mislead.
    ///
    /// - Parameter minSimilarity: The least similarity of two texts.
    package func unexplained(in rows: SearchedRows, minSimilarity: Double = minTellingSimilarity) -> UnexplainedTwins {
        guard let maxDifferences else {
            let (many, few) = (Self.minTellingPairs, Self.minPairsOfOnlyTwin)
            return UnexplainedTwins(
                evident: [.similarity(0.9, sharedPairs: many).within(closeness: 0.2)],
                strong: [.similarity(0.7, sharedPairs: few).within(closeness: 0.3)],
                telling: [
                    .similarity(minSimilarity, sharedPairs: many).within(closeness: Self.maxLoneCloseness),
                    .similarity(minSimilarity, sharedPairs: few).alone(withinCloseness: 0.45),
                ], clustered: [.similarity(max(0.7, minSimilarity), sharedPairs: many)])
        }
        guard hasDistinctiveRows, maxDifferences > 0 else { return UnexplainedTwins() }
        let (rounded, edited) = (TwinLevel.atMost(0, .differences), TwinLevel.atMost(1, .exactDifferences))
        var (telling, clustered) = ([TwinLevel](), [TwinLevel]())
        if maxDifferences > 1 {
            let next = TwinLevel.atMost(2, .exactDifferences)
            if Self.exceeds(edited.outsideClusters, next, beyond: [edited], in: rows) {
                telling.append(edited.outsideClusters)
            }
            if Self.exceeds(edited, next, beyond: [edited], in: rows) { clustered.append(edited) }
        }
        if Self.exceeds(rounded.outsideClusters, .atMost(1, .differences), beyond: [rounded] + clustered, in: rows) {
            telling.append(rounded.outsideClusters)
        }
        return UnexplainedTwins(strong: telling, telling: telling, clustered: clustered)
    }

    /// Returns whether a level has over twice the twins of the next, which allows one more difference.
    ///
    /// Chance makes several times more twins with each further difference. The rates are those of a Poisson process, so
    /// that they stay comparable where most rows have a twin.
    ///
    /// - Parameter beyond: Rows with a twin at one of these levels do not count for the next.
    private static func exceeds(_ level: TwinLevel, _ next: TwinLevel, beyond: [TwinLevel], in rows: SearchedRows)
        -> Bool
    {
        func rate(_ count: Int, of total: Int) -> Double { -log(1 - Double(count) / Double(total + 1)) }
        let known = rows.count(at: beyond)
        return rate(rows.count(at: [level]), of: rows.count) > 2
            * rate(rows.count(at: beyond + [next]) - known, of: rows.count - known)
    }

    /// The twins that stand alone, which are listed once others have shown that there are copies. Tables have none.
    package func lone(minSimilarity: Double) -> [TwinLevel] {
        maxDifferences == nil ? [.similarity(minSimilarity).within(closeness: Self.maxLoneCloseness)] : []
    }
}

/// The levels at which chance does not explain a twin, from the most certain down. Any may be empty.
package struct UnexplainedTwins: Sendable {
    /// Copies beyond doubt.
    package var evident: [TwinLevel] = []
    /// Twins that stand so far out that a template hardly makes them. They are among the `telling` ones, or nearly so.
    package var strong: [TwinLevel] = []
    /// Twins that stand out from the row's other neighbours.
    package var telling: [TwinLevel] = []
    /// Very similar rows, however many there are. Those can be the variants of one record, or share a rare template.
    package var clustered: [TwinLevel] = []

    package static var none: UnexplainedTwins { UnexplainedTwins() }
}
