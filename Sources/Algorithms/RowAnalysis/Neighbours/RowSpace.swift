internal import SemanticSimilarity

/// A row near another one.
package struct NearRow: Sendable {
    package let row: Int
    package let distance: Float
}

/// The rows of a sample as points, so that similar rows can be found.
package enum RowSpace: Sendable {
    case words(SampleWords)
    case table(TablePoints)

    /// The nearest of `candidates` for each query, nearest first. A row is not its own neighbour. A text has fewer
    /// neighbours than `count` if few others share a word with it.
    func neighbours(of queries: [Int], among candidates: [Int], count: Int, threads: Int) -> [[NearRow]] {
        switch self {
        case .table(let points): points.neighbours(of: queries, among: candidates, count: count, threads: threads)
        case .words(let words):
            words.vectors.mostSimilar(to: queries, among: candidates, count: count, threads: threads).map { found in
                found.map { NearRow(row: $0.vector, distance: max(0, 1 - $0.similarity).squareRoot()) }
            }
        }
    }

    /// The most candidates that can be searched for so many queries in a fraction of a second.
    package func maxCandidates(queries: Int) -> Int {
        guard case .table(let points) = self else { return .max }
        return TablePoints.maxComparisons / max(1, queries) / (points.width + 8)
    }
}
