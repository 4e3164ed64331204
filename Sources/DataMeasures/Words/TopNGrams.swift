/// Keeps the `limit` most frequent n-grams. Ties are broken alphabetically.
struct TopNGrams: Sendable {
    private(set) var entries: [(nGram: NGram, count: Int)] = []
    private let limit: Int
    private let table: WordTable

    init(limit: Int, words table: WordTable) {
        self.limit = limit
        self.table = table
    }

    /// The count needed to enter the list, or 0 while the list is not full.
    var cutoff: Int { entries.count < limit ? 0 : entries[limit - 1].count }

    mutating func offer(_ nGram: NGram, count: Int) {
        guard count >= cutoff else { return }
        if entries.count == limit, !comesBefore((nGram, count), entries[limit - 1]) { return }
        var (low, high) = (0, entries.count)
        while low < high {
            let middle = (low + high) / 2
            if comesBefore((nGram, count), entries[middle]) { high = middle } else { low = middle + 1 }
        }
        entries.insert((nGram, count), at: low)
        if entries.count > limit { entries.removeLast() }
    }

    private func comesBefore(
        _ a: (nGram: NGram, count: Int), _ b: (nGram: NGram, count: Int)
    ) -> Bool {
        if a.count != b.count { return a.count > b.count }
        let (x, y) = (a.nGram, b.nGram)
        if x.first != y.first { return table.precedes(x.first, y.first) }
        if x.second != y.second { return table.precedes(x.second, y.second) }
        return x.third != y.third && table.precedes(x.third, y.third)
    }
}
