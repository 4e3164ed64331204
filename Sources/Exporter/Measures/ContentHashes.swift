internal import QuorumCore

/// A 64-bit hash of each example's text or recording, for counting exact duplicates.
///
/// Among ten million examples, the chance that any two different ones are counted as equal is three in a million.
struct ContentHashes {
    /// The hashes of each split in ascending order, so that equal ones are adjacent.
    struct Sorted {
        fileprivate let hashes: [Split: [UInt64]]

        /// The number of examples that repeat an earlier one of the same split.
        func duplicateCount(in split: Split) -> Int {
            let own = hashes[split] ?? []
            return zip(own, own.dropFirst()).count { $0 == $1 }
        }

        /// The number of examples in `split` whose content also occurs in `other`.
        func overlapCount(of split: Split, with other: Split) -> Int {
            var remaining = (hashes[other] ?? [])[...]
            return (hashes[split] ?? []).count { hash in
                while let first = remaining.first, first < hash { remaining.removeFirst() }
                return remaining.first == hash
            }
        }
    }

    private var hashes: [Split: [UInt64]] = [:]

    var count: Int { hashes.values.reduce(0) { $0 + $1.count } }

    mutating func add(_ hash: UInt64, in split: Split) { hashes[split, default: []].append(hash) }

    func sorted() -> Sorted { Sorted(hashes: hashes.mapValues { $0.sorted() }) }
}
