/// Finds the passages that two corpora (sides 0 and 1) share, excluding boilerplate.
package struct SharedPassages: Sendable {
    /// The overlap of one text with the other side.
    package struct Hit: Sendable {
        package let row: Int32
        /// The number of words that are part of a shared n-gram.
        package let covered: Int
        package let words: Int
        /// The length in words of the longest span whose n-grams are all shared.
        package let longest: Int
        /// A row of the other side that contains one of the n-grams.
        package let matchingRow: Int
        /// Whether the text's words are single letters, as in Chinese or Thai.
        package fileprivate(set) var isUnspaced = false
    }

    private let sides: [NGramCorpus]
    private let textCount: Int
    private let threads: Int
    private let memory: Int?
    /// The shared n-grams, cached by length.
    private var shared: [Int: SharedNGrams] = [:]

    /// - Parameter memory: The memory limit in bytes, or nil for none.
    package init(_ a: NGramCorpus, _ b: NGramCorpus, threads: Int, memory: Int?) {
        sides = [a, b]
        textCount = sides.reduce(0) { $0 + $1.wordCounts.count { $0 >= 0 } }
        self.threads = threads
        self.memory = memory
    }

    /// Searches some texts of one side, given the n-grams of each length that they share with all of the other side.
    ///
    /// - Parameter textCount: The number of texts on both sides.
    package init(
        _ corpus: NGramCorpus, side: Int, sharing nGrams: [Int: [SharedNGram]], textCount: Int, threads: Int
    ) {
        sides = [corpus, corpus]
        self.textCount = textCount
        self.threads = threads
        memory = nil
        for (length, nGrams) in nGrams {
            shared[length] = SharedNGrams(nGrams, in: corpus, side: side, length: length, threads: threads)
        }
    }

    /// Returns the texts of a side that share n-grams of `length` words with the other side.
    ///
    /// N-grams that overlap boilerplate are ignored, because many texts continue a prompt in the same way by chance.
    package mutating func hits(of side: Int, length: Int) -> [Hit] {
        if shared[length] == nil {
            shared[length] = SharedNGrams(
                sides.map { SharedNGrams.Side(texts: $0) }, length: length, threads: threads, memory: memory)
        }
        let nGrams = shared[length]!
        let corpus = sides[side]
        return corpus.reduceNGrams(
            nGrams.rows[side], length: length, threads: threads, into: [Hit]()
        ) { [textCount] hits, row, hashes in
            let matches = NGramMatches(hashes, nGrams, side: side, length: length, textCount: textCount)
            guard var hit = matches.hit(row, words: hashes.count + length - 1) else { return }
            hit.isUnspaced = corpus.isUnspaced(Int(row))
            hits.append(hit)
        }.flatMap { $0 }
    }

    /// Like `spanHits`, but each hit is verified word by word. Both corpora must be at hand.
    package mutating func verifiedHits(of side: Int, length: Int, within shorter: Int) -> [Hit] {
        spanHits(of: side, length: length, within: shorter).filter { hit in
            WordNGrams.areShared(
                sides[side].words(of: Int(hit.row)), sides[1 - side].words(of: hit.matchingRow), length: length)
        }
    }

    /// Returns the texts of a side that share long n-grams with the other side. N-grams that are mostly boilerplate are
    /// ignored.
    ///
    /// - Parameter shorter: The length used in an earlier call to `hits`. Only texts that share an n-gram of that
    ///   length can share a longer one.
    package mutating func spanHits(of side: Int, length: Int, within shorter: Int) -> [Hit] {
        mapSpans(of: side, length: length, within: shorter) { row, words, matches in matches.hit(row, words: words) }
    }

    /// Returns the sets of rows of one corpus that could be `spanHits` of each other, once the corpus is divided.
    ///
    /// Of rows with the same words, only the first is listed.
    package static func rowsSharingSpans(in corpus: NGramCorpus, length: Int, within shorter: Int) -> [[Int]] {
        let long = corpus.wordCounts.indices.filter { corpus.wordCounts[$0] >= length }.map { Int32($0) }
        let contents = corpus.contentHashes(of: long, threads: 1)
        var seen: Set<UInt64> = []
        let distinct = long.filter { seen.insert(contents[Int($0)]).inserted }
        let spans = corpus.repeatedNGrams(among: distinct, length: length)
        guard !spans.isEmpty else { return [] }
        var passages = SharedPassages(
            corpus, side: 0,
            sharing: [length: spans, shorter: corpus.repeatedNGrams(among: distinct, length: shorter)],
            textCount: corpus.wordCounts.count { $0 >= 0 }, threads: 1)
        return passages.mapSpans(of: 0, length: length, within: shorter) { row, _, matches in
            let rows = matches.matchingRows.union([Int(row)])
            return rows.count > 1 ? rows.sorted() : nil
        }
    }

    /// Calls `transform` with each text of a side that shares long n-grams, its number of words, and those n-grams.
    private mutating func mapSpans<Result: Sendable>(
        of side: Int, length: Int, within shorter: Int, _ transform: @Sendable (Int32, Int, NGramMatches) -> Result?
    ) -> [Result] {
        let shortNGrams = shared[shorter]!
        if shared[length] == nil {
            shared[length] = SharedNGrams(
                [0, 1].map { SharedNGrams.Side(texts: sides[$0], rows: shortNGrams.rows[$0]) }, length: length,
                threads: threads, memory: memory)
        }
        let nGrams = shared[length]!
        let corpus = sides[side]
        let hasBoilerplate = shortNGrams.hasBoilerplate(of: textCount)
        return corpus.reduceNGrams(
            nGrams.rows[side], length: length, threads: threads, into: [Result]()
        ) { [textCount] results, row, hashes in
            var boilerplate: [Range<Int>] = []
            if hasBoilerplate {
                let shortHashes = WordNGrams.hashes(corpus.words(of: Int(row)), length: shorter)
                boilerplate =
                    NGramMatches(shortHashes, shortNGrams, side: side, length: shorter, textCount: textCount)
                    .boilerplate
            }
            let matches = NGramMatches(hashes, nGrams, side: side, length: length, boilerplate: boilerplate)
            if let result = transform(row, hashes.count + length - 1, matches) { results.append(result) }
        }.flatMap { $0 }
    }
}

