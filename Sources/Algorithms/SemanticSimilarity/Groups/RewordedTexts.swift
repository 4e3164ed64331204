internal import CoreAlgorithms
internal import TextSimilarity

/// Groups texts that seem to say the same, so that one decision can label them.
///
/// The most frequent texts lead. Each takes those of its nearest neighbours by weighted words whose `Statement` agrees
/// with that of every member, so groups cannot grow by chaining.
package enum RewordedTexts {
    private static let neighbourCount = 32

    /// - Returns: The ascending indices of each group of two or more texts. Larger groups come first.
    package static func groups(of texts: [String], minSimilarity: Double, maxGroupSize: Int) -> [[Int]] {
        let copies = Dictionary(grouping: texts.indices) { texts[$0] }.values.sorted(by: isBefore)
        let distinct = copies.map { texts[$0[0]] }
        let compared = distinct.indices.filter { distinct[$0].utf8.count <= SimilarTexts.maxComparedBytes }
            .map { Int32($0) }
        let terms = TextTerms.all(in: PackedTexts(strings: distinct), threads: 1)
        let neighbours = SparseVectors(weighing: terms, at: compared, threads: 1)
            .neighbours(of: Array(0..<Int32(distinct.count)), among: compared, count: neighbourCount, threads: 1)
        // Rounding leaves the cosine of equal words just below 1.
        let least = Float(minSimilarity) - 1e-5
        var statements: [Int: Statement] = [:]
        func statement(_ text: Int) -> Statement {
            if statements[text] == nil { statements[text] = Statement(distinct[text]) }
            return statements[text]!
        }
        var isTaken = distinct.map { _ in false }
        var groups: [[Int]] = []
        for leader in distinct.indices where !isTaken[leader] {
            var members = [leader]
            for neighbour in neighbours[leader] where neighbour.similarity >= least {
                let text = Int(neighbour.vector)
                guard !isTaken[text], members.allSatisfy({ statement($0).agrees(with: statement(text)) }) else {
                    continue
                }
                members.append(text)
            }
            for member in members { (isTaken[member], statements[member]) = (true, nil) }
            let items = members.flatMap { copies[$0] }
            groups += items.indices.blocks(of: maxGroupSize).filter { $0.count > 1 }.map { items[$0].sorted() }
        }
        return groups.sorted(by: isBefore)
    }

    private static func isBefore(_ a: [Int], _ b: [Int]) -> Bool { (b.count, a[0]) < (a.count, b[0]) }
}
