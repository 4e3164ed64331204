internal import DatasetReader
internal import TextSimilarity

/// Classes of texts and the similar pairs of them: all on one machine, or those of one bucket with their neighbours.
///
/// A class is a set of identical texts, not a label. A count over all buckets must take only the `ownClasses`, and only
/// the pairs whose `a` is one of them.
struct SimilarityGraph {
    /// The groups are the classes. The neighbours from other buckets come last.
    let rows: LabeledGroups
    let ownClasses: Range<Int>
    /// The number of rows in each class, by split.
    let sizes: [[Int]]
    /// `a` is the class with the earlier first row.
    let near: [SimilarRows.Pair]
    /// `a` is contained in `b`.
    let contained: [SimilarRows.Pair]

    init(_ similar: SimilarRows, labels: ValueCodes?) {
        rows = LabeledGroups(similar.classOfRow, groupCount: similar.classCount, labels: labels)
        ownClasses = 0..<similar.classCount
        sizes = similar.sizes.map { $0.map { Int($0) } }
        (near, contained) = (similar.near, similar.contained)
    }

    /// - Parameters:
    ///   - pairs: All pairs with a class of this shard.
    ///   - own, neighbours: The rows of this shard's classes, and of the other classes in the pairs. Sorted by key.
    init(_ pairs: [VerifiedPair], shard: Int, own: [LabelTally], neighbours: [LabelTally], splits: Int) {
        let rows = LabeledGroups(own + neighbours, splits: splits)
        let foreign = Set(pairs.lazy.flatMap { [$0.a, $0.b] }.filter { $0.shard != shard }).sorted()
        let ownCount = rows.groupCount - foreign.count
        let indices = Dictionary(uniqueKeysWithValues: zip(foreign, ownCount...))
        var (near, contained) = ([SimilarRows.Pair](), [SimilarRows.Pair]())
        for pair in pairs {
            var (a, b) = (indices[pair.a] ?? pair.a.index, indices[pair.b] ?? pair.b.index)
            if !pair.isContainment, rows.rank(of: b) < rows.rank(of: a) { swap(&a, &b) }
            let indexed = SimilarRows.Pair(a: Int32(a), b: Int32(b), similarity: pair.similarity)
            if pair.isContainment { contained.append(indexed) } else { near.append(indexed) }
        }
        self.rows = rows
        ownClasses = 0..<ownCount
        sizes = (0..<splits).map(rows.sizes)
        (self.near, self.contained) = (near, contained)
    }

    /// Whether this bucket counts the pair. Each pair has one such bucket.
    func owns(_ pair: SimilarRows.Pair) -> Bool { pair.a < ownClasses.upperBound }

    /// For each class of texts, whether the split has that text or a near duplicate of it.
    func nearClasses(in split: Int) -> [Bool] {
        let sizes = sizes[split]
        var isNear = sizes.map { $0 > 0 }
        for pair in near {
            if sizes[Int(pair.a)] > 0 { isNear[Int(pair.b)] = true }
            if sizes[Int(pair.b)] > 0 { isNear[Int(pair.a)] = true }
        }
        return isNear
    }

    /// For each class of texts, whether a longer text in the split contains it.
    func containedClasses(in split: Int) -> [Bool] {
        var isContained = [Bool](repeating: false, count: rows.groupCount)
        for pair in contained where sizes[split][Int(pair.b)] > 0 { isContained[Int(pair.a)] = true }
        return isContained
    }
}