/// The n-grams of one text that also occur on the other side.
private struct NGramMatches {
    private let length: Int
    /// The word offset of each n-gram, and a row of the other side that contains it.
    private var shared: [(start: Int, otherRow: Int)] = []
    /// The word ranges that are boilerplate, in ascending order.
    private(set) var boilerplate: [Range<Int>] = []

    /// Excludes n-grams that overlap boilerplate.
    init(_ hashes: [UInt64], _ nGrams: SharedNGrams, side: Int, length: Int, textCount: Int) {
        self.length = length
        for (start, hash) in hashes.enumerated() {
            guard let (a, b) = nGrams.tallies(hash) else { continue }
            if !Boilerplate.isBoilerplate(a.texts, b.texts, of: textCount) {
                shared.append((start, side == 0 ? b.first : a.first))
            } else if let last = boilerplate.last, last.upperBound >= start {
                boilerplate[boilerplate.count - 1] = last.lowerBound..<start + length
            } else {
                boilerplate.append(start..<start + length)
            }
        }
        if !boilerplate.isEmpty { shared = shared.filter { boilerplateWords(in: $0.start) == 0 } }
    }

    /// Excludes n-grams that are more than half boilerplate.
    init(_ hashes: [UInt64], _ nGrams: SharedNGrams, side: Int, length: Int, boilerplate: [Range<Int>]) {
        self.length = length
        self.boilerplate = boilerplate
        for (start, hash) in hashes.enumerated() {
            guard let (a, b) = nGrams.tallies(hash), boilerplateWords(in: start) * 2 <= length else { continue }
            shared.append((start, side == 0 ? b.first : a.first))
        }
    }

    /// The number of boilerplate words in the n-gram at `start`.
    private func boilerplateWords(in start: Int) -> Int {
        boilerplate.reduce(0) { $0 + $1.clamped(to: start..<start + length).count }
    }

    var matchingRows: Set<Int> { Set(shared.lazy.map(\.otherRow)) }

    func hit(_ row: Int32, words: Int) -> SharedPassages.Hit? {
        guard let first = shared.first else { return nil }
        var covered = 0
        var end = 0
        // The current run of consecutive n-grams. Starting at -2 makes the first n-gram begin a new run.
        var run = (last: -2, words: 0, longest: 0)
        for (start, _) in shared {
            covered += start + length - max(start, end)
            end = start + length
            run.words = start == run.last + 1 ? run.words + 1 : length
            run.last = start
            run.longest = max(run.longest, run.words)
        }
        return SharedPassages.Hit(
            row: row, covered: covered, words: words, longest: run.longest, matchingRow: first.otherRow)
    }
}
