internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO
internal import TextSimilarity

/// The items of the reference, ready to be searched for in the inputs and targets of examples.
struct BenchmarkItems {
    /// Where an item is in the reference.
    struct Place: BitwiseCopyable {
        let item: UInt64
        let ordinal: Int
        /// An index into the reference's columns.
        let column: Int
    }

    /// The item that a row has most of.
    struct Match {
        let row: Int
        let item: UInt64
        let share: Double
        /// Whether the row holds the item, instead of only a passage of it.
        let isWhole: Bool
    }

    private struct Summary: Mergeable {
        var postings = Packed<ItemIndex.Posting>()
        var places = Packed<Place>()

        mutating func merge(_ other: Summary) {
            postings.elements += other.postings.elements
            places.elements += other.places.elements
        }
    }

    /// The index of this much text needs 4.5 GB. It takes 20 s to build in memory, and a minute where it spills to disk.
    static let maxBytes = SearchLimit("leakage.reference.max_bytes", 500_000_000, "bytes of text in the reference")
    /// Every task of a distributed job holds the index.
    private static let maxBytesInJob = 30_000_000
    /// A shorter cell is an item only if it is a prompt or all that its row says, and not if it is a short answer.
    private static let minWordsOfAnyCell = 8
    /// A cell that more of the reference's rows have is an instruction or a stock answer.
    private static let maxShareOfRows = 0.05

    private let index: ItemIndex
    /// The first place of each item.
    let places: [UInt64: Place]
    /// The number of the reference's rows that have an item.
    let rowCount: Int

    /// Returns nil if the reference is too large.
    ///
    /// - Precondition: There is a reference.
    init?(_ data: PartitionedData) throws {
        guard try Self.gap(in: data) == nil else { return nil }
        try self.init(data, omittingLastRows: 0)
    }

    init(_ data: PartitionedData, omittingLastRows omitted: Int) throws {
        let rows = data.outline.reference!.rowCount - omitted
        let summary = try data.parts.reduce("reference.items") {
            Self.summary(of: $0.input.reference!, ordinalsBelow: rows, threads: $0.settings.threads)
        }.get()
        let byItem = Dictionary(grouping: summary.places.elements, by: \.item)
        let maxRows = max(Double(Boilerplate.maxTexts), Self.maxShareOfRows * Double(rows))
        let stock = Set(byItem.filter { Double($0.value.count) > maxRows }.keys)
        index = ItemIndex(summary.postings.elements, excluding: stock)
        places = byItem.filter { !stock.contains($0.key) }
            .mapValues { $0.min { ($0.ordinal, $0.column) < ($1.ordinal, $1.column) }! }
        rowCount = Set(summary.places.elements.filter { !stock.contains($0.item) }.map(\.ordinal)).count
    }

    /// Returns the last rows of the reference that exceed the limit on its size, or nil if there are none.
    static func gap(in data: PartitionedData) throws -> SearchGap? {
        let bytes = try data.parts.reduce("reference.bytes") { part in
            part.input.reference!.table.columns.filter(\.isUTF8).reduce(0) { $0 + $1.asText().byteCount }
        }.get()
        guard case (let limit, let cause) = limit(data), bytes > limit else { return nil }
        let total = data.outline.reference!.rowCount
        let searched = Int(Double(total) * Double(limit) / Double(bytes))
        return SearchGap(
            subject: "items of the reference", cause: cause, rows: .init(count: total - searched, total: total))
    }

    private static func limit(_ data: PartitionedData) -> (bytes: Int, cause: SearchGap.Cause) {
        data.parts.job.isLocal || data[maxBytes] < maxBytesInJob
            ? (data[maxBytes], .size) : (maxBytesInJob, .distributedJob)
    }

    static func reasonForTooLarge(_ data: PartitionedData) -> Message {
        let (bytes, cause) = limit(data)
        let megabytes = Wording.number(Double(bytes) / 1e6)
        return cause == .size
            ? "the reference has more than \(megabytes, as: .figure) MB of text; add \(option: .thorough)"
            : "the reference has more than \(megabytes, as: .figure) MB of text; search for a part of it at a time"
    }

    /// The number of items that consist only of runs of words which many items have, as in a template. Such an item is
    /// found only where it is a whole cell.
    var templatedCount: Int { places.count - index.itemCount }

    /// The rows of a split that have an item or a passage of one.
    func matches(in split: Int, of part: MeasuredData) -> [Match] {
        let threads = part.settings.threads
        let columns = part.trainedColumns.map { PackedTexts(part.splits[split].table[$0]!) }
        let found = index.matches(in: columns, threads: threads).map {
            Match(row: $0.row, item: $0.item, share: $0.share, isWhole: $0.isWhole)
        }
        guard templatedCount > 0 else { return found }
        var byRow = Dictionary(uniqueKeysWithValues: found.map { ($0.row, $0) })
        for column in columns {
            for (row, item) in NGramCorpus(column, threads: threads).contentHashes(threads: threads).enumerated()
            where places[item] != nil && byRow[row]?.isWhole != true {
                byRow[row] = Match(row: row, item: item, share: 1, isWhole: true)
            }
        }
        return byRow.values.sorted { $0.row < $1.row }
    }

    private static func summary(of reference: Dataset.Split, ordinalsBelow limit: Int, threads: Int) -> Summary {
        let columns = ReferenceItems.columns(of: reference.table)
        let corpora = columns.map { NGramCorpus($0, threads: threads) }
        var summary = Summary()
        for (column, corpus) in zip(columns, corpora) {
            let isPrompt = PartNames.prompts.contains(ColumnName.snakeCased(column.name))
            let rows = corpus.wordCounts.indices.filter { row in
                guard reference.ordinal(row) < limit else { return false }
                let words = corpus.wordCounts[row]
                return words >= minWordsOfAnyCell
                    || words >= ReferenceItems.minWords
                        && (isPrompt || corpora.allSatisfy { $0.wordCounts[row] <= words })
            }
            let position = reference.columnNames.firstIndex(of: column.name)!
            let items = corpus.contentHashes(threads: threads)
            summary.postings.elements += ItemIndex.postings(
                of: corpus, rows: rows.map { Int32($0) }, items: items, threads: threads)
            summary.places.elements += rows.map {
                Place(item: items[$0], ordinal: reference.ordinal($0), column: position)
            }
        }
        return summary
    }
}
