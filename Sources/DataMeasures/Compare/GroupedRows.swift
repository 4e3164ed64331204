internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO

/// Groups of equal rows: all of them on one machine, or those of one bucket.
///
/// The members of a group are entries. On one machine each entry is a row. In a bucket it stands for the rows of one
/// part that are equal and have the same label. Entries are in the order of their first rows, and so are groups.
struct GroupedRows {
    struct Entry: BitwiseCopyable {
        /// The `label` of rows that have none.
        static let noLabel: UInt64 = 0
        /// The `label` that stands for all further ones, if a group has too many.
        static let otherLabels: UInt64 = 1

        let key: RowKey
        let label: UInt64
        /// The ordinal of the first row.
        let ordinal: Int
        let split: Int32
        var count: Int32

        /// The `label` for the hash of a value's text.
        static func label(hash: UInt64) -> UInt64 { hash | 2 }

        /// The `label` for each code.
        static func labels(_ codes: ValueCodes) -> [UInt64] {
            var labels = [UInt64](repeating: 0, count: codes.count)
            codes.forEachValue { code, bytes in labels[code] = label(hash: ByteHash.hash(bytes, seed: 0)) }
            return labels
        }
    }

    /// The groups of the entries.
    let groups: RowGroups
    /// Returns the labels of the entries, if there are any.
    let labels: () -> ValueCodes?
    /// By split. Nil if the entries are rows.
    private let entries: [[Entry]]?
    /// The number of rows, by split and group. Nil if the entries are rows.
    private let totals: [[Int]]?

    init(_ groups: RowGroups, labels: @escaping () -> ValueCodes? = { nil }) {
        (self.groups, self.labels, entries, totals) = (groups, labels, nil, nil)
    }

    /// - Parameters:
    ///   - entries: The entries of each split, in the order of their ordinals.
    ///   - scopes: A further key of each entry, which must be equal within a group too.
    init(_ entries: [[Entry]], scopes: [[RowKey]]? = nil) {
        let groups = RowGroups(keys: [entries.map { $0.map(\.key) }] + [scopes].compactMap { $0 })
        (self.groups, self.entries) = (groups, entries)
        totals = zip(entries, groups.groupOfRow).map { entries, groupOfEntry in
            var totals = [Int](repeating: 0, count: groups.groupCount)
            for (entry, group) in zip(entries, groupOfEntry) { totals[Int(group)] += Int(entry.count) }
            return totals
        }
        labels = {
            ValueCodes(
                entries.map { entries in
                    Column(
                        name: "", storage: .int64(entries.map { Int64(bitPattern: $0.label) }),
                        validity: entries.map { $0.label != Entry.noLabel })
                })
        }
    }

    var count: Int { groups.groupCount }

    var splitCount: Int { groups.sizes.count }

    /// Whether the labels of some groups are not all known.
    var hasOtherLabels: Bool { entries?.joined().contains { $0.label == Entry.otherLabels } ?? false }

    /// The number of rows that a group has in a split.
    @inline(__always)
    func size(of group: Int, in split: Int) -> Int { totals?[split][group] ?? Int(groups.sizes[split][group]) }

    /// The number of rows that an entry stands for.
    @inline(__always)
    func weight(of entry: Int, in split: Int) -> Int { Int(entries?[split][entry].count ?? 1) }

    /// The `Entry.label` of each code of `labels()`.
    func entryLabels(_ codes: ValueCodes) -> [UInt64] {
        entries == nil ? Entry.labels(codes) : (codes.values.wholeNumbers ?? []).map { UInt64(bitPattern: $0) }
    }

    /// The first row that each of a few groups has in a split, if it has any.
    func firstRows(of wanted: [Int], in split: Int) -> [Int: KeyedRow] {
        var isWanted = [Bool](repeating: false, count: wanted.isEmpty ? 0 : count)
        var remaining = 0
        for group in wanted where !isWanted[group] && size(of: group, in: split) > 0 {
            isWanted[group] = true
            remaining += 1
        }
        var rows: [Int: KeyedRow] = [:]
        for (entry, group) in groups.groupOfRow[split].enumerated() {
            guard rows.count < remaining else { break }
            guard isWanted[Int(group)] else { continue }
            isWanted[Int(group)] = false
            rows[Int(group)] = firstRow(of: entry, in: split)
        }
        return rows
    }

    func firstRow(of entry: Int, in split: Int) -> KeyedRow {
        KeyedRow(
            address: RowAddress(table: split, ordinal: entries?[split][entry].ordinal ?? entry),
            key: entries?[split][entry].key ?? RowKey(group: groups.groupOfRow[split][entry]))
    }
}

/// A row, and the key by which `PartitionedData.firstRows` finds the rows that equal it.
struct KeyedRow: Comparable, Codable {
    let address: RowAddress
    let key: RowKey

    static func < (a: KeyedRow, b: KeyedRow) -> Bool { a.address < b.address }
}

extension RowGroups {
    /// Groups rows whose keys are all equal.
    ///
    /// - Parameter keys: At least one kind of key, each by split and row.
    init(keys: [[[RowKey]]]) {
        let columns = keys[0].indices.map { split in
            keys.flatMap {
                [ComparedColumn(words: $0[split].map(\.high)), ComparedColumn(words: $0[split].map(\.low))]
            }
        }
        self.init(columns, rowCounts: keys[0].map(\.count), threads: 1)
    }
}
