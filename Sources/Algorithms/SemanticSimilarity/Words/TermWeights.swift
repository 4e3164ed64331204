internal import CByteScans
internal import CoreAlgorithms
package import TextSimilarity

/// TF-IDF of words and pairs of adjacent words, with the vocabulary of some texts, for weighing any number of others.
package struct TermWeights: Sendable {
    /// An open-addressing table with the number of each term. Empty slots have -1.
    private let slots: [(hash: UInt64, number: Int32)]
    private let rarities: [Float]

    /// Keeps the terms that occur in two texts or more, and of too many the most frequent.
    package init(of texts: PackedTexts, maxDimension: Int) {
        let shared = TextTerms.possiblyShared(TextTerms.all(in: texts, withPairs: true, threads: 1))
        let terms = NumberedTerms(of: shared, at: Array(0..<Int32(shared.count)))
        var repeated = zip(terms.hashes, terms.frequencies).filter { $1 > 1 }
        RadixSort.sort(&repeated) { $0.0 }
        RadixSort.sort(&repeated) { UInt64(Int32.max - $0.1) }
        let kept = repeated.prefix(maxDimension)
        var slots = [(hash: UInt64, number: Int32)](
            repeating: (0, -1), count: 2 << (Int.bitWidth - kept.count.leadingZeroBitCount))
        for (number, (hash, _)) in kept.enumerated() { slots[Self.slot(of: hash, in: slots)] = (hash, Int32(number)) }
        self.slots = slots
        rarities = kept.map { SparseVectors.rarity(ofTermIn: Int($1), of: texts.count) }
    }

    package var dimension: Int { rarities.count }

    /// A vector of length 1 for each text, or an empty one if it has none of the terms.
    package func vectors(of texts: PackedTexts) -> [[SparseVectors.Entry]] {
        var known: [Int32] = []
        return TextTerms.all(in: texts, withPairs: true, threads: 1).map { text in
            slots.withUnsafeBufferPointer { slots in
                for hash in text.hashes {
                    prefetch_cache_line(slots.baseAddress! + Int(truncatingIfNeeded: hash) & (slots.count - 1))
                }
            }
            known.removeAll(keepingCapacity: true)
            for hash in text.hashes {
                let number = slots[Self.slot(of: hash, in: slots)].number
                if number >= 0 { known.append(number) }
            }
            return Array(unsafeUninitializedCapacity: known.count) { entries, count in
                count = SparseVectors.weigh(&known, rarities: rarities, into: entries)
            }
        }
    }

    @inline(__always)
    private static func slot(of hash: UInt64, in slots: [(hash: UInt64, number: Int32)]) -> Int {
        var slot = Int(truncatingIfNeeded: hash) & (slots.count - 1)
        while slots[slot].number >= 0, slots[slot].hash != hash { slot = (slot + 1) & (slots.count - 1) }
        return slot
    }
}
