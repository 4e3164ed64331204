internal import DatasetReader

/// Document frequencies of identity terms, such as "she" or "muslim", and of words, separately and jointly.
///
/// A term is an index into `terms`, and a word is a code in the sample's vocabulary.
struct CooccurrenceCounts {
    /// The terms that occur in enough texts, most frequent first.
    let terms: [(name: String, texts: Int)]
    let texts: Int
    private let sample: TextSample
    private let wordTexts: [Int]
    /// For each term, the number of texts that it shares with each word.
    private let joint: [[Int32: Int]]
    /// The terms of each text that has any.
    private let termsOfText: [(text: Int, terms: [Int])]
    /// The words that make up the terms, with their other forms. They co-occur with the terms trivially.
    private let wordsOfTerms: Set<Int32>

    init(_ sample: TextSample, terms names: [String], minTexts: Int, maxTerms: Int) {
        self.sample = sample
        texts = sample.texts.count
        let phrases = Self.phrases(names, sample)
        var found: [(text: Int, terms: [Int])] = []
        var counts = [Int](repeating: 0, count: names.count)
        var wordTexts = [Int](repeating: 0, count: sample.vocabulary)
        var lastTextOfWord = [Int](repeating: -1, count: sample.vocabulary)
        for (text, entry) in sample.texts.enumerated() {
            for word in entry.words {
                wordTexts[Int(word)] += exchange(&lastTextOfWord[Int(word)], with: text) == text ? 0 : 1
            }
            let present = phrases.filter {
                lastTextOfWord[Int($0.words[0])] == text && entry.words.containsPhrase($0.words)
            }.map(\.index)
            for term in present { counts[term] += 1 }
            if !present.isEmpty { found.append((text, present)) }
        }
        let common = names.indices.filter { counts[$0] >= minTexts }
            .sorted { (counts[$1], names[$0]) < (counts[$0], names[$1]) }.prefix(maxTerms)
        let ranks = Dictionary(uniqueKeysWithValues: common.enumerated().map { ($1, $0) })
        terms = common.map { (names[$0], counts[$0]) }
        termsOfText = found.compactMap { entry in
            let kept = entry.terms.compactMap { ranks[$0] }
            return kept.isEmpty ? nil : (entry.text, kept)
        }
        wordsOfTerms = Self.forms(Set(terms.flatMap { Self.words($0.name) }), sample)
        self.wordTexts = wordTexts
        joint = terms.indices.map { [termsOfText] term in
            var shared = [(texts: Int32, lastText: Int32)](repeating: (0, -1), count: sample.vocabulary)
            for (text, terms) in termsOfText where terms.contains(term) {
                for word in sample.texts[text].words {
                    let before = shared[Int(word)]
                    shared[Int(word)] = (before.texts + (before.lastText == Int32(text) ? 0 : 1), Int32(text))
                }
            }
            return Dictionary(
                uniqueKeysWithValues: shared.indices.filter { shared[$0].texts > 0 }.map {
                    (Int32($0), Int(shared[$0].texts))
                })
        }
    }

    /// Encodes the terms as word codes, dropping terms with an out-of-vocabulary word.
    private static func phrases(_ names: [String], _ sample: TextSample) -> [(index: Int, words: [Int32])] {
        let split = names.map(words)
        let wanted = Set(split.joined())
        var codes: [String: Int32] = [:]
        for code in 0..<Int32(sample.vocabulary) {
            let word = sample.word(code)
            if wanted.contains(word) { codes[word] = code }
        }
        return split.enumerated().compactMap { index, words in
            let known = words.compactMap { codes[$0] }
            return known.count == words.count && !words.isEmpty ? (index, known) : nil
        }
    }

    private static func words(_ term: String) -> [String] {
        term.lowercased().split { $0 == " " || $0 == "-" }.map(String.init)
    }

    /// Returns the codes of the words and of their possessives and contractions (`she's`). If any word is a pronoun,
    /// all pronouns are included.
    private static func forms(_ words: Set<String>, _ sample: TextSample) -> Set<Int32> {
        let all = words.isDisjoint(with: IdentityTerms.pronouns) ? words : words.union(IdentityTerms.pronouns)
        return Set(
            (0..<Int32(sample.vocabulary)).filter { code in
                let word = sample.word(code)
                let stem = word.prefix { $0 != "'" && $0 != "’" }
                return all.contains(String(stem))
            })
    }

    func word(_ code: Int32) -> String { sample.word(code) }

    /// Returns the number of texts that contain the word.
    func texts(_ word: Int32) -> Int { wordTexts[Int(word)] }

    /// Returns the number of texts that contain both the term and the word.
    func jointCount(_ term: Int, word: Int32) -> Int { joint[term][word] ?? 0 }

    /// Returns the number of texts that contain both terms, in total and per word.
    func jointCount(_ a: Int, _ b: Int) -> (texts: Int, words: [Int32: Int]) {
        var texts = 0
        var words = [Int32: Int]()
        for entry in termsOfText where entry.terms.contains(a) && entry.terms.contains(b) {
            texts += 1
            for word in Set(sample.texts[entry.text].words) { words[word, default: 0] += 1 }
        }
        return (texts, words)
    }

    /// Returns the words that co-occur with either term and are expected in at least `minTexts` texts with each term
    /// under independence. The terms and their other forms are excluded.
    func words(_ a: Int, _ b: Int, minTexts: Int) -> [Int32] {
        let share = Double(min(terms[a].texts, terms[b].texts)) / Double(texts)
        return Set(joint[a].keys).union(joint[b].keys).filter { word in
            Double(wordTexts[Int(word)]) * share >= Double(minTexts) && !wordsOfTerms.contains(word)
        }.sorted()
    }
}

extension ArraySlice<Int32> {
    /// Returns whether `words` occurs as a contiguous subsequence.
    fileprivate func containsPhrase(_ words: [Int32]) -> Bool {
        guard let first = words.first else { return false }
        var start = startIndex
        while let found = self[start...].firstIndex(of: first) {
            if self[found...].starts(with: words) { return true }
            start = found + 1
        }
        return false
    }
}
