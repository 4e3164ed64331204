internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO

/// The rows whose texts contain terms from a lexicon.
struct LexiconMatches: Sendable {
    /// A matching row. Those with more matches come first.
    struct Row: Comparable, Codable, Sendable {
        let ordinal: Int
        /// The number of matches.
        let words: Int
        let categories: [Int]
        var location: [ReportValue.Member] = []

        static func < (a: Row, b: Row) -> Bool { (b.words, a.ordinal) < (a.words, b.ordinal) }
    }

    struct Summary: Mergeable {
        let split: Int
        /// The number of rows with any match.
        fileprivate(set) var rows: Int
        fileprivate(set) var rowsByCategory: [Int]
        fileprivate(set) var worst: Smallest<Row>

        mutating func merge(_ other: Summary) {
            rows += other.rows
            rowsByCategory.merge(other.rowsByCategory)
            worst.merge(other.worst)
        }
    }

    /// The matching rows of each category.
    private(set) var rowsByCategory: [[Int]]
    private var rows = 0
    private var worst: Smallest<Row>

    /// - Parameter limit: The number of rows to keep as examples.
    static func find(
        in split: Dataset.Split, columns: [Column], words: ColumnWords?, _ matcher: PhraseMatcher, limit: Int,
        threads: Int
    ) -> LexiconMatches {
        let texts = columns.map { $0.asText() }
        let known = PhraseSearch.KnownWords(words, among: columns)
        let batches = threads * 8
        let length = (split.rowCount + batches - 1) / batches
        let found = parallelMap(batches, threads: threads) { batch in
            let rows = min(batch * length, split.rowCount)..<min((batch + 1) * length, split.rowCount)
            return LexiconMatches(split, texts, rows, matcher, known: known, limit: limit)
        }
        return found.dropFirst().reduce(into: found[0]) { $0.append($1) }
    }

    private init(
        _ split: Dataset.Split, _ texts: [UTF8Column], _ range: Range<Int>, _ matcher: PhraseMatcher,
        known: PhraseSearch.KnownWords?, limit: Int
    ) {
        rowsByCategory = Array(repeating: [], count: matcher.categories)
        worst = Smallest(limit: limit)
        var search = PhraseSearch(matcher, known: known)
        UTF8Column.withCells(texts) { cells in
            for row in range {
                let words = search.count(inRow: row, of: cells)
                guard words > 0 else { continue }
                let found = search.counts
                rows += 1
                let categories = found.indices.filter { found[$0] > 0 }
                for category in categories { rowsByCategory[category].append(row) }
                worst.insert(Row(ordinal: split.ordinal(row), words: words, categories: categories))
            }
        }
    }

    /// Adds the matches of later rows.
    private mutating func append(_ other: LexiconMatches) {
        rows += other.rows
        for category in rowsByCategory.indices { rowsByCategory[category] += other.rowsByCategory[category] }
        worst.merge(other.worst)
    }

    /// - Parameter split: The rows that were searched, which are of the split with the index `index`.
    func summary(of split: Dataset.Split, index: Int) -> Summary {
        let located = worst.sorted.map { row in
            var row = row
            row.location = split.qualifiedLocation(of: split.row(withOrdinal: row.ordinal)!)
            return row
        }
        return Summary(
            split: index, rows: rows, rowsByCategory: rowsByCategory.map(\.count),
            worst: Smallest(located, limit: worst.limit))
    }
}
