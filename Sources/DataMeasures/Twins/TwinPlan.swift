internal import DatasetReader
internal import MapReduce
internal import RowAnalysis

/// Runs a `TwinSearch` for the rows of some splits in one split, on one machine or in a distributed job.
///
/// The queries are indexed in batches, and the whole streamed split is read once for each batch. A row's batch follows
/// from its hash, so that any part of the batches is a random sample of the queries.
struct TwinPlan {
    /// A batch of this many word pairs or cells takes about 600 MB while it is indexed.
    private static let maxBatchSize = 28_000_000
    /// A job sends its only batch to every task in the plan, with four bytes for each word pair or cell.
    private static let maxBroadcastSize = 4_000_000
    /// Controls are training rows that are searched for like held-out ones. Long rows make do with fewer.
    private static let controlCounts = 500...10_000
    private static let maxControlsSize = 1_000_000

    /// The product of the sizes of the two sides at which a search takes about a minute on two cores.
    static func limit(for check: String) -> SearchLimit {
        SearchLimit(
            "\(check).max_comparisons", 50_000_000_000_000_000,
            "word pairs or cells of the rows that are searched for, times those of the rows that are searched,")
    }

    let space: TwinSpace
    private let data: PartitionedData
    private let name: String
    private let splits: [Int]
    private let streamed: Int
    /// The share of the queries that is searched for.
    private let share: Double
    private let batchCount: Int
    private let gapCause: SearchGap.Cause

    /// - Parameter splits: The splits whose rows are searched for. If that is `streamed` itself, it must be the only one.
    init(
        _ name: String, for splits: [Int], in streamed: Int, _ space: TwinSpace, limit: SearchLimit,
        _ data: PartitionedData
    ) {
        (self.name, self.splits, self.streamed, self.space, self.data) = (name, splits, streamed, space, data)
        let rowSize = Double(space.encoder.meanRowSize)
        let size = rowSize * Double(splits.reduce(0) { $0 + data.splits[$1].rowCount })
        let affordable = Double(data[limit]) / (rowSize * Double(data.splits[streamed].rowCount))
        let sendable = data.parts.job.isLocal ? .infinity : Double(Self.maxBroadcastSize)
        share = min(1, min(affordable, sendable) / size)
        batchCount = max(1, Int((share * size / Double(Self.maxBatchSize)).rounded(.up)))
        gapCause = sendable < affordable ? .distributedJob : .size
    }

    private var purpose: TwinSearch.Purpose { splits == [streamed] ? .duplicates : .leaks }

    /// Returns what was found for each of the splits. For leaks, the last element is that of the controls.
    func run() throws -> [SearchedRows] {
        let controls = try purpose == .leaks ? controls() : data.parts.map { ($0, rows: []) }
        var groups: [SearchedRows] = []
        for batch in 0..<batchCount {
            let queries = try summary("queries", of: controls) { part, controls in
                self.queries(in: part, batch: batch, controls: batch == 0 ? controls : [])
            }
            let options = TwinSearch.Options(
                purpose, streamedRows: data.splits[streamed].rowCount,
                indexesAllRows: purpose == .duplicates && share == 1 && batchCount == 1)
            let found = try summary("neighbours", of: data.parts) { part -> [SearchedRows] in
                let split = part.splits[streamed]
                guard split.rowCount > 0 else { return [] }
                return TwinSearch(for: queries, encoder: space.encoder, options: options).neighbours(
                    in: space.source(in: part, split: streamed), groupCount: splits.count + (purpose == .leaks ? 1 : 0),
                    ordinal: split.ordinal, threads: part.settings.threads)
            }
            if batch == 0 { groups = found } else { for index in groups.indices { groups[index].append(found[index]) } }
        }
        groups[groups.count - 1].removeOwnRows()
        return groups
    }

