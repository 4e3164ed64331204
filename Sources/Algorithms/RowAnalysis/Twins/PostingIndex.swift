internal import CByteScans
internal import CoreAlgorithms

/// Lists the indexed rows that have a key. Keys are 32-bit hashes.
struct PostingIndex: Sendable {
    /// The sorted entries. An entry has a key in its high half, and a row in its low half.
    private let entries: [UInt64]
    /// The first entry for each value of a key's leading bits, and then the number of entries.
    private let bucketStarts: [UInt32]
    private let bucketShift: UInt32
    /// A bit for each value of a key's trailing bits. It is small enough for the cache, and rejects most absent keys.
    private let filter: [UInt64]

    /// - Parameter entries: Sorted entries.
    init(_ entries: [UInt64]) {
        let bucketBits = max(4, Int.bitWidth - entries.count.leadingZeroBitCount - 1)
        let shift = UInt32(32 - bucketBits)
        var starts = [UInt32](repeating: 0, count: 1 << bucketBits + 1)
        var filter = [UInt64](repeating: 0, count: 1 << min(26, bucketBits - 2))
        for entry in entries {
            starts[Int(entry.key >> shift) + 1] &+= 1
            filter[Int(entry.key >> 6) & (filter.count - 1)] |= 1 &<< UInt64(entry.key)
        }
        for bucket in starts.indices.dropFirst() { starts[bucket] &+= starts[bucket - 1] }
        (self.entries, bucketStarts, bucketShift, self.filter) = (entries, starts, shift, filter)
    }

    /// Returns the ranges of sorted entries that have one key.
    static func runs(in entries: [UInt64], longerThan length: Int) -> [Range<Int>] {
        var runs: [Range<Int>] = []
        var start = 0
        while start + length < entries.count {
            let key = entries[start].key
            var end = start + 1
            if entries[start + length].key == key {
                while end < entries.count, entries[end].key == key { end += 1 }
                runs.append(start..<end)
            }
            start = end
        }
        return runs
    }

    /// Removes the sorted entries whose key no other entry has.
    static func removeUniqueKeys(from entries: inout [UInt64]) {
        var kept = 0
        var previous: UInt32?
        for index in entries.indices {
            let entry = entries[index]
            let isRepeated = entry.key == previous || index + 1 < entries.count && entries[index + 1].key == entry.key
            entries[kept] = entry
            kept += isRepeated ? 1 : 0
            previous = entry.key
        }
        entries.removeLast(entries.count - kept)
    }

    /// Looks up the keys of many streamed rows, and calls `body` with each streamed row's postings in turn.
    ///
    /// - Parameters:
    ///   - starts: The offsets that delimit the rows in `keys`.
    ///   - body: Gets an indexed row once for each key that it shares. It is not called if there is none.
    @inline(__always)
    func forEachRow(keys: [UInt32], starts: [Int], _ body: (_ row: Int, UnsafeBufferPointer<UInt32>) -> Void) {
        let probes = probes(keys: keys, starts: starts)
        var postings = UnsafeMutableBufferPointer<UInt32>.allocate(capacity: 4096)
        defer { postings.deallocate() }
        entries.withUnsafeBufferPointer { entries in
            var count = 0
            for index in probes.indices {
                let ahead = probes[min(index + 24, probes.count - 1)]
                prefetch_cache_line(entries.baseAddress! + Int(ahead.start))
                prefetch_cache_line(entries.baseAddress! + Int(ahead.start &+ (ahead.end &- ahead.start) / 2))
                prefetch_cache_line(entries.baseAddress! + Int(ahead.end))
                let probe = probes[index]
                if count + Int(probe.end &- probe.start) >= postings.count {
                    let larger = UnsafeMutableBufferPointer<UInt32>.allocate(
                        capacity: 2 * (count + Int(probe.end &- probe.start)))
                    _ = larger.initialize(fromContentsOf: postings[..<count])
                    exchange(&postings, with: larger).deallocate()
                }
                var place = Int(probe.start)
                while place < Int(probe.end) {
                    postings[count] = UInt32(truncatingIfNeeded: entries[place])
                    count &+= entries[place].key == probe.key ? 1 : 0
                    place &+= 1
                }
                guard count > 0, index + 1 == probes.count || probes[index + 1].row != probe.row else { continue }
                body(Int(probe.row), UnsafeBufferPointer(start: postings.baseAddress, count: count))
                count = 0
            }
        }
    }

    private struct Probe {
        let key: UInt32
        let row: UInt32
        var start: UInt32 = 0
        var end: UInt32 = 0
    }

    /// Returns the keys that pass the filter, with their buckets. No branch depends on a key, so loads overlap.
    private func probes(keys: [UInt32], starts: [Int]) -> [Probe] {
        [Probe](unsafeUninitializedCapacity: keys.count + 1) { probes, initialised in
            var count = 0
            filter.withUnsafeBufferPointer { filter in
                keys.withUnsafeBufferPointer { keys in
                    for row in starts.indices.dropLast() {
                        for index in starts[row]..<starts[row + 1] {
                            let key = keys[index]
                            probes[count] = Probe(key: key, row: UInt32(truncatingIfNeeded: row))
                            count &+= Int(filter[Int(key >> 6) & (filter.count &- 1)] &>> UInt64(key) & 1)
                        }
                    }
                }
            }
            bucketStarts.withUnsafeBufferPointer { bucketStarts in
                for index in 0..<count {
                    let bucket = Int(probes[index].key &>> bucketShift)
                    (probes[index].start, probes[index].end) = (bucketStarts[bucket], bucketStarts[bucket &+ 1])
                }
            }
            initialised = count
        }
    }
}

/// The parts of an entry of a `PostingIndex`.
extension UInt64 {
    init(key: UInt32, row: Int) { self = UInt64(key) << 32 | UInt64(truncatingIfNeeded: row) }

    var key: UInt32 { UInt32(truncatingIfNeeded: self >> 32) }
    var row: Int { Int(UInt32(truncatingIfNeeded: self)) }
}
