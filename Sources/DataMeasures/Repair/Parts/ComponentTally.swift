internal import DatasetReader
internal import MapReduce

/// The kept rows that a component has in one split, or in one stratum if a single split is divided.
struct ComponentTally: BitwiseCopyable {
    let component: RowKey
    /// The split or stratum.
    let slot: Int
    var rows = 1
    var tieBreaker: UInt64
    /// The ordinal of one of the rows. It orders blank rows, which all have the same tie-breaker.
    let ordinal: Int

    private var key: RowKey { component.adding(UInt64(slot)) }

    /// The tallies of each component, by ascending slot.
    static func byComponent(_ tallies: [ComponentTally]) -> [ArraySlice<ComponentTally>] {
        let sorted = combined(tallies).sorted { ($0.component, $0.slot) < ($1.component, $1.slot) }
        let starts = sorted.indices.filter { $0 == 0 || sorted[$0].component != sorted[$0 - 1].component }
        return zip(starts, starts.dropFirst() + [sorted.count]).map { sorted[$0..<$1] }
    }

    fileprivate static func combined(_ tallies: [ComponentTally]) -> [ComponentTally] {
        tallies.combined(by: \.key) { sum, other in
            sum.rows += other.rows
            sum.tieBreaker &+= other.tieBreaker
        }
    }
}

extension Partitioned where Element == [ComponentTally] {
    /// The number of tallies of components with several rows that one task may hold.
    private static var maxGathered: Int { 20_000_000 }

    /// The split that holds most of each component.
    func assignByMajority(_ rules: CleanRules) -> Partitioned<[Keyed<Int>]> {
        components.map { components in
            components.map { tallies in
                var counts = [Int](repeating: 0, count: rules.outputs.count)
                for tally in tallies { counts[tally.slot] = tally.rows }
                return Keyed(key: tallies.first!.component, value: rules.majority(counts))
            }
        }
    }

    /// The same splits as `RowComponents.assignStratified` chooses.
    ///
    /// Components of several rows depend on each other, so one task assigns them. Single rows come after them, and the
    /// split of one depends only on how many of its stratum precede it.
    ///
    /// - Parameter sizes: The number of kept rows in each stratum.
    func assignStratified(sizes: [Int]) throws -> Partitioned<[Keyed<Int>]> {
        let components = components
        let several = components.map { Array($0.filter { $0.count > 1 || $0.first!.rows > 1 }.joined()) }
        let count = try several.reduce("clean.related_count") { $0.count }.get()
        guard count <= Self.maxGathered else {
            throw DatasetError(
                "too_large", "--clean",
                "a single split can be divided if it has at most \(Wording.count(Self.maxGathered)) groups of related "
                    + "rows, counted once for each of their labels, but this one has \(Wording.count(count)); divide "
                    + "it at random first, and clean the resulting splits")
        }
        let first = several.sent("clean.related") { (_: ComponentTally, _) in 0 }
            .map { Self.assign(ComponentTally.byComponent($0), sizes: sizes) }
        let afterwards = try first.enumerated().reduce("clean.deficits") { bucket, first -> Single<Stratification>? in
            bucket == 0 ? Single(first.state) : nil
        }.get()!.value
        let singles = components.map { Array($0.filter { $0.count == 1 && $0.first!.rows == 1 }.joined()) }
        return first.zip(singles.assignSingles(after: afterwards)).map { $0.destinations + $1 }
    }

    private var components: Partitioned<[ArraySlice<ComponentTally>]> {
        map(ComponentTally.combined).shuffled("clean.tallies") { (tally: ComponentTally) in tally.component.low }
            .map(ComponentTally.byComponent)
    }

    private static func assign(
        _ components: [ArraySlice<ComponentTally>], sizes: [Int]
    ) -> (destinations: [Keyed<Int>], state: Stratification) {
        var state = Stratification(sizes: sizes)
        let rows = components.map { $0.reduce(0) { $0 + $1.rows } }
        let tieBreakers: [UInt64] = components.map { $0.reduce(0) { $0 &+ $1.tieBreaker } }
        let destinations = RowComponents.order(sizes: rows, tieBreakers: tieBreakers).map { index in
            let tallies = components[index]
            return Keyed(key: tallies.first!.component, value: state.assign(tallies.map { ($0.slot, $0.rows) }))
        }
        return (destinations, state)
    }

    /// Sorts single rows across the buckets, each of which then continues where the earlier ones leave off.
    private func assignSingles(after start: Stratification) -> Partitioned<[Keyed<Int>]> {
        let sorted = sent("clean.singles") { (single: ComponentTally, buckets) in
            buckets.range(of: RowKey(high: single.tieBreaker, low: 0))
        }.map { $0.sorted { ($0.tieBreaker, $0.ordinal) < ($1.tieBreaker, $1.ordinal) } }
        let earlier = sorted.enumerated().map { bucket, singles in
            singles.map { StratumRows(stratum: $0.slot, bucket: bucket, rows: 1) }
                .combined(by: \.stratum) { $0.rows += $1.rows }
        }.shuffled("clean.single_counts") { (count: StratumRows) in UInt64(count.stratum) }.map { counts in
            // The counts arrive in the order of their buckets.
            var sums: [Int: Int] = [:]
            return counts.map { count -> StratumRows in
                defer { sums[count.stratum, default: 0] += count.rows }
                return StratumRows(stratum: count.stratum, bucket: count.bucket, rows: sums[count.stratum] ?? 0)
            }
        }.sent("clean.single_offsets") { (count: StratumRows, _) in count.bucket }
        return sorted.zip(earlier).map { singles, earlier in
            var state = start
            for count in earlier { state.skip(count.rows, of: count.stratum) }
            return singles.map { Keyed(key: $0.component, value: state.assign([($0.slot, 1)])) }
        }
    }
}

/// The number of single rows of a stratum in a bucket, or in all buckets before it.
private struct StratumRows: BitwiseCopyable {
    let stratum: Int
    let bucket: Int
    var rows: Int
}
