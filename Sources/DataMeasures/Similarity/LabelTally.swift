internal import DatasetReader
internal import MapReduce

/// The rows of one split that have the same key and the same label.
struct LabelTally: BitwiseCopyable {
    private static let ordinalBits: UInt64 = 44

    var key: RowKey
    /// A hash of the label, or 0 for none. Labels are only compared between similar rows, so 64 bits are enough.
    let label: UInt64
    /// The split and the ordinal of the first row, which order it among all rows.
    private(set) var first: UInt64
    private(set) var rows: Int

    var split: Int { Int(first >> Self.ordinalBits) }

    /// The rows of a part, one by one.
    static func all(of part: KeyedPart) -> [LabelTally] {
        let labels = part.data.labelCodes
        let hashes = labels?.values.cellHashes ?? []
        var tallies: [LabelTally] = []
        part.forEachRow { key, split, row in
            let code = Int(labels?.codes[split][row] ?? -1)
            let first = UInt64(split) << ordinalBits | UInt64(part.data.splits[split].ordinal(row))
            tallies.append(LabelTally(key: key, label: code < 0 ? 0 : hashes[code] | 1, first: first, rows: 1))
        }
        return tallies
    }

    /// Adds up equal tallies, and sorts them by key.
    ///
    /// - Parameter maxLabels: The rows with further labels are counted under the last one of their key and split.
    static func combined(_ tallies: [LabelTally], maxLabels: Int) -> [LabelTally] {
        let sorted = tallies.sorted { $0.key != $1.key ? $0.key < $1.key : ($0.split, $0.label) < ($1.split, $1.label) }
        var combined: [LabelTally] = []
        var labels = 0
        for tally in sorted {
            if let last = combined.last, last.key == tally.key, last.split == tally.split {
                if last.label == tally.label || labels == maxLabels {
                    combined[combined.count - 1].rows += tally.rows
                    combined[combined.count - 1].first = min(last.first, tally.first)
                    continue
                }
            } else {
                labels = 0
            }
            if tally.label != 0 { labels += 1 }
            combined.append(tally)
        }
        return combined
    }
}

extension Partitioned where Element == [LabelTally] {
    /// Adds up the tallies of each key in the bucket `Buckets.range(of:)`, sorted by key.
    ///
    /// - Parameter maxLabels: The number of labels to tell apart. Two are enough to find conflicts.
    func combinedByKey(_ name: String, maxLabels: Int) -> Partitioned<[LabelTally]> {
        shuffled(
            name,
            divide: { tallies, buckets in
                Dictionary(grouping: LabelTally.combined(tallies, maxLabels: maxLabels)) { buckets.range(of: $0.key) }
                    .mapValues { Packed($0) }
            }, merge: { LabelTally.combined($0.flatMap(\.elements), maxLabels: maxLabels) })
    }
}
