internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

/// Finds the rows that may share a hash with another row, so that a distributed job need not shuffle the others.
///
/// It never misses such a row. It marks some more, because only 40 bits of a hash are sent.
struct Screening {
    /// Where the other row must be.
    enum Scope { case sameTable, otherTable }

    /// The hashes of the rows of one table.
    struct Hashes {
        /// The high bits of a hash, followed by the low bits of its row's ordinal.
        fileprivate var entries: [UInt64] = []

        mutating func add(_ hash: UInt64, ordinal: Int) {
            let mask = UInt64(RowMarks.ordinalMask)
            entries.append(ByteHash.hash(word: hash, seed: 0) & ~mask | UInt64(ordinal) & mask)
        }
    }

    /// With more rows, so many would share each mark that few could be left out.
    private static let maxRows = 4 << RowMarks.ordinalBits
    /// A part marks the rows of a more frequent hash itself and sends only one, so that no bucket is overloaded.
    private static let maxRowsPerHash = 16

    private let markedInParts: Deferred<RowMarks>
    private let markedInBuckets: Deferred<RowMarks>

    /// Starts to screen the first `tables` tables. Fails on one machine, and if a table has too many rows.
    init?(
        _ name: String, of data: PartitionedData, tables: Int, scope: Scope,
        hashes: @escaping (Dataset.Split) -> Hashes
    ) {
        guard !data.parts.job.isLocal, data.outline.tables.allSatisfy({ $0.rowCount <= Self.maxRows }) else {
            return nil
        }
        let thinned = data.parts.map { part in Self.thinned((0..<tables).map { hashes(part.input[table: $0]) }) }
        markedInParts = thinned.reduce("\(name).frequent") { $0.marks }
        markedInBuckets = thinned.map(\.entries).shuffled(
            "\(name).hashes", divide: Self.divided,
            merge: { pieces in (0..<tables).map { table in pieces.flatMap { $0[table] } } }
        ).reduce("\(name).shared") { Self.shared(in: $0, scope: scope) }
    }

    func marks() throws -> RowMarks {
        var marks = try markedInParts.get()
        marks.merge(try markedInBuckets.get())
        return marks
    }

    private static func thinned(_ tables: [Hashes]) -> (entries: [[UInt64]], marks: RowMarks) {
        var marks = RowMarks(tables: tables.count)
        let entries = tables.enumerated().map { table, hashes in
            var all = hashes.entries
            RadixSort.sort(&all)
            var (kept, start) = (0, 0)
            while start < all.count {
                let end = all.end(ofHash: all[start].hashBits, from: start)
                let isFrequent = end - start > maxRowsPerHash
                if isFrequent { marks.insert(all[start..<end], of: table) }
                for index in start..<(isFrequent ? start + 1 : end) {
                    all[kept] = all[index]
                    kept += 1
                }
                start = end
            }
            all.removeLast(all.count - kept)
            return all
        }
        return (entries, marks)
    }

    private static func divided(_ tables: [[UInt64]], among buckets: Buckets) -> [Int: [[UInt64]]] {
        let splitters = Splitters(evenlyUpTo: 1 << (64 - RowMarks.ordinalBits), ranges: buckets.count)
        var pieces: [Int: [[UInt64]]] = [:]
        for (table, sorted) in tables.enumerated() {
            for (bucket, indices) in splitters.divide(count: sorted.count, key: { sorted[$0].hashBits }) {
                pieces[bucket, default: tables.map { _ in [] }][table] = Array(sorted[indices])
            }
        }
        return pieces
    }

    private static func shared(in unsorted: [[UInt64]], scope: Scope) -> RowMarks {
        var tables = unsorted
        for table in tables.indices { RadixSort.sort(&tables[table]) }
        var marks = RowMarks(tables: tables.count)
        for (table, own) in tables.enumerated() {
            for (other, others) in tables.enumerated() where (other == table) == (scope == .sameTable) {
                var (start, match) = (0, 0)
                while start < own.count {
                    let hash = own[start].hashBits
                    let end = own.end(ofHash: hash, from: start)
                    while match < others.count, others[match].hashBits < hash { match += 1 }
                    let matches = others.end(ofHash: hash, from: match) - match
                    if matches > (other == table ? 1 : 0) { marks.insert(own[start..<end], of: table) }
                    start = end
                }
            }
        }
        return marks
    }
}

extension UInt64 {
    fileprivate var hashBits: UInt64 { self >> RowMarks.ordinalBits }
}

extension [UInt64] {
    /// The index of the first entry from `start` on that has another hash.
    fileprivate func end(ofHash hash: UInt64, from start: Int) -> Int {
        var end = start
        while end < count, self[end].hashBits == hash { end += 1 }
        return end
    }
}

extension RowMarks {
    fileprivate mutating func insert(_ entries: ArraySlice<UInt64>, of table: Int) {
        for entry in entries { insert(RowAddress(table: table, ordinal: Int(entry & UInt64(Self.ordinalMask)))) }
    }
}
