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

    /// Nil for texts.
    private let maxDifferences: Int?

    package init(_ encoder: TwinEncoder) { maxDifferences = encoder.maxDifferences }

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

    /// The twins that are copies beyond doubt, however many of them training has. Tables have none.
    package var evident: [TwinLevel] {
        maxDifferences == nil ? [.similarity(0.9, sharedPairs: Self.minTellingPairs).within(closeness: 0.2)] : []
    }

    /// The twins that chance does not explain, judged without controls.
    ///
    /// Chance makes more table twins with each further difference. So twins with at most one difference qualify if few
    /// rows have a twin with more.
    ///
    /// - Parameter minSimilarity: The least similarity of two texts.
    package func telling(in rows: SearchedRows, minSimilarity: Double = minTellingSimilarity) -> [TwinLevel] {
        guard let maxDifferences else {
            return [
                .similarity(minSimilarity, sharedPairs: Self.minTellingPairs).within(closeness: Self.maxLoneCloseness),
                .similarity(minSimilarity, sharedPairs: Self.minPairsOfOnlyTwin).alone(withinCloseness: 0.45),
            ]
        }
        func count(_ level: TwinLevel) -> Int { rows.count(at: [level]) }
        let allCount = count(guaranteed)
        let limit = (0..<min(2, maxDifferences)).last { limit in
            let level = TwinLevel.atMost(limit, .differences)
            return 2 * (allCount - count(level)) < count(level.outsideClusters)
        }
        return limit.map { [.atMost($0, .differences).outsideClusters] } ?? []
    }

    /// The twins that stand alone, which are listed once others have shown that there are copies. Tables have none.
    package func lone(minSimilarity: Double) -> [TwinLevel] {
        maxDifferences == nil ? [.similarity(minSimilarity).within(closeness: Self.maxLoneCloseness)] : []
    }
}
