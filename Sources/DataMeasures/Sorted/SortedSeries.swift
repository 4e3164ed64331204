internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

/// Computes exact statistics that need numbers in order, such as quantiles, for many columns at once.
///
/// A series is the numbers of one column in one or more tables. A distributed job divides each series into ranges, and
/// sorts each range in one bucket. On one machine a series is one range, which is released once it is summarised.
struct SortedSeries {
    /// The numbers that one table has in one range.
    private struct Run: Codable {
        /// Numbers the ranges of all series.
        let slot: Int
        let table: Int
        let keys: SortedKeys
    }

    private typealias Ranges = Partitioned<[(series: Int, range: KeyRange)]>

    let data: PartitionedData
    let name: String
    /// The number of series.
    let count: Int
    /// The number of tables in each series.
    let tables: Int
    /// Returns the sort keys that a part has of a series and table, in any order.
    let keys: @Sendable (Dataset, _ series: Int, _ table: Int) -> [UInt64]

    /// Summarises the ranges of each series and merges the summaries.
    func summarise<Summary: Mergeable & Sendable>(
        _ summarise: @escaping @Sendable (_ series: Int, KeyRange) -> Summary
    ) throws -> [Summary] {
        guard count > 0 else { return [] }
        return try mapWhole(summarise) ?? reduce(try ranges(), "first", summarise)
    }

    /// Summarises in two passes. The second is given the series' merged summary from the first.
    func summarise<First: Mergeable & Sendable, Second: Mergeable & Sendable>(
        _ first: @escaping @Sendable (_ series: Int, KeyRange) -> First,
        then second: @escaping @Sendable (_ series: Int, KeyRange, First) -> Second
    ) throws -> [(First, Second)] {
        guard count > 0 else { return [] }
        let whole = try mapWhole { series, range in
            let summary = first(series, range)
            return (summary, second(series, range, summary))
        }
        if let whole { return whole }
        let ranges = try ranges()
        let summaries = try reduce(ranges, "first", first)
        return Array(zip(summaries, try reduce(ranges, "second") { second($0, $1, summaries[$0]) }))
    }

    /// Nil in a distributed job.
    private func mapWhole<Result: Sendable>(_ body: @Sendable (Int, KeyRange) -> Result) throws -> [Result]? {
        guard let input = try data.parts.whole?.input else { return nil }
        return parallelMap(count, threads: data.settings.threads) { [keys, tables] series in
            body(series, KeyRange(whole: (0..<tables).map { SortedKeys(keys(input, series, $0)) }))
        }
    }

    private func reduce<Summary: Mergeable>(
        _ ranges: Ranges, _ pass: String, _ summarise: @escaping (Int, KeyRange) -> Summary
    ) throws -> [Summary] {
        let summaries = try ranges.reduce("\(name).\(pass)") { ranges in
            ranges.reduce(into: [Int: Summary]()) { $0.merge([$1.series: summarise($1.series, $1.range)]) }
        }.get()
        return (0..<count).map { summaries[$0]! }
    }

    /// About two ranges a bucket balance the load, and keep the plan small however many series there are.
    private var rangesPerSeries: Int {
        let buckets = data.parts.job.bucketCount
        return min(buckets, (2 * buckets + count - 1) / count)
    }

    /// Where a distributed job divides each series. This takes a pass over the data before the one that sorts.
    func splitters() throws -> [Splitters] {
        guard count > 0 else { return [] }
        return try Splitters.sampled(
            name, from: data.parts, series: count, rows: data.outline.tables.reduce(0) { $0 + $1.rowCount },
            ranges: rangesPerSeries
        ) { part, series in (0..<tables).flatMap { keys(part.input, series, $0) } }
    }

    private func ranges() throws -> Ranges {
        let (buckets, perSeries, splitters) = (data.parts.job.bucketCount, rangesPerSeries, try splitters())
        let runs = data.parts.map { sort($0.input, splitters, perSeries: perSeries) }
        // This is computed in the round that writes the shuffle, so the buckets know it.
        let sizes = runs.reduce("\(name).sizes") { runs in
            var sizes = [[Int]](repeating: [Int](repeating: 0, count: count * perSeries), count: tables)
            for run in runs { sizes[run.table][run.slot] = run.keys.count }
            return sizes
        }
        let shuffled = runs.shuffled(
            name, divide: { runs, _ in Dictionary(grouping: runs) { $0.slot % buckets } },
            merge: { (pieces: [[Run]]) in pieces.flatMap { $0 } })
        return shuffled.enumerated().map { bucket, runs in
            let (sizes, bySlot) = (try sizes.get(), Dictionary(grouping: runs, by: \.slot))
            return stride(from: bucket, to: count * perSeries, by: buckets).compactMap { slot in
                let (series, index) = slot.quotientAndRemainder(dividingBy: perSeries)
                guard index < splitters[series].rangeCount else { return nil }
                let start = series * perSeries
                let range = KeyRange(
                    tables: (0..<tables).map { table in
                        SortedKeys(merging: bySlot[slot, default: []].filter { $0.table == table }.map(\.keys))
                    },
                    before: sizes.map { $0[start..<slot].reduce(0, +) },
                    totals: sizes.map { $0[start..<start + perSeries].reduce(0, +) },
                    limits: splitters[series].limits(of: index))
                return (series, range)
            }
        }
    }

    private func sort(_ part: Dataset, _ splitters: [Splitters], perSeries: Int) -> [Run] {
        parallelMap(count * tables, threads: data.settings.threads) { [keys, tables] index -> [Run] in
            let (series, table) = index.quotientAndRemainder(dividingBy: tables)
            let sorted = SortedKeys(keys(part, series, table))
            return splitters[series].divide(count: sorted.keys.count) { sorted.keys[$0] }.map {
                Run(slot: series * perSeries + $0.range, table: table, keys: sorted.compacted($0.indices))
            }
        }.flatMap { $0 }
    }
}
