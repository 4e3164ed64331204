internal import DatasetReader
internal import MapReduce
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

    private struct Summary: Mergeable {
        var postings = Packed<ItemIndex.Posting>()
        var places = Packed<Place>()

        mutating func merge(_ other: Summary) {
            postings.elements += other.postings.elements
            places.elements += other.places.elements
        }
    }

    /// The text that the reference may have, on one machine and in parts, where every task holds its index.
    private static let maxBytes = (local: 500_000_000, inParts: 30_000_000)
    /// A shorter cell is an item only if it is a prompt or all that its row says, and not if it is a short answer.
    private static let minWordsOfAnyCell = 8
    /// A cell that more of the reference's rows have is an instruction or a stock answer.
    private static let maxShareOfRows = 0.05

    let index: ItemIndex
    /// The first place of each item.
    let places: [UInt64: Place]
    /// The number of the reference's rows that have an item.
    let rowCount: Int

    /// Returns nil if the reference is too large.
    ///
    /// - Precondition: There is a reference.
    init?(_ data: PartitionedData) throws {
        let bytes = try data.parts.reduce("reference.bytes") { part in
            part.input.reference!.table.columns.filter(\.isUTF8).reduce(0) { $0 + $1.asText().byteCount }
        }.get()
        guard bytes <= Self.limit(data) else { return nil }
        let summary = try data.parts.reduce("reference.items") {
            Self.summary(of: $0.input.reference!, threads: $0.settings.threads)
        }.get()
        let byItem = Dictionary(grouping: summary.places.elements, by: \.item)
        let maxRows = max(Double(Boilerplate.maxTexts), Self.maxShareOfRows * Double(data.outline.reference!.rowCount))
        let stock = Set(byItem.filter { Double($0.value.count) > maxRows }.keys)
        index = ItemIndex(summary.postings.elements, excluding: stock)
        places = byItem.mapValues { $0.min { ($0.ordinal, $0.column) < ($1.ordinal, $1.column) }! }
        rowCount = Set(summary.places.elements.filter { !stock.contains($0.item) }.map(\.ordinal)).count
    }

    private static func limit(_ data: PartitionedData) -> Int {
        data.parts.job.isLocal ? maxBytes.local : maxBytes.inParts
    }

    static func reasonForTooLarge(_ data: PartitionedData) -> String {
        "the reference has more than \(limit(data) / 1_000_000) MB of text; search for a part of it at a time"
    }

    /// The rows of a split that have an item or a passage of one.
    func matches(in split: Int, of part: MeasuredData) -> [ItemIndex.Match] {
        let columns = part.trainedColumns.map { PackedTexts(part.splits[split].table[$0]!) }
        return index.matches(in: columns, threads: part.settings.threads)
    }

    private static func summary(of reference: Dataset.Split, threads: Int) -> Summary {
        let columns = ReferenceItems.columns(of: reference.table)
        let corpora = columns.map { NGramCorpus($0, threads: threads) }
        var summary = Summary()
        for (column, corpus) in zip(columns, corpora) {
            let isPrompt = PartNames.prompts.contains(ColumnName.snakeCased(column.name))
            let rows = corpus.wordCounts.indices.filter { row in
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
