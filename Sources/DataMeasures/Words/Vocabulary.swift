internal import DatasetReader
internal import MapReduce
internal import TableIO

/// The distinct words of some texts.
struct Vocabulary: Mergeable {
    private(set) var size: Int
    /// The number of words that occur only once.
    private(set) var hapaxes: Int
    private var frequent: Smallest<FrequentValue>

    /// The most frequent words. Ties are broken alphabetically.
    var top: [(text: String, count: Int)] { frequent.sorted.map { ($0.value, $0.rows) } }

    /// - Parameter words: The words of all texts.
    fileprivate init(_ words: WordCounts, limit: Int) {
        (size, hapaxes) = (words.vocabulary, words.hapaxes)
        frequent = Smallest(words.top(1, limit: limit).map { .init(value: $0.text, rows: $0.count) }, limit: limit)
    }

    /// - Parameter words: The words of one bucket.
    fileprivate init(_ words: StringCounts, limit: Int) {
        (size, hapaxes) = (words.counts.count, words.counts.count { $0 == 1 })
        var list = MostFrequentValues(limit: limit)
        for (index, count) in words.counts.enumerated() {
            list.offer(Int32(index), count: count) { words.strings.string(Int($0)) }
        }
        frequent = Smallest(list.entries.map { .init(value: $0.text, rows: $0.count) }, limit: limit)
    }

    mutating func merge(_ other: Vocabulary) {
        size += other.size
        hapaxes += other.hapaxes
        frequent.merge(other.frequent)
    }
}

extension Partitioned where Element == WordCounts {
    /// - Parameter limit: The number of frequent words to list.
    func vocabulary(_ name: String, limit: Int) -> Deferred<Vocabulary> {
        guard !job.isLocal else { return reduce(name) { Vocabulary($0, limit: limit) } }
        return map(\.spelledWords).summed("\(name).words").reduce(name) { Vocabulary($0, limit: limit) }
    }
}
