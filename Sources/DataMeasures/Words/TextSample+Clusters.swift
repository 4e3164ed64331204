extension TextSample {
    private static let sharedWords = 5
    /// More texts than this that start or end alike follow a template, and are independent otherwise.
    private static let (maxClusterTexts, maxClusterShare) = (50, 0.05)

    private struct Edge: Hashable {
        let table: Int
        let isStart: Bool
        let words: ArraySlice<Int32>
    }

    /// The indices of texts that are not independent, such as the questions on one passage: those of one table that
    /// start or end with the same words. Every text is in one cluster, and most are alone.
    var clusters: [[Int]] {
        let edges = texts.map { text in
            text.words.count <= Self.sharedWords
                ? []
                : [
                    Edge(table: text.table, isStart: true, words: text.words.prefix(Self.sharedWords)),
                    Edge(table: text.table, isStart: false, words: text.words.suffix(Self.sharedWords)),
                ]
        }
        let sizes = Dictionary(edges.joined().map { ($0, 1) }, uniquingKeysWith: +)
        let tableSizes = Dictionary(texts.map { ($0.table, 1) }, uniquingKeysWith: +)
        var (clusters, indices): ([[Int]], [Edge: Int]) = ([], [:])
        for (text, own) in edges.enumerated() {
            let limit = min(Self.maxClusterTexts, Int(Self.maxClusterShare * Double(tableSizes[texts[text].table]!)))
            let edge = own.filter { sizes[$0]! <= limit }.max { sizes[$0]! < sizes[$1]! }
            if let index = edge.flatMap({ indices[$0] }) {
                clusters[index].append(text)
            } else {
                if let edge { indices[edge] = clusters.count }
                clusters.append([text])
            }
        }
        return clusters
    }
}
