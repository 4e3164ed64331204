internal import CoreAlgorithms
internal import MapReduce
internal import Synchronization

/// A search for altered copies of texts or table rows: it indexes the queries, and streams all rows of a split past them.
///
/// `TextMatcher` and `RowMatcher` state what is certain to be found. The time is linear in the streamed rows, and the
/// memory in the queries. The result depends neither on the order of the rows, nor on how they are divided.
package struct TwinSearch: Sendable {
    package enum Purpose: Sendable {
        /// Few queries, for which every kind of closeness is measured.
        case leaks
        /// The queries are the streamed rows themselves, so the index is large, and only near rows are wanted.
        case duplicates
    }

    package struct Options: Sendable {
        /// A key may list more rows while a look-up in each streamed row stays below this many comparisons in all.
        private static let freeComparisons = (leaks: 30_000_000, duplicates: 6_000_000)

        let purpose: Purpose
        /// The number of streamed rows in all parts of the split.
        let streamedRows: Int
        /// Whether every streamed row is a query, so that a key of one query can find no other row.
        let indexesAllRows: Bool

        package init(_ purpose: Purpose, streamedRows: Int, indexesAllRows: Bool = false) {
            (self.purpose, self.streamedRows, self.indexesAllRows) = (purpose, streamedRows, indexesAllRows)
        }

        /// The most rows that one key may list.
        var maxPostings: Int {
            let rows = max(1, streamedRows)
            return purpose == .leaks
                ? max(256, Self.freeComparisons.leaks / rows) : max(32, Self.freeComparisons.duplicates / rows)
        }
    }

    private let queries: TwinQueries
    private let encoder: TwinEncoder
    private let matcher: any TwinMatcher
    private let cellRarity: CellRarity?
    /// For each query, the first query with the same content. Only those are indexed.
    private let firstEqual: [Int32]

    package init(for queries: TwinQueries, encoder: TwinEncoder, options: Options) {
        var contents = KeyNumbers(capacity: queries.rows.count)
        var distinct: [Int] = []
        firstEqual = .tabulating(queries.rows.count) { query in
            let number = contents.insert(queries.rows.contents[query])
            if number == distinct.count { distinct.append(query) }
            return Int32(distinct[number])
        }
        matcher =
            switch encoder.kind {
            case .texts: TextMatcher(queries.rows, rows: distinct, options: options)
            case .table(let cells): RowMatcher(queries.rows, rows: distinct, encoder: cells, options: options)
            }
        (self.queries, self.encoder) = (queries, encoder)
        cellRarity = if options.purpose == .leaks, case .table(let cells) = encoder.kind { cells.rarity } else { nil }
    }

    /// Returns what lies near the queries, for each of their groups.
    ///
    /// - Parameter ordinal: Returns the number of a row of `source` among all rows of its split.
    package func neighbours(in source: TwinSource, groupCount: Int, ordinal: (Int) -> Int, threads: Int)
        -> [SearchedRows]
    {
        // A row's place in `found`. Most texts have no neighbour, and take no more room than that.
        let state = SleepingMutex((places: [Int32](repeating: -1, count: firstEqual.count), found: [Neighbourhood]()))
        MatchBounds.withBounds(queryCount: firstEqual.count) { bounds in
            stream(source, bounds: bounds, skipsRepeats: true, threads: threads) { matches in
                state.withLock { state in
                    for match in matches {
                        if state.places[match.query] < 0 {
                            state.places[match.query] = Int32(state.found.count)
                            state.found.append(Neighbourhood())
                        }
                        let place = Int(state.places[match.query])
                        state.found[place].add(match, isEqual: match.content == queries.rows.contents[match.query])
                        for ranking in [TwinRanking.distance, .differences, .exactDifferences, .lostBits] {
                            bounds[match.query, ranking] = state.found[place].bound(for: ranking)
                        }
                    }
                }
            }
        }
        let (places, found) = state.withLock { $0 }
        let isCovered = matcher.isCovered
        var groups = [SearchedRows](repeating: SearchedRows(farDistance: encoder.farDistance), count: groupCount)
        for (query, member) in queries.members.elements.enumerated() {
            let first = Int(firstEqual[query])
            groups[member.group].count += 1
            if !isCovered[first] { groups[member.group].uncoveredCount += 1 }
            let rarity = cellRarity?.rarity(of: query, in: queries.rows) ?? 0
            guard places[first] >= 0 || rarity > 0 else { continue }
            var neighbourhood = places[first] >= 0 ? found[Int(places[first])] : Neighbourhood()
            neighbourhood.renumberRows(ordinal)
            groups[member.group].rows.elements.append(
                SearchedRows.Row(
                    ordinal: member.ordinal, content: queries.rows.contents[query],
                    size: queries.rows.range(of: query).count, rarity: rarity, neighbourhood: neighbourhood))
        }
        for group in groups.indices { groups[group].sortRows() }
        return groups
    }

    /// Returns every pair of a query and a streamed row within the query's radius, sorted.
    ///
    /// Equal queries are represented by the first of them.
    ///
    /// - Parameter radii: One for each query.
    package func pairs(in source: TwinSource, within radii: [TwinRadius], threads: Int) -> [(query: Int, row: Int)] {
        let pairs = SleepingMutex([UInt64]())
        MatchBounds.withBounds(queryCount: firstEqual.count) { bounds in
            for (query, radius) in radii.enumerated() {
                for ranking in TwinRanking.allCases { bounds[query, ranking] = radius[ranking] }
            }
            stream(source, bounds: bounds, skipsRepeats: false, threads: threads) { matches in
                pairs.withLock { $0 += matches.lazy.map { UInt64(key: UInt32($0.query), row: $0.row) } }
            }
        }
        var sorted = pairs.withLock { $0 }
        RadixSort.sort(&sorted)
        return sorted.map { (Int($0.key), $0.row) }
    }

    /// Returns the first query that is equal to this one.
    package func representative(of query: Int) -> Int { Int(firstEqual[query]) }

    private func stream(
        _ source: TwinSource, bounds: MatchBounds, skipsRepeats: Bool, threads: Int,
        receive: @escaping @Sendable ([TwinMatch]) -> Void
    ) {
        let blocks = (0..<source.rowCount).blocks(of: encoder.rowsPerBlock)
        let nextBlock = Atomic(0)
        _ = parallelMap(min(threads, blocks.count), threads: threads) { _ in
            var scratch = [UInt32](repeating: 0, count: firstEqual.count)
            var sink = MatchSink(bounds: bounds, receive: receive)
            var recent = RecentRows()
            while case let block = nextBlock.add(1, ordering: .relaxed).oldValue, block < blocks.count {
                let rows = encoder.encode(Array(blocks[block]), of: source)
                sink.firstRow = blocks[block].lowerBound
                sink.isRedundant = rows.contents.map { skipsRepeats && recent.hasSeenTwice($0) }
                scratch.withUnsafeMutableBufferPointer { matcher.match(rows, scratch: $0, into: &sink) }
            }
            sink.flush()
        }
    }
}

/// Remembers some of the rows that a thread has streamed. A third equal row tells a `Neighbourhood` nothing new, and
/// tables with few values consist mostly of those.
private struct RecentRows {
    /// The hashes of rows, whose lowest bit says whether the row has come twice.
    private var slots = [UInt64](repeating: 0, count: 1 << 15)

    /// Notes a row, and returns whether it has already come twice.
    mutating func hasSeenTwice(_ content: UInt64) -> Bool {
        let slot = Int(content >> 49)
        let known = slots[slot]
        slots[slot] = known | 1 == content | 1 ? content | 1 : content & ~1
        return known == content | 1
    }
}
