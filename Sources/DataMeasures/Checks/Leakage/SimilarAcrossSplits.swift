internal import DatasetReader
internal import MapReduce
internal import TextSimilarity

/// Counts the rows of the split `from` that have a near duplicate in the split `other`.
struct SimilarAcrossSplits: Mergeable {
    let from: Int
    let other: Int
    private(set) var rows = 0
    private(set) var equalRows = 0
    /// The number of further rows that have no near duplicate, but are contained in a longer text.
    private(set) var containedRows = 0
    private(set) var pairs = RowPairCount()
    /// The number of rows whose label differs from that of all their near duplicates.
    private(set) var conflicting = 0
    private(set) var examples: SimilarExamples

    init(_ graph: SimilarityGraph, from: Int, other: Int, comparesLabels: Bool, exampleLimit: Int) {
        (self.from, self.other) = (from, other)
        examples = SimilarExamples(graph, from: from, other: other, limit: exampleLimit)
        let (sizes, otherSizes) = (graph.sizes[from], graph.sizes[other])
        let (isNear, isContained) = (graph.nearClasses(in: other), graph.containedClasses(in: other))
        for pair in graph.near where graph.owns(pair) {
            pairs.add(sizes[Int(pair.a)], times: otherSizes[Int(pair.b)])
            pairs.add(sizes[Int(pair.b)], times: otherSizes[Int(pair.a)])
        }
        for textClass in graph.ownClasses {
            let size = sizes[textClass]
            if isNear[textClass] { rows += size } else if isContained[textClass] { containedRows += size }
            guard otherSizes[textClass] > 0 else { continue }
            equalRows += size
            pairs.add(size, times: otherSizes[textClass])
        }
        if comparesLabels, rows > 0 { conflicting = conflictingRows(graph) }
    }

    private func conflictingRows(_ graph: SimilarityGraph) -> Int {
        var ownLabels: [Set<Int32>] = Array(repeating: [], count: graph.rows.groupCount)
        graph.rows.forEachLabel(in: other) { textClass, label, _ in ownLabels[textClass].insert(label) }
        var labels = ownLabels
        for pair in graph.near {
            labels[Int(pair.a)].formUnion(ownLabels[Int(pair.b)])
            labels[Int(pair.b)].formUnion(ownLabels[Int(pair.a)])
        }
        var count = 0
        graph.rows.forEachLabel(in: from) { textClass, label, rows in
            guard graph.ownClasses.contains(textClass), !labels[textClass].isEmpty else { return }
            if !labels[textClass].contains(label) { count += rows }
        }
        return count
    }

    mutating func merge(_ other: SimilarAcrossSplits) {
        rows += other.rows
        equalRows += other.equalRows
        containedRows += other.containedRows
        pairs.merge(other.pairs)
        conflicting += other.conflicting
        examples.merge(other.examples)
    }
}
