/// One definition of a twin. A leak is tested at several levels, because nobody knows how its copies were altered.
package struct TwinLevel: Sendable {
    /// Half a step stands for the rounding of distances, and keeps their ratios finite.
    private static let rounding = 0.5

    private var ranking = TwinRanking.distance
    private var maxRank = 1 << TwinRanking.distanceBits - 1
    private var maxCloseness = Double.infinity
    /// The twin is compared with the row that is nearest but so many.
    private var skippedNeighbours = 4
    /// Whether fewer than five rows may have as few differences as the level allows.
    private var excludesClusters = false
    private var minSharedPairs = 0
    private var countsEqualRows = false

    /// Texts with at least this similarity.
    static func similarity(_ similarity: Double, sharedPairs: Int = 0) -> TwinLevel {
        TwinLevel(
            maxRank: Int(((1 - similarity) * Double(TextMatcher.maxDistance)).rounded()), minSharedPairs: sharedPairs)
    }

    /// Table rows for which a ranking counts at most so much.
    static func atMost(_ count: Int, _ ranking: TwinRanking) -> TwinLevel {
        TwinLevel(ranking: ranking, maxRank: (count + 1) << TwinRanking.distanceBits - 1)
    }

    /// The nearest table row, however far.
    static var nearest: TwinLevel { TwinLevel() }

    func within(closeness: Double) -> TwinLevel {
        var level = self
        level.maxCloseness = closeness
        return level
    }

    /// The same, but against the second nearest row instead of the fifth.
    func alone(withinCloseness closeness: Double) -> TwinLevel {
        var level = within(closeness: closeness)
        level.skippedNeighbours = 1
        return level
    }

    /// The same, for table rows that have fewer than five such twins.
    var outsideClusters: TwinLevel {
        var level = self
        level.excludesClusters = true
        return level
    }

    var countingEqualRows: TwinLevel {
        var level = self
        level.countsEqualRows = true
        return level
    }

    @inline(__always)
    func hasTwin(_ row: SearchedRows.Row, farDistance: Int) -> Bool {
        hasEqualTwin(row) || hasAlteredTwin(row, farDistance: farDistance)
    }

    @inline(__always)
    private func hasEqualTwin(_ row: SearchedRows.Row) -> Bool { countsEqualRows && row.neighbourhood.equalCount > 0 }

    @inline(__always)
    private func hasAlteredTwin(_ row: SearchedRows.Row, farDistance: Int) -> Bool {
        let neighbour = row.neighbourhood[ranking]
        guard neighbour.exists, neighbour.rank <= maxRank else { return false }
        if excludesClusters, let fifth = row.neighbourhood.fifthDifferences,
            fifth <= maxRank >> TwinRanking.distanceBits
        {
            return false
        }
        let yardstick = yardstick(of: row, farDistance: farDistance)
        // For texts of the same length, this is the number of their shared pairs.
        let sharedPairs = row.size * (TextMatcher.maxDistance - neighbour.distance) / TextMatcher.maxDistance
        return Double(neighbour.distance) + Self.rounding <= maxCloseness * yardstick
            && (minSharedPairs == 0 || sharedPairs >= minSharedPairs)
    }

    /// Returns the distance of the row that a twin is compared with.
    @inline(__always)
    private func yardstick(of row: SearchedRows.Row, farDistance: Int) -> Double {
        Double(row.neighbourhood.distance(afterNearest: skippedNeighbours) ?? farDistance) + Self.rounding
    }

    func twin(of row: SearchedRows.Row, farDistance: Int) -> Twin? {
        let (isEqual, isTwin) = (hasEqualTwin(row), hasAlteredTwin(row, farDistance: farDistance))
        guard isTwin || isEqual else { return nil }
        let neighbour = row.neighbourhood[ranking]
        let yardstick = yardstick(of: row, farDistance: farDistance)
        let closeness = (Double(neighbour.distance) + Self.rounding) / yardstick
        var radius = TwinRadius()
        if isTwin {
            radius[ranking] = ranking == .distance ? Int(min(Double(maxRank), maxCloseness * yardstick)) : maxRank
        }
        let content = Neighbourhood.Neighbour(rank: 0, content: row.content, row: 0).content
        let exact = row.neighbourhood[.exactDifferences]
        let hasOneEdit =
            !isEqual && exact.exists && exact.rank >> TwinRanking.distanceBits == 1 && exact.row == neighbour.row
        return Twin(
            row: row.ordinal, twinRow: isEqual ? row.neighbourhood.equalRow : neighbour.row, content: content,
            twinContent: isEqual ? content : neighbour.content, closeness: isEqual ? 0 : closeness,
            editedColumn: hasOneEdit ? row.neighbourhood.editedColumn : nil, radius: radius)
    }
}
