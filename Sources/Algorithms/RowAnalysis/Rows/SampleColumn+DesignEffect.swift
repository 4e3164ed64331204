extension SampleColumn {
    private static let quantiles = 10

    /// How much more often two rows of one group fall into the same bin than any two rows do, from 0 to 1.
    package func agreement(within groups: SampleColumn) -> Double {
        let bins = bins(quantiles: Self.quantiles)
        var (sizes, cells) = ([Int](repeating: 0, count: bins.count), [Int: Int]())
        for (group, bin) in zip(groups.codes, bins.codes) where group >= 0 {
            sizes[bin] += 1
            cells[group * bins.count + bin, default: 0] += 1
        }
        let (within, all) = (Self.pairs(groups.counts), Self.pairs([sizes.reduce(0, +)]))
        guard within > 0, case let chance = Self.pairs(sizes) / all, chance < 1 else { return 0 }
        return max(0, (Self.pairs(cells.values) / within - chance) / (1 - chance))
    }

    /// The number of other rows that share a row's value, on average.
    ///
    /// - Parameter available: The number of rows of which `rows` are a sample.
    package func companions(in rows: Range<Int>, of available: Int) -> Double {
        guard rows.count > 1 else { return 0 }
        return Self.pairs(counts(in: rows)) / Self.pairs([rows.count]) * Double(available - 1)
    }

    private static func pairs(_ sizes: some Sequence<Int>) -> Double { Double(sizes.reduce(0) { $0 + $1 * ($1 - 1) }) }
}
