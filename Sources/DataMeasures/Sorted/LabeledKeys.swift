internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

/// The sort keys of labeled rows, in ascending order.
struct LabeledKeys: Codable {
    struct Entry: BitwiseCopyable {
        let key: UInt64
        /// An index into `classes`.
        var label: Int32
        /// The number of rows with this key and label that the entry stands for.
        var rows: Int32 = 1
    }

    private let packed: Packed<Entry>
    /// Identifies each class in every task.
    let classes: [RowKey]

    var entries: [Entry] { packed.elements }

    init(_ unsorted: consuming [Entry], classes: [RowKey]) {
        var entries = consume unsorted
        if entries.indices.dropFirst().contains(where: { entries[$0 - 1].key > entries[$0].key }) {
            RadixSort.sort(&entries) { $0.key }
        }
        packed = Packed(entries)
        self.classes = classes
    }

    /// Joins slices of entries, numbering only the classes that occur.
    private init(joining slices: [(entries: ArraySlice<Entry>, classes: [RowKey])]) {
        var classes: [RowKey] = []
        var labels: [RowKey: Int32] = [:]
        var entries: [Entry] = []
        // The index of the latest entry of each class, which absorbs the entries with the same key.
        var latest: [Int] = []
        for slice in slices {
            for var entry in slice.entries {
                let key = slice.classes[Int(entry.label)]
                if let label = labels[key] {
                    let index = latest[Int(label)]
                    if entries[index].key == entry.key, entries[index].rows <= .max - entry.rows {
                        entries[index].rows += entry.rows
                        continue
                    }
                    entry.label = label
                    latest[Int(label)] = entries.count
                } else {
                    entry.label = Int32(classes.count)
                    labels[key] = entry.label
                    classes.append(key)
                    latest.append(entries.count)
                }
                entries.append(entry)
            }
        }
        self.init(entries, classes: classes)
    }

    init(merging pieces: [LabeledKeys]) { self.init(joining: pieces.map { ($0.entries[...], $0.classes) }) }

    /// The entries of each range.
    func divided(by splitters: Splitters) -> [Int: LabeledKeys] {
        let ranges = splitters.divide(count: entries.count) { entries[$0].key }
        return Dictionary(
            uniqueKeysWithValues: ranges.map { ($0.range, LabeledKeys(joining: [(entries[$0.indices], classes)])) })
    }

    /// Calls `body` with the entries of each distinct key.
    @inline(__always)
    func forEachKey(_ body: (_ entries: Range<Int>, _ rows: Int) -> Void) {
        let entries = entries
        var end = 0
        while end < entries.count {
            let start = end
            var rows = 0
            while end < entries.count, entries[end].key == entries[start].key {
                rows += Int(entries[end].rows)
                end += 1
            }
            body(start..<end, rows)
        }
    }
}
