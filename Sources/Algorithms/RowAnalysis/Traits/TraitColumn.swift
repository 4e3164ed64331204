internal import CoreAlgorithms

/// Sampled cells of one column in the order of their file, described by traits, measures and terms.
package struct TraitColumn {
    package enum Kind: Sendable {
        case number, category
        /// Many distinct values of a few words, such as names and identifiers.
        case phrase
        case prose
    }

    package enum Measure: String, Sendable {
        case value, length, repetition
        case commonWords = "share of common words"
    }

    private static let maxCategories = 12
    private static let minProseWords = 5
    private static let commonWordCount = 20

    package let name: String
    package private(set) var kind: Kind
    let count: Int
    /// Empty for numbers.
    package private(set) var texts: [[UInt8]] = []
    /// Equal cells have the same code. Those of numbers ascend with them.
    private(set) var codes: [Int]
    private(set) var index = TraitIndex()
    /// NaN where a cell has none.
    private(set) var measures: [(measure: Measure, values: SampleColumn)] = []
    /// The distinct tokens of each text, as numbers in `vocabulary`.
    private(set) var bags: [[Int]] = []
    private(set) var vocabulary = KeyNumbers()
    /// The number of cells with each token.
    private(set) var frequencies: [Int] = []

    package var isText: Bool { kind == .phrase || kind == .prose }

    package init(_ name: String, numbers: [Double], maxCategories: Int? = nil) {
        let values = SampleColumn(name, numbers: numbers)
        self.name = name
        count = numbers.count
        codes = values.codes.map { $0 + 1 }
        kind = values.counts.count > maxCategories ?? Self.maxCategories ? .number : .category
        if kind == .number { measures = [(.value, values)] }
        for (cell, number) in numbers.enumerated() {
            guard number.isFinite else {
                index.add(.empty, to: cell)
                continue
            }
            if values.counts[values.codes[cell]] * 100 >= count { index.add(.number(number), to: cell) }
            if kind == .number, number == number.rounded() { index.add(.wholeNumber, to: cell) }
        }
    }

    /// - Parameter isText: Whether the cells are texts and not categories. By default their variety decides.
    package init(_ name: String, texts: [[UInt8]], isText: Bool? = nil) {
        var values = KeyNumbers()
        self.name = name
        self.texts = texts
        count = texts.count
        codes = texts.map { values.insert($0.digest) }
        kind = .category
        for (cell, text) in texts.enumerated() {
            index.add(text.allSatisfy { $0 <= 0x20 } ? .empty : .equals(text), to: cell)
        }
        if isText ?? (values.count > max(Self.maxCategories, 3 * filledCount / 10)) { describeTexts() }
    }

    var filledCount: Int { count - index.count(of: .empty) }

    subscript(measure: Measure) -> SampleColumn? { measures.first { $0.measure == measure }?.values }

    func token(_ number: Int) -> TextScanner.Token { TextScanner.Token(key: vocabulary.keys[number]) }

    /// The first text that has a trait, or that lacks it.
    package func firstCell(_ trait: Trait, isPresent: Bool) -> Int {
        let cells = Set(index.cells(with: trait))
        return bags.indices.first { !bags[$0].isEmpty && cells.contains($0) == isPresent } ?? 0
    }

    /// 1 for the given cells, and 0 for the others.
    func indicator(of cells: [Int]) -> [Double] {
        var signal = [Double](repeating: 0, count: count)
        for cell in cells { signal[cell] = 1 }
        return signal
    }

    private mutating func describeTexts() {
        var scanner = TextScanner()
        var tokens: [TextScanner.Token] = []
        var ranges: [Range<Int>] = []
        var lastCells: [Int] = []
        var words: [Int] = []
        var wordRanges: [Range<Int>] = []
        var repetitions: [Double] = []
        for (cell, text) in texts.enumerated() {
            tokens.removeAll(keepingCapacity: true)
            ranges.removeAll(keepingCapacity: true)
            scanner.forEachToken(in: text) { token, range in
                tokens.append(token)
                ranges.append(range)
            }
            if !tokens.isEmpty { index.addCharacters(of: text, to: cell, &scanner) }
            for range in ranges.prefix(3) where range.upperBound <= 80 {
                index.add(.begins(Array(text[..<range.upperBound])), to: cell)
            }
            for range in ranges.suffix(3) where text.count - range.lowerBound <= 80 {
                index.add(.ends(Array(text[range.lowerBound...])), to: cell)
            }
            repetitions.append(scanner.repetition(of: tokens))
            let start = words.count
            var bag: [Int] = []
            bag.reserveCapacity(tokens.count)
            for token in tokens {
                let number = vocabulary.insert(token.key)
                if number == lastCells.count { lastCells.append(-1) }
                if lastCells[number] != cell { bag.append(number) }
                lastCells[number] = cell
                if token.isWord { words.append(number) }
            }
            bags.append(bag)
            wordRanges.append(start..<words.count)
        }
        frequencies = frequencies(in: 0..<count)
        kind = 2 * wordRanges.count { $0.count >= Self.minProseWords } > filledCount ? .prose : .phrase
        guard kind == .prose else { return }
        let values: [(Measure, [Double])] = [
            (.length, texts.map { $0.isEmpty ? .nan : Double($0.count) }), (.repetition, repetitions),
            (.commonWords, commonShares(wordRanges.map { words[$0] })),
        ]
        measures = values.map { ($0, SampleColumn(name, numbers: $1)) }
    }

    private func commonShares(_ words: [ArraySlice<Int>]) -> [Double] {
        var isCommon = [Bool](repeating: false, count: vocabulary.count)
        let frequent = frequencies.indices.filter { frequencies[$0] * 200 >= count && token($0).isWord }
        for word in frequent.sorted(by: { frequencies[$0] > frequencies[$1] }).prefix(Self.commonWordCount) {
            isCommon[word] = true
        }
        return words.map {
            $0.count <= Self.minProseWords ? .nan : (Double($0.count { isCommon[$0] }) + 0.5) / Double($0.count + 1)
        }
    }

    /// The number of the given cells that have each token or, outside texts, each code.
    func frequencies(in cells: some Sequence<Int>) -> [Int] {
        var counts = [Int](repeating: 0, count: bags.isEmpty ? (codes.max() ?? 0) + 1 : vocabulary.count)
        for cell in cells {
            if bags.isEmpty { counts[codes[cell]] += 1 } else { for token in bags[cell] { counts[token] += 1 } }
        }
        return counts
    }
}

extension SampleColumn {
    /// NaN if these rows have no number.
    func median(of rows: some Sequence<Int>) -> Double {
        let sorted = sortedNumbers(in: rows)
        return sorted.isEmpty ? .nan : sorted[sorted.count / 2]
    }

    /// The ranks, with missing cells in the middle.
    var filledRanks: [Double] { ranks.map { $0.isNaN ? 0.5 : $0 } }
}
