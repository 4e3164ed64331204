internal import MapReduce

extension Cleaning {
    /// Chooses the splits of components that have one row, with the same result as if one task took them in order.
    ///
    /// The split of such a row depends only on how many of its stratum precede it. So the rows are sorted across the
    /// buckets, and each bucket skips those of the earlier ones.
    func assignSingles(_ singles: Partitioned<[Tally]>, after start: Stratification) -> Partitioned<KeyTable<Int>> {
        let ranges = singles.sent("clean.singles") { (single: Tally, buckets) in
            buckets.range(of: RowKey(high: single.tieBreaker, low: 0))
        }
        return ranges.zip(countEarlier(ranges)).map { singles, earlier in
            var stratification = start
            for count in earlier { stratification.skip(count.rows, of: count.stratum) }
            var splits = KeyTable<Int>(capacity: singles.count)
            for single in singles.sorted(by: { $0.isAssigned(before: $1) }) {
                splits.add(stratification.assign([(single.category, 1)]), for: single.component)
            }
            return splits
        }
    }

    /// Tells each bucket how many rows of its strata the buckets before it have.
    private func countEarlier(_ singles: Partitioned<[Tally]>) -> Partitioned<[StratumRows]> {
        let zeros = [Int](repeating: 0, count: rules.strata.count)
        let counts = singles.enumerated().map { bucket, singles in
            let rows = singles.reduce(into: zeros) { $0[$1.category] += 1 }
            return rows.indices.filter { rows[$0] > 0 }.map { StratumRows(stratum: $0, bucket: bucket, rows: rows[$0]) }
        }.shuffled("clean.single_counts") { (count: StratumRows) in UInt64(count.stratum) }
        return counts.map { counts in
            // The counts arrive in the order of their buckets.
            var sums = zeros
            return counts.compactMap { count -> StratumRows? in
                let earlier = sums[count.stratum]
                sums[count.stratum] += count.rows
                return earlier == 0 ? nil : StratumRows(stratum: count.stratum, bucket: count.bucket, rows: earlier)
            }
        }.sent("clean.single_offsets") { (count: StratumRows, _) in count.bucket }
    }
}

/// The number of single rows of a stratum in a bucket, or in all buckets before it.
private struct StratumRows: BitwiseCopyable {
    let stratum: Int
    let bucket: Int
    let rows: Int
}
