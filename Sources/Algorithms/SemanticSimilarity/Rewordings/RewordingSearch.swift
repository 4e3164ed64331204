internal import CoreAlgorithms
package import TextSimilarity

/// Finds texts that say the same in other words, within and across tables.
///
/// Two texts are a pair if one stands out among the other's neighbours (`MarginRule`), has the other as its own nearest
/// neighbour, and agrees with it in its numbers. Copies count once, so the result does not depend on how often or in
/// which order the texts occur.
package struct RewordingSearch: Sendable {
    package struct Pair: Sendable {
        /// The rows that have the one text, and those that have the other.
        package var rows: [Int]
        package var twins: [Int]
        package let similarity: Double
    }

    /// The distinct texts of a table.
    private struct Table {
        /// The first row of each text, in the order of their hashes.
        var distinct: [Int32] = []
        var copies: [Int32: [Int32]] = [:]

        init(_ rows: [Int], hash: (Int) -> UInt64?) {
            var last: UInt64?
            var hashed = rows.sorted().compactMap { row in hash(row).map { (hash: $0, row: Int32(row)) } }
            RadixSort.sort(&hashed) { $0.hash }
            for (hash, row) in hashed {
                if hash == last {
                    copies[distinct[distinct.count - 1], default: []].append(row)
                } else {
                    distinct.append(row)
                }
                last = hash
            }
        }

        func rows(like row: Int32) -> [Int] { ([row] + copies[row, default: []]).map { Int($0) } }
    }

    /// Among fewer distinct texts, none can stand out.
    package static let minTexts = MarginRule.neighbourCount + 1
    /// How often to search again after moving pairs into one table, which can make others stand out.
    package static let maxRounds = 10
    package static let maxWords = TextTerms.maxCount
    /// Vectors without texts are judged like texts of this many words.
    private static let assumedWords: Float = 200
    /// Among more distinct texts, a `RarePairIndex` chooses which to compare by their words.
    private static let maxTextsWithoutIndex = 5000

    private let texts: [PackedTexts]?
    private let wordCounts: [Int]?
    private let tables: [Table]
    private let space: any VectorSpace
    private let rule: MarginRule
    private let threads: Int

    /// - Parameters:
    ///   - texts: Those of all rows, in consecutive parts, or nil if there are only vectors.
    ///   - vectors: One for each row, or nil to compare weighted words.
    ///   - members: The rows of each table.
    package init(texts: [PackedTexts]?, vectors: DenseVectors?, tables members: [[Int]], threads: Int) {
        let terms = texts?.flatMap { TextTerms.all(in: $0, threads: threads) }
        (self.texts, wordCounts, self.threads) = (texts, terms?.map(\.wordCount), threads)
        tables = members.map { rows in
            Table(rows) { row in
                guard terms?[row].wordCount != 0, vectors?.isMissing(row) != true else { return nil }
                return terms?[row].content ?? vectors?.hash(of: row)
            }
        }
        let distinct = tables.flatMap(\.distinct)
        if let vectors {
            (space, rule) = (vectors, .embeddings(meanSimilarity: vectors.meanSimilarity(of: distinct)))
        } else {
            (space, rule) = (SparseVectors(weighing: terms ?? [], at: distinct, threads: threads), .words)
        }
    }

    /// Whether the texts of two tables are so many that an index chooses which to compare.
    package func isApproximate(_ table: Int, in other: Int) -> Bool {
        let (a, b) = (tables[table].distinct.count, tables[other].distinct.count)
        guard space is DenseVectors else { return max(a, b) > Self.maxTextsWithoutIndex }
        return !DenseVectors.isExact(queries: min(a, b), targets: max(a, b))
    }

    /// The number of rows of which only the first `maxWords` words are compared.
    package var shortenedRowCount: Int { space is DenseVectors ? 0 : wordCounts?.count { $0 > Self.maxWords } ?? 0 }

    /// The pairs between two tables, or within one, the most similar first. Nil if both have too few texts.
    package func pairs(of table: Int, in other: Int) -> [Pair]? {
        let (own, others) = (tables[table], tables[other])
        // The larger table shows better what is usual.
        guard own.distinct.count <= others.distinct.count else {
            return pairs(of: other, in: table)?.map { Pair(rows: $0.twins, twins: $0.rows, similarity: $0.similarity) }
        }
        guard others.distinct.count >= Self.minTexts else { return nil }
        let found = outstanding(for: own.distinct, among: others.distinct)
        let nearest = space.neighbours(of: found.map(\.twin.vector), among: own.distinct, count: 1, threads: threads)
        var seen: Set<Set<Int32>> = []
        return found.enumerated().compactMap { index, pair -> Pair? in
            let (query, twin) = pair
            let isNearest = nearest[index].allSatisfy { $0.vector == query || $0.similarity <= twin.similarity }
            guard isNearest, seen.insert([query, twin.vector]).inserted else { return nil }
            let (rows, twins) = (own.rows(like: query), others.rows(like: twin.vector))
            guard numbers(rows[0]).agree(with: numbers(twins[0])) else { return nil }
            return Pair(rows: rows, twins: twins, similarity: (Double(twin.similarity) * 1000).rounded() / 1000)
        }.sorted { $0.similarity > $1.similarity }
    }

    private func outstanding(for queries: [Int32], among targets: [Int32]) -> [(query: Int32, twin: Neighbour)] {
        let first = firstNeighbours(of: queries, among: targets)
        // A search that misses neighbours lets others stand out. With only these queries, it misses fewer.
        let suspects = queries.indices.filter { !outstanding(among: first[$0], of: queries[$0]).isEmpty }
        var second = neighbours(of: suspects.map { queries[$0] }, among: targets)
        return suspects.enumerated().flatMap { position, suspect in
            second.merge(first[suspect], into: position)
            return outstanding(among: second[position], of: queries[suspect]).map { (queries[suspect], $0) }
        }
    }

    /// Finds the close neighbours of all queries. The more distant ones may be missing.
    private func firstNeighbours(of queries: [Int32], among targets: [Int32]) -> Neighbours {
        guard let words = space as? SparseVectors, targets.count > Self.maxTextsWithoutIndex, !queries.isEmpty else {
            return neighbours(of: queries, among: targets)
        }
        let index = RarePairIndex(words, queries: queries, targets: targets)
        var found = index.neighbours(count: MarginRule.neighbourCount, threads: threads)
        let more = neighbours(of: index.uncoveredQueries.map { queries[$0] }, among: targets)
        for (position, query) in index.uncoveredQueries.enumerated() { found.merge(more[position], into: query) }
        return found
    }

    private func neighbours(of queries: [Int32], among targets: [Int32]) -> Neighbours {
        space.neighbours(of: queries, among: targets, count: MarginRule.neighbourCount, threads: threads)
    }

    private func outstanding(among neighbours: ArraySlice<Neighbour>, of query: Int32) -> [Neighbour] {
        rule.outstanding(among: neighbours) { twin in
            wordCounts.map { Float($0[Int(query)] + $0[Int(twin.vector)]) / 2 } ?? Self.assumedWords
        }
    }

    private func numbers(_ row: Int) -> StatedNumbers {
        var row = row
        for part in texts ?? [] {
            if row < part.count { return StatedNumbers(part.withCells { String(decoding: $0[row], as: UTF8.self) }) }
            row -= part.count
        }
        return StatedNumbers("")
    }
}
