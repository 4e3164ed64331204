internal import CoreAlgorithms

/// An inverted index that finds texts that may be contained in longer ones.
///
/// A passage is a hash that `Winnowing` selects to stand for about 20 words. A text is identified by the index of its
/// sketch, which holds its passages.
package struct PassageIndex: Sendable {
    /// Passages that occur in more texts than this, such as a licence, are ignored.
    package static let maxTexts = 64

    /// The sorted candidate pairs, each packed with the lower sketch index in the high 32 bits.
    private(set) var pairs: [UInt64] = []

    /// - Parameter members: The indices of the sketches to compare.
    init(_ sketches: Sketches, members: [Int32], threads: Int) {
        let postings = Postings(sketches, members: members, threads: threads)
        let parts = threads * 4
        let length = (members.count + parts - 1) / max(parts, 1)
        let batches = parallelMap(parts, threads: threads) { part in
            postings.pairs(of: members[min(part * length, members.count)..<min((part + 1) * length, members.count)])
        }
        for part in batches { pairs += part }
        pairs.sortUnique()
    }

    /// The passages in one slice of the hash space. Sorting all at once would take four times their own memory.
    private struct Slice: Sendable {
        static let bits: UInt32 = 4

        /// The texts of the shared passages, concatenated, and how many each passage has.
        private(set) var texts: [Int32] = []
        private(set) var sizes: [Int32] = []
        /// A text for each time that it repeats a passage of its own.
        private(set) var repeats: [Int32] = []

        init(_ number: UInt32, of sketches: Sketches, members: [Int32]) {
            // Only the pages in use take memory.
            let all = [(passage: UInt32, text: Int32)](unsafeUninitializedCapacity: sketches.passages.count + 1) {
                buffer, length in
                let entries = buffer
                var count = 0
                for member in members {
                    for passage in sketches.passages[sketches.passageRange(of: Int(member))] {
                        entries[count] = (passage, member)
                        // Winnowing chooses small hashes, so only their low bits are spread evenly.
                        count &+= passage & (1 << Self.bits - 1) == number ? 1 : 0
                    }
                }
                length = count
            }
            var entries = all.possiblyRepeated { UInt32(ByteHash.hash(word: UInt64($0.passage), seed: 0) >> 32) }
            RadixSort.sort(&entries) { UInt64($0.passage) }
            var start = 0
            while start < entries.count {
                var (end, size) = (start + 1, 1)
                texts.append(entries[start].text)
                while end < entries.count, entries[end].passage == entries[start].passage {
                    if entries[end].text == entries[end - 1].text {
                        repeats.append(entries[end].text)
                    } else {
                        texts.append(entries[end].text)
                        size += 1
                    }
                    end += 1
                }
                if size > 1, size <= maxTexts { sizes.append(Int32(size)) } else { texts.removeLast(size) }
                start = end
            }
        }
    }

    /// The texts of each shared passage, and the shared passages of each text.
    private struct Postings: Sendable {
        /// The texts of all shared passages, concatenated. `ends` delimits the passages.
        private let texts: [Int32]
        private let ends: [Int32]
        /// The shared passages of all sketches, concatenated. `starts` delimits the sketches.
        private var passagesOfSketch: [Int32]
        private var starts: [Int32]
        /// The number of distinct passages in each sketch, shared or not.
        private var passageCounts: [Int32]

        init(_ sketches: Sketches, members: [Int32], threads: Int) {
            let slices = parallelMap(1 << Slice.bits, threads: threads) {
                Slice(UInt32($0), of: sketches, members: members)
            }
            texts = slices.flatMap(\.texts)
            ends = slices.flatMap(\.sizes).reduce(into: []) { $0.append(($0.last ?? 0) + $1) }
            passageCounts = (0..<sketches.count).map { Int32(sketches.passageRange(of: $0).count) }
            for text in slices.flatMap(\.repeats) { passageCounts[Int(text)] -= 1 }
            // Invert the lists with a counting sort.
            var counts = [Int32](repeating: 0, count: sketches.count + 1)
            for text in texts { counts[Int(text) + 1] += 1 }
            for index in counts.indices.dropFirst() { counts[index] += counts[index - 1] }
            starts = counts
            passagesOfSketch = Array(repeating: 0, count: texts.count)
            var next = counts
            var passage: Int32 = 0
            for (index, text) in texts.enumerated() {
                if index == Int(ends[Int(passage)]) { passage += 1 }
                passagesOfSketch[Int(next[Int(text)])] = passage
                next[Int(text)] += 1
            }
        }

        /// Returns the pairs that share at least half the passages of the text that has fewer.
        func pairs(of members: ArraySlice<Int32>) -> [UInt64] {
            var pairs: [UInt64] = []
            var shared = [Int32](repeating: 0, count: passageCounts.count)
            var touched: [Int32] = []
            for member in members {
                let sharedPassages = passagesOfSketch[Int(starts[Int(member)])..<Int(starts[Int(member) + 1])]
                guard sharedPassages.count * 2 >= Int(passageCounts[Int(member)]), !sharedPassages.isEmpty else {
                    continue
                }
                for passage in sharedPassages {
                    let start = passage == 0 ? 0 : ends[Int(passage) - 1]
                    for text in texts[Int(start)..<Int(ends[Int(passage)])] where text != member {
                        if shared[Int(text)] == 0 { touched.append(text) }
                        shared[Int(text)] += 1
                    }
                }
                for text in touched {
                    if shared[Int(text)] * 2 >= passageCounts[Int(member)],
                        passageCounts[Int(text)] >= passageCounts[Int(member)]
                    {
                        pairs.append(UInt64(min(text, member)) << 32 | UInt64(max(text, member)))
                    }
                    shared[Int(text)] = 0
                }
                touched.removeAll(keepingCapacity: true)
            }
            return pairs
        }
    }
}
