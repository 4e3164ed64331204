internal import DatasetReader
internal import MapReduce
internal import Statistics
internal import TableIO

/// The exact statistics of the texts in one split.
struct TextProfile {
    struct Totals: Mergeable {
        /// The number of cells that are not null.
        private(set) var texts: Int
        /// The number of texts that are empty or only whitespace.
        private(set) var empty: Int
        private(set) var characters: Int
        private(set) var words: Int
        private var letters: [String: Int]

        fileprivate init(_ counts: TextCounts) {
            texts = counts.characterLengths.count
            empty = counts.emptyRows.count
            characters = counts.characterLengths.reduce(0, +)
            words = counts.words.total
            letters = counts.namedScripts
        }

        /// The letter count of each script, most frequent first.
        var scripts: [(name: String, count: Int)] {
            letters.map { (name: $0.key, count: $0.value) }.sorted { ($1.count, $0.name) < ($0.count, $1.name) }
        }

        mutating func merge(_ other: Totals) {
            texts += other.texts
            empty += other.empty
            characters += other.characters
            words += other.words
            letters.merge(other.letters, uniquingKeysWith: +)
        }
    }

    private static let maxListed = 20
    private static let languageColumns = ["language", "lang", "locale"]
    private static let maxStatedLanguages = 100

    let totals: Totals
    let characterLengths: Distribution?
    let wordLengths: Distribution?
    let vocabulary: Vocabulary
    /// The most frequent words, bigrams and trigrams.
    let top: [[(text: String, count: Int)]]
    /// The rows by the dataset's own language column, or nil if there is none.
    let statedLanguages: [FrequentValue]?
    /// The rows whose text is empty or only whitespace. They are listed only on one machine.
    let emptyRows: [Int]

    init(of column: String, split: Int, in data: PartitionedData) throws {
        let name = "stats.text.\(split)"
        let counts = data.parts.map { part in
            let texts = part.splits[split].table[column]!
            let found = TextCounts.count(texts.asText(), validity: texts.validity, threads: part.settings.threads)
            if data.parts.job.isLocal, column == part.roles.text?.column {
                part.columnWords[split] = ColumnWords(texts, found)
            }
            return found
        }
        let words = counts.map(\.words)
        let totals = counts.reduce("\(name).totals") { Totals($0) }
        let characterLengths = counts.map(\.characterLengths).lengthDistribution("\(name).character_lengths")
        let wordLengths = counts.map(\.wordLengths).lengthDistribution("\(name).word_lengths")
        let vocabulary = words.vocabulary("\(name).vocabulary", limit: Self.maxListed)
        let stated = Self.statedLanguages("\(name).stated_languages", split: split, in: data)
        let nGrams = try (2...3).mapTogether {
            try words.topNGrams("\(name).\($0)-grams", length: $0, limit: Self.maxListed)
        }
        self.totals = try totals.get()
        self.characterLengths = try characterLengths.get()
        self.wordLengths = try wordLengths.get()
        self.vocabulary = try vocabulary.get()
        top = [self.vocabulary.top] + nGrams
        statedLanguages = try stated?.get().sorted
        emptyRows = try counts.whole?.emptyRows ?? []
    }

    private static func statedLanguages(
        _ name: String, split: Int, in data: PartitionedData
    ) -> Deferred<Smallest<FrequentValue>>? {
        guard let column = languageColumns.first(where: { data.outline.type(of: $0, in: split) != nil }) else {
            return nil
        }
        return data.parts.map { ValueCounts(ValueCodes([$0.splits[split].table[column]!])) }
            .shuffledByValue("\(name).values", tables: 1)
            .reduce(name) { $0.top($0.counts[0], limit: maxStatedLanguages) }
    }
}
