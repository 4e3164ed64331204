internal import DatasetReader
internal import MapReduce
internal import TableIO
internal import TextSimilarity

/// Finds the n-grams that two tables share in a distributed job, where `SharedPassages` cannot see both tables.
///
/// The distinct texts are shuffled to their home buckets. Each home sends a tally of every n-gram to the bucket of that
/// n-gram, which answers with the totals of those that both tables have. The homes then search their own texts.
struct NGramJoin {
    private struct Home {
        let texts: DistinctTexts
        let corpus: NGramCorpus
    }

    /// The tallies that one home has sent.
    private struct Letter: Codable {
        let home: Int
        let tallies: Packed<NGramTally>
    }

    /// By table.
    private let homes: [Partitioned<Home>]
    private let settings: MeasureSettings

    /// - Parameters:
    ///   - tables: The number of tables that have the column.
    ///   - suspects: Includes all rows that share an n-gram with another table. Nil for all rows.
    init(_ data: PartitionedData, column: String, tables: Int, suspects: RowMarks?) {
        let settings = data.settings
        self.settings = settings
        homes = (0..<tables).map { table in
            data.parts.map { part in
                let split = part.input[table: table]
                let rows = (0..<split.rowCount).filter { suspects?.contains(part.address(table, row: $0)) ?? true }
                return DistinctTexts(split, column: column, rows: rows, limit: settings.exampleLimit)
            }.shuffled(
                "ngram.texts.\(table)", divide: { $0.divided(among: $1) },
                merge: { DistinctTexts(merging: $0, limit: settings.exampleLimit) }
            ).map { Home(texts: $0, corpus: NGramCorpus($0.texts.column, threads: settings.threads)) }
        }
    }

    /// The texts of `from` that share passages with `other`.
    ///
    /// - Parameter textCount: The number of texts in both tables.
    func hits(of from: Int, in other: Int, length: Int, spanLength: Int, textCount: Int) -> Deferred<NGramHits> {
        let pair = [from, other].sorted()
        let side = pair.firstIndex(of: from)!
        let name = "\(pair[0])+\(pair[1]).\(length)"
        let threads = settings.threads
        let short = shared(
            name,
            pair.map { table in
                send("\(table).\(length)", homes[table].map { tallies(of: $0, length: length, among: nil) })
            })
        // Only texts that share a short n-gram can share a long one.
        let long = shared(
            "spans.\(name)",
            pair.map { table in
                let tallies = homes[table].zip(short).map { home, short in
                    let rows = home.corpus.rows(containing: short, length: length, threads: threads)
                    return self.tallies(of: home, length: spanLength, among: rows)
                }
                return send("spans.\(name).\(table)", tallies)
            })
        return homes[from].zip(short.zip(long)).reduce("ngram.hits.\(from).\(other)") { [settings] home, shared in
            var passages = SharedPassages(
                home.corpus, side: side, sharing: [length: shared.0, spanLength: shared.1], textCount: textCount,
                threads: threads)
            return NGramHits(
                short: passages.hits(of: side, length: length),
                long: passages.spanHits(of: side, length: spanLength, within: length), limit: settings.exampleLimit
            ) { (home.texts.counts[$0], home.texts.firstOrdinals(of: $0)) }
        }
    }

    private func tallies(of home: Home, length: Int, among rows: [Int32]?) -> [NGramTally] {
        home.corpus.tallies(rows, length: length, threads: settings.threads) { home.texts.firstOrdinals(of: $0)[0] }
    }

    private func send(_ name: String, _ tallies: Partitioned<[NGramTally]>) -> Partitioned<[Letter]> {
        tallies.enumerated().map { [Letter(home: $0.number, tallies: Packed($0.element))] }.shuffled(
            "ngram.tallies.\(name)",
            divide: { letters, buckets in
                buckets.divide(letters[0].tallies.elements, by: \.hash).mapValues {
                    Letter(home: letters[0].home, tallies: Packed($0))
                }
            }, merge: { $0 })
    }

    /// For each home, those of its n-grams that both tables have.
    private func shared(_ name: String, _ sides: [Partitioned<[Letter]>]) -> Partitioned<[SharedNGram]> {
        sides[0].zip(sides[1]).map { first, second -> [Int: [SharedNGram]] in
            let shared = SharedNGram.join(first.map(\.tallies.elements), second.map(\.tallies.elements))
            var answers: [Int: [SharedNGram]] = [:]
            for (letter, nGrams) in zip(first + second, shared) where !nGrams.isEmpty {
                answers[letter.home, default: []] += nGrams
            }
            return answers
        }.shuffled(
            "ngram.shared.\(name)", divide: { answers, _ in answers.mapValues { Packed($0) } },
            merge: { [0: $0.flatMap(\.elements)] }
        ).map { $0[0]! }
    }
}