    /// Returns the rows that `run()` has left out, if there are any.
    func gap(_ subject: String, after groups: [SearchedRows]) -> SearchGap? {
        let total = splits.reduce(0) { $0 + data.splits[$1].rowCount }
        let missed = total - groups.prefix(splits.count).reduce(0) { $0 + $1.count }
        return missed > 0 ? SearchGap(subject: subject, cause: gapCause, rows: .init(count: missed, total: total)) : nil
    }

    /// Returns every row of the streamed split that is a twin of one of these rows, and not only the nearest.
    ///
    /// - Returns: For each set of equal rows, those rows and their twins.
    func families(of twins: [Twin], in split: Int, _ whole: MeasuredData) -> [(rows: [Int], twins: [Int])] {
        let source = space.source(in: whole, split: split)
        let options = TwinSearch.Options(.leaks, streamedRows: data.splits[streamed].rowCount)
        let batchLength = max(1, Self.maxBatchSize / space.encoder.meanRowSize)
        return stride(from: 0, to: twins.count, by: batchLength).flatMap { start in
            let batch = Array(twins[start...].prefix(batchLength))
            var queries = TwinQueries()
            queries.add(
                batch.map(\.row), of: source, group: 0, ordinal: { $0 }, encoder: space.encoder,
                threads: whole.settings.threads)
            let search = TwinSearch(for: queries, encoder: space.encoder, options: options)
            var families = batch.map { _ in (rows: [Int](), twins: [Int]()) }
            for (query, twin) in batch.enumerated() { families[search.representative(of: query)].rows.append(twin.row) }
            let pairs = search.pairs(
                in: space.source(in: whole, split: streamed), within: batch.map(\.radius),
                threads: whole.settings.threads)
            for (query, row) in pairs { families[query].twins.append(row) }
            // A twin beyond the guarantee need not be found again by a smaller index.
            for (query, twin) in batch.enumerated() where !families[query].rows.isEmpty {
                if !families[query].twins.contains(twin.twinRow) { families[query].twins.append(twin.twinRow) }
            }
            return families.filter { !$0.rows.isEmpty }
        }
    }

    private func controls() throws -> Partitioned<(MeasuredData, rows: [Int])> {
        // A small table is searched exhaustively, so that each control costs as much as a pass over it.
        let wanted = space.columnNames.isEmpty ? .max : max(2000, data.splits[streamed].rowCount / 5)
        let affordable = max(Self.controlCounts.lowerBound, Self.maxControlsSize / space.encoder.meanRowSize)
        return try data.sampleInPlace(
            from: .rows(of: streamed), limit: min(wanted, affordable, Self.controlCounts.upperBound))
    }

    private func queries(in part: MeasuredData, batch: Int, controls: [Int]) -> TwinQueries {
        var queries = TwinQueries()
        let groups = splits.map { (split: $0, rows: rows(of: $0, in: part, batch: batch)) } + [(streamed, controls)]
        for (group, (split, rows)) in groups.enumerated() where !rows.isEmpty {
            queries.add(
                rows, of: space.source(in: part, split: split), group: group, ordinal: part.splits[split].ordinal,
                encoder: space.encoder, threads: part.settings.threads)
        }
        return queries
    }

    private func rows(of split: Int, in part: MeasuredData, batch: Int) -> [Int] {
        guard share < 1 || batchCount > 1 else { return Array(0..<part.splits[split].rowCount) }
        let width = share / Double(batchCount)
        let hashes = part.rowHashes(split)
        return hashes.indices.filter { (Double(hashes[$0] >> 12) * 0x1p-52 / width).rounded(.down) == Double(batch) }
    }

    /// Like `reduce`, but one machine does not keep the summary, which is as large as a batch.
    private func summary<Part, Summary: Mergeable>(
        _ step: String, of parts: Partitioned<Part>, _ summarise: @escaping (Part) -> Summary
    ) throws -> Summary {
        try parts.whole.map(summarise) ?? parts.reduce("\(name).\(step)", summarise).get()
    }
}
