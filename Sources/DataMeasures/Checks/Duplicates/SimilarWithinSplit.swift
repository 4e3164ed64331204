internal import DatasetReader
internal import MapReduce
internal import TextSimilarity

/// The similar texts within one split, apart from their clusters.
struct SimilarWithinSplit: Mergeable {
    /// The pairs of rows that are near duplicates.
    private(set) var pairs = RowPairCount()
    /// The number of redundant rows that repeat another word for word.
    private(set) var equalSurplus = 0
    private(set) var containedRows = 0
    private(set) var examples: SimilarExamples

    init(_ graph: SimilarityGraph, split: Int, exampleLimit: Int) {
        examples = SimilarExamples(graph, from: split, other: split, limit: exampleLimit)
        let (sizes, isContained) = (graph.sizes[split], graph.containedClasses(in: split))
        for textClass in graph.ownClasses {
            let size = sizes[textClass]
            if isContained[textClass] { containedRows += size }
            guard size > 1 else { continue }
            pairs.add(within: size)
            equalSurplus += size - 1
        }
        for pair in graph.near where graph.owns(pair) { pairs.add(sizes[Int(pair.a)], times: sizes[Int(pair.b)]) }
    }

    mutating func merge(_ other: SimilarWithinSplit) {
        pairs.merge(other.pairs)
        equalSurplus += other.equalSurplus
        containedRows += other.containedRows
        examples.merge(other.examples)
    }
}

/// The clusters of near duplicates within one split.
struct ClustersWithinSplit: Mergeable {
    /// The clusters with at least two rows.
    private(set) var repeated: GroupCount
    /// The number of clusters with more than one label.
    private(set) var conflicting: Int

    init(_ clusters: LabeledGroups, split: Int) {
        repeated = GroupCount(sizes: clusters.sizes(in: split).lazy.filter { $0 > 1 })
        conflicting = clusters.conflicts(in: [split]).count
    }

    mutating func merge(_ other: ClustersWithinSplit) {
        repeated.merge(other.repeated)
        conflicting += other.conflicting
    }
}
