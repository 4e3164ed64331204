/// What a search has found near one row. The result does not depend on the order in which matches arrive.
///
/// Equal rows are counted apart, and several equal neighbours count as one. So exact duplicates neither hide an altered
/// copy, nor make a twin seem to be one of many.
struct Neighbourhood: BitwiseCopyable, Sendable {
    struct Neighbour: BitwiseCopyable, Sendable {
        static let none = Neighbour(key: .max, row: .max)
        fileprivate static var contentBits: Int { 42 }

        /// The rank, followed by the leading bits of the content, which break ties.
        let key: UInt64
        var row: Int

        init(key: UInt64, row: Int) { (self.key, self.row) = (key, row) }

        init(rank: Int, content: UInt64, row: Int) {
            self.init(key: UInt64(rank) << Self.contentBits | content >> (64 - Self.contentBits), row: row)
        }

        var exists: Bool { key != .max }
        var rank: Int { Int(key >> Self.contentBits) }
        var distance: Int { rank & (1 << TwinRanking.distanceBits - 1) }
        /// The leading bits of the row's hash.
        var content: UInt64 { key & (1 << Self.contentBits - 1) }
    }

    /// The number of equal rows, which is exact up to two.
    private(set) var equalCount = 0
    /// The first of the equal rows.
    private(set) var equalRow = Int.max
    /// The first row of each `TwinRanking`.
    private var best = InlineArray<4, Neighbour>(repeating: .none)
    /// The keys of the nearest rows by distance, in ascending order.
    private var nearestKeys = InlineArray<5, UInt64>(repeating: .max)
    /// The same by differences.
    private var leastDifferentKeys = InlineArray<5, UInt64>(repeating: .max)
    /// A column in which the first row by exact differences differs.
    private(set) var editedColumn = -1

    var isEmpty: Bool { equalCount == 0 && TwinRanking.allCases.allSatisfy { !self[$0].exists } }

    subscript(ranking: TwinRanking) -> Neighbour { best[ranking.rawValue] }

    /// Returns the distance of the row that is nearest but so many, if there is one. That can be up to four.
    @inline(__always)
    func distance(afterNearest count: Int) -> Int? {
        nearestKeys[count] == .max ? nil : Neighbour(key: nearestKeys[count], row: 0).distance
    }

    /// The number of differences of the row with the fifth fewest, if five rows have few enough for a twin.
    var fifthDifferences: Int? {
        leastDifferentKeys[4] == .max
            ? nil : Neighbour(key: leastDifferentKeys[4], row: 0).rank >> TwinRanking.distanceBits
    }

    /// The largest rank that could still change this neighbourhood.
    func bound(for ranking: TwinRanking) -> Int {
        switch ranking {
        case .distance: Neighbour(key: nearestKeys[4], row: 0).rank
        case .differences: Neighbour(key: leastDifferentKeys[4], row: 0).rank
        case .exactDifferences, .lostBits: self[ranking].rank
        }
    }

    mutating func add(_ match: TwinMatch, isEqual: Bool) {
        guard !isEqual else { return addEqualRows(1, first: match.row) }
        for ranking in [TwinRanking.distance, .differences, .exactDifferences, .lostBits] {
            guard let rank = match.rank(by: ranking) else { continue }
            let neighbour = Neighbour(rank: rank, content: match.content, row: match.row)
            add(neighbour, to: ranking, editedColumn: match.editedColumn)
            if ranking == .distance { Self.insert(neighbour.key, into: &nearestKeys) }
            if ranking == .differences { Self.insert(neighbour.key, into: &leastDifferentKeys) }
        }
    }

    mutating func merge(_ other: Neighbourhood) {
        addEqualRows(other.equalCount, first: other.equalRow)
        for ranking in TwinRanking.allCases { add(other[ranking], to: ranking, editedColumn: other.editedColumn) }
        for index in other.nearestKeys.indices {
            Self.insert(other.nearestKeys[index], into: &nearestKeys)
            Self.insert(other.leastDifferentKeys[index], into: &leastDifferentKeys)
        }
    }

    /// Stops counting the row itself as an equal row.
    mutating func removeOwnRow() { equalCount = max(0, equalCount - 1) }

    mutating func renumberRows(_ number: (Int) -> Int) {
        if equalRow != .max { equalRow = number(equalRow) }
        for index in best.indices where best[index].exists { best[index].row = number(best[index].row) }
    }

    private mutating func addEqualRows(_ count: Int, first: Int) {
        equalCount += count
        equalRow = min(equalRow, first)
    }

    private mutating func add(_ neighbour: Neighbour, to ranking: TwinRanking, editedColumn: Int) {
        guard (neighbour.key, neighbour.row) < (self[ranking].key, self[ranking].row) else { return }
        best[ranking.rawValue] = neighbour
        if ranking == .exactDifferences { self.editedColumn = editedColumn }
    }

    private static func insert(_ key: UInt64, into keys: inout InlineArray<5, UInt64>) {
        var carried = key
        for index in keys.indices {
            if keys[index] == key { return }
            if carried < keys[index] { carried = exchange(&keys[index], with: carried) }
        }
    }
}
