internal import DatasetReader
internal import MapReduce

/// The checksum tallies of a column. Each distinct value counts once, however many rows repeat it.
struct ColumnTallies: Mergeable, Sendable {
    /// One tally of one value, on its way to the task that removes the value's copies in other parts.
    struct Entry: BitwiseCopyable, Sendable {
        let value: RowKey
        /// An index into the scanned columns.
        let column: Int32
        /// An index into `PersonalDataKind.allCases`, or -1 for `groupedCards`.
        fileprivate let kind: Int32
        fileprivate let tally: ChecksumTally
    }

    var byKind: [PersonalDataKind: ChecksumTally] = [:]
    /// The tally of card numbers written in groups, such as `4111 1111 1111 1111`.
    var groupedCards = ChecksumTally()

    var isEmpty: Bool { byKind.isEmpty && groupedCards.seen == 0 }

    mutating func merge(_ other: ColumnTallies) {
        for (kind, tally) in other.byKind { byKind[kind, default: ChecksumTally()].add(tally) }
        groupedCards.add(other.groupedCards)
    }

    /// The entries for the tallies of a single value.
    func entries(value: RowKey, column: Int) -> [Entry] {
        let tallies = [groupedCards.seen > 0 ? groupedCards : nil] + PersonalDataKind.allCases.map { byKind[$0] }
        return tallies.enumerated().compactMap { index, tally in
            tally.map { Entry(value: value, column: Int32(column), kind: Int32(index - 1), tally: $0) }
        }
    }

    /// Adds up the entries of one bucket by column, skipping those that several parts have sent.
    static func sums(of entries: [Entry]) -> [Int: ColumnTallies] {
        var sums: [Int: ColumnTallies] = [:]
        var last: Entry?
        for entry in entries.sorted(by: { ($0.column, $0.value, $0.kind) < ($1.column, $1.value, $1.kind) }) {
            if let last, (last.column, last.value, last.kind) == (entry.column, entry.value, entry.kind) { continue }
            last = entry
            sums[Int(entry.column), default: ColumnTallies()].add(entry)
        }
        return sums
    }

    private mutating func add(_ entry: Entry) {
        guard entry.kind >= 0 else { return groupedCards.add(entry.tally) }
        byKind[PersonalDataKind.allCases[Int(entry.kind)], default: ChecksumTally()].add(entry.tally)
    }
}
