internal import CoreAlgorithms

/// The texts of some part of a corpus that contain an n-gram. Tallies of different texts add up.
package struct NGramTally: BitwiseCopyable, Sendable {
    package let hash: UInt64
    /// `first` in the upper 56 bits and `texts` in the lower 8, because there is a tally for nearly every word.
    private let packed: Int

    /// The first row that contains the n-gram.
    var first: Int { packed >> 8 }
    /// The number of distinct texts, capped just above the boilerplate threshold.
    var texts: Int32 { Int32(packed & 0xFF) }

    init(hash: UInt64, texts: Int, first: Int) {
        self.hash = hash
        packed = first << 8 | min(texts, Boilerplate.maxTexts + 1)
    }

    func adding(_ other: NGramTally) -> NGramTally {
        NGramTally(hash: hash, texts: Int(texts + other.texts), first: min(first, other.first))
    }
}

/// An n-gram that two corpora share, with its tally in each.
package struct SharedNGram: BitwiseCopyable, Sendable {
    let first: NGramTally
    let second: NGramTally

    /// Adds up the tallies of both corpora.
    ///
    /// - Returns: For each list of `first` and then of `second`, its n-grams that are shared.
    package static func join(_ first: [[NGramTally]], _ second: [[NGramTally]]) -> [[SharedNGram]] {
        let sides = [first, second]
        let smaller = sides[0].joined().count < sides[1].joined().count ? 0 : 1
        let inSmaller = KeyNumbers(sides[smaller].joined().map(\.hash))
        let hashes = sides[1 - smaller].joined().lazy.map(\.hash).filter { inSmaller[$0] != nil }
        let index = KeyNumbers(Array(hashes))
        let totals = sides.map { lists in
            var totals = [NGramTally?](repeating: nil, count: index.count)
            for tally in lists.joined() {
                if let slot = index[tally.hash] { totals[slot] = totals[slot]?.adding(tally) ?? tally }
            }
            return totals
        }
        return (first + second).map { tallies in
            tallies.compactMap { index[$0.hash].map { SharedNGram(first: totals[0][$0]!, second: totals[1][$0]!) } }
        }
    }
}

/// One occurrence of an n-gram.
struct NGramOccurrence: Sendable {
    let hash: UInt64
    let row: Int32
}

extension NGramCorpus {
    /// Tallies every n-gram of the rows.
    ///
    /// - Parameters:
    ///   - rows: The rows in ascending order, or nil for all.
    ///   - position: The number by which a tally refers to a row. It must grow with the row.
    package func tallies(_ rows: [Int32]?, length: Int, threads: Int, position: (Int) -> Int) -> [NGramTally] {
        var occurrences = reduceNGrams(rows, length: length, threads: threads, into: [NGramOccurrence]()) {
            occurrences, row, hashes in
            for hash in hashes { occurrences.append(NGramOccurrence(hash: hash, row: row)) }
        }.flatMap { $0 }
        RadixSort.sort(&occurrences) { $0.hash }
        let positions = wordCounts.indices.map(position)
        let contents = contentHashes(of: rows, threads: threads)
        var tallies: [NGramTally] = []
        tallies.reserveCapacity(occurrences.count)
        var start = 0
        while start < occurrences.count {
            let end = occurrences.endOfRun(from: start)
            let first = positions[Int(occurrences[start].row)]
            tallies.append(NGramTally(occurrences[start..<end], first: first, contentHashes: contents))
            start = end
        }
        return tallies
    }

    /// The rows that contain one of the n-grams, in ascending order.
    package func rows(containing nGrams: [SharedNGram], length: Int, threads: Int) -> [Int32] {
        guard !nGrams.isEmpty else { return [] }
        let index = KeyNumbers(nGrams.map(\.first.hash))
        return reduceNGrams(nil, length: length, threads: threads, into: [Int32]()) { rows, row, hashes in
            if hashes.contains(where: { index[$0] != nil }) { rows.append(row) }
        }.flatMap { $0 }
    }
}

extension NGramTally {
    /// - Parameters:
    ///   - occurrences: All occurrences of one n-gram.
    ///   - contentHashes: By row. They are not needed for an n-gram that occurs once.
    init(_ occurrences: ArraySlice<NGramOccurrence>, first: Int, contentHashes: [UInt64]) {
        let hash = occurrences[occurrences.startIndex].hash
        guard occurrences.count > 1 else {
            self.init(hash: hash, texts: 1, first: first)
            return
        }
        var contents: [UInt64] = []
        for occurrence in occurrences {
            let content = contentHashes[Int(occurrence.row)]
            if !contents.contains(content) { contents.append(content) }
            if contents.count > Boilerplate.maxTexts { break }
        }
        self.init(hash: hash, texts: contents.count, first: first)
    }
}

extension [NGramOccurrence] {
    /// The index after the last occurrence that has the same hash as the one at `start`.
    func endOfRun(from start: Int) -> Int {
        var end = start + 1
        while end < count, self[end].hash == self[start].hash { end += 1 }
        return end
    }
}
