internal import DatasetReader
internal import MapReduce

/// An n-gram as `WordCounts` spells it. More frequent ones come first, and ties are broken alphabetically.
private struct CountedNGram: Comparable, Codable {
    let bytes: [UInt8]
    let count: Int

    var words: [[UInt8]] { bytes.split(separator: WordCounts.separator).map { Array($0) } }
    var text: String { words.map { String(decoding: $0, as: UTF8.self) }.joined(separator: " ") }

    static func < (a: CountedNGram, b: CountedNGram) -> Bool {
        a.count != b.count ? a.count > b.count : a.bytes.lexicographicallyPrecedes(b.bytes)
    }
}

extension Partitioned where Element == WordCounts {
    /// The number of n-grams that each part lists.
    private static var listLength: Int { 4096 }
    private static var maxCandidates: Int { 4096 }

    /// The exact most frequent bigrams or trigrams of all parts. Ties are broken alphabetically.
    ///
    /// Each part lists its own most frequent n-grams. The sums of these lists are lower bounds. An n-gram is at most as
    /// frequent as the last entry of a list that lacks it, which gives upper bounds. Only the n-grams whose upper bound
    /// reaches the top are then counted in all parts.
    ///
    /// If the top does not stand out, as in random text, the bounds exclude too little and all n-grams are shuffled.
    func topNGrams(_ name: String, length: Int, limit: Int) throws -> [(text: String, count: Int)] {
        if let whole = try whole { return whole.top(length, limit: limit) }
        let top =
            try topFromLists(name, length: length, limit: limit)
            ?? map { $0.spelledNGrams(length, ofWords: nil) }.summed("\(name).all")
            .reduce("\(name).top") { $0.top(limit) }.get().sorted
        return top.map { ($0.text, $0.count) }
    }

    /// Nil if the parts' lists do not narrow down the candidates.
    private func topFromLists(_ name: String, length: Int, limit: Int) throws -> [CountedNGram]? {
        let lists = map { $0.spelledNGrams(length, limit: Self.listLength) }
        let sums = lists.summed("\(name).lists")
        let cutoffs = lists.reduce("\(name).cutoffs") { $0.cutoff }
        let listed = try sums.reduce("\(name).listed") { $0.top(limit) }.get().sorted
        // The upper bound of an n-gram that no part lists.
        let maxUnlisted = try cutoffs.get()
        if maxUnlisted == 0 { return listed }
        guard let last = listed.last, maxUnlisted < last.count else { return nil }
        let candidates = try sums.reduce("\(name).candidates") {
            $0.upperBounds(reaching: last, maxUnlisted: maxUnlisted, limit: Self.maxCandidates)
        }.get().sorted
        if candidates == listed { return listed }
        guard candidates.count < Self.maxCandidates else { return nil }
        let counts = try reduce("\(name).counts") { $0.counts(of: candidates, length: length) }.get()
        let counted = candidates.indices.map { CountedNGram(bytes: candidates[$0].bytes, count: counts[$0]) }
        return Array(counted.sorted().prefix(limit))
    }
}

extension StringCounts {
    fileprivate func top(_ limit: Int) -> Smallest<CountedNGram> {
        var top = Smallest<CountedNGram>(limit: limit)
        forEachString { top.insert(CountedNGram(bytes: Array($1), count: counts[$0])) }
        return top
    }

    /// The n-grams that may come before `last` or are equal to it, each with the highest count that it can have.
    fileprivate func upperBounds(reaching last: CountedNGram, maxUnlisted: Int, limit: Int) -> Smallest<CountedNGram> {
        var bounds = Smallest<CountedNGram>(limit: limit)
        forEachString { index, bytes in
            let bound = CountedNGram(bytes: Array(bytes), count: counts[index] + maxUnlisted - listedCutoffs[index])
            if bound <= last { bounds.insert(bound) }
        }
        return bounds
    }
}

extension WordCounts {
    fileprivate func counts(of nGrams: [CountedNGram], length: Int) -> [Int] {
        let indices = Dictionary(uniqueKeysWithValues: nGrams.enumerated().map { ($1.bytes, $0) })
        let found = spelledNGrams(length, ofWords: Set(nGrams.flatMap(\.words)))
        var counts = [Int](repeating: 0, count: nGrams.count)
        found.forEachString { if let index = indices[Array($1)] { counts[index] = found.counts[$0] } }
        return counts
    }
}
