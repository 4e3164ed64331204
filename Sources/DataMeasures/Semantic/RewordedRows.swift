internal import CoreAlgorithms
internal import SemanticSimilarity

/// The rewordings between a split and another table, or within a split.
struct RewordedRows {
    struct Row {
        let index: Int
        /// The same for all rows that pairs connect.
        let cluster: Int32
        let similarity: Double
    }

    let split: Int
    let other: Int
    let pairs: [Rewordings.Pair]
    /// Those of `split`, in order.
    let rows: [Row]
    /// Those of `other`, unless that is the same table.
    let twins: [Row]
    /// The number of distinct texts besides one of each cluster. Texts that are equally near have more pairs than that.
    let surplus: Int

    init(_ pairs: [Rewordings.Pair], of split: Int, in other: Int) {
        (self.pairs, self.split, self.other) = (pairs, split, other)
        var clusters = UnionFind(count: pairs.count)
        // The most similar pair comes first.
        var firstPairs: [Int: [Int: Int]] = [:]
        var texts = 0
        for (index, pair) in pairs.enumerated() {
            for (table, rows) in [(split, pair.rows), (other, pair.twins)] {
                if let first = firstPairs[table]?[rows[0]] {
                    clusters.union(Int32(first), Int32(index))
                } else {
                    texts += 1
                    for row in rows { firstPairs[table, default: [:]][row] = index }
                }
            }
        }
        func rows(of table: Int) -> [Row] {
            firstPairs[table, default: [:]].sorted { $0.key < $1.key }.map { row, pair in
                Row(index: row, cluster: clusters.find(Int32(pair)), similarity: pairs[pair].similarity)
            }
        }
        (self.rows, twins) = (rows(of: split), split == other ? [] : rows(of: other))
        surplus = texts - Set(self.rows.map(\.cluster)).count
    }

    /// - Parameter scope: Tells the groups apart from those of other tables.
    func flagged(_ rows: [Row], in table: Int, like name: String?, scope: Int, areSurplus: Bool = true) -> [FlaggedRow]
    {
        let reason = FlaggedRow.Reason("reworded", otherSplit: name)
        return rows.map {
            FlaggedRow(
                split: table, row: $0.index, reason: reason, group: FlaggedRow.Group($0.cluster, scope: scope),
                isSurplus: areSurplus, score: $0.similarity)
        }
    }
}
