internal import CByteScans
internal import CoreAlgorithms
internal import Glibc

extension SparseVectors {
    /// TF-IDF with logarithmic counts and smoothed frequencies, as in scikit-learn.
    ///
    /// - Parameter rows: The texts to weigh. The others get empty vectors.
    init(weighing texts: [TextTerms], at rows: [Int32], threads: Int) {
        let terms = NumberedTerms(of: texts, at: rows)
        // The rarest term gets the first dimension.
        let order = RadixSort.sortedIndices(terms.frequencies.map { UInt64($0) })
        let rarities = order.map { Self.rarity(ofTermIn: Int(terms.frequencies[Int($0)]), of: rows.count) }
        let dimensions = [Int32](count: order.count) { dimensions in
            for (dimension, term) in order.enumerated() { dimensions[Int(term)] = Int32(dimension) }
        }
        var offsets = [0]
        offsets.reserveCapacity(texts.count + 1)
        for span in terms.spans { offsets.append(offsets[offsets.count - 1] + Int(span.distinct)) }
        let blocks = texts.indices.blocks(threads: threads, maxSize: 1024)
        let entries = [Entry](count: offsets[texts.count]) { [offsets] buffer in
            // Each block writes its own part.
            nonisolated(unsafe) let entries = buffer
            _ = parallelMap(blocks.count, threads: threads) { index in
                var own: [Int32] = []
                for text in blocks[index] {
                    terms.prefetch(min(text + 4, texts.count - 1))
                    own.removeAll(keepingCapacity: true)
                    for place in terms.spans[text].range { own.append(dimensions[Int(terms.sequence[place])]) }
                    Self.weigh(
                        &own, rarities: rarities, into: .init(rebasing: entries[offsets[text]..<offsets[text + 1]]))
                }
            }
        }
        self.init(dimension: order.count, entries: entries, offsets: offsets)
    }

    static func rarity(ofTermIn count: Int, of texts: Int) -> Float { 1 + logf(Float(1 + texts) / Float(1 + count)) }

    /// Writes the vector of a text's terms, in ascending order, and returns its number of entries.
    ///
    /// - Parameter terms: The dimension of each occurrence. The array is used up.
    @discardableResult
    static func weigh(_ terms: inout [Int32], rarities: [Float], into entries: UnsafeMutableBufferPointer<Entry>) -> Int
    {
        let count = tally(&terms, into: entries)
        var squares: Float = 0
        for index in 0..<count {
            let occurrences = entries[index].weight
            entries[index].weight = (occurrences == 1 ? 1 : 1 + logf(occurrences)) * rarities[Int(entries[index].index)]
            squares += entries[index].weight * entries[index].weight
        }
        let length = squares.squareRoot()
        for index in 0..<count { entries[index].weight /= length }
        return count
    }

    /// Writes the distinct terms in ascending order, each with its number of occurrences, and returns their number.
    ///
    /// A term's place is the number of smaller ones. Counting those takes no branch, so for a short text it is faster
    /// than sorting.
    static func tally(_ terms: inout [Int32], into entries: UnsafeMutableBufferPointer<Entry>) -> Int {
        typealias Lanes = SIMD8<Int32>
        let count = terms.count
        guard count <= maxCountedTerms else { return tallyBySorting(terms, into: entries) }
        // Room for the last lanes, and then for the term and the number of occurrences at each place.
        terms += repeatElement(0, count: Lanes.scalarCount + 2 * count)
        return terms.withUnsafeMutableBufferPointer { buffer in
            guard let terms = buffer.baseAddress else { return 0 }
            let places = terms + count + Lanes.scalarCount
            for start in stride(from: 0, to: count, by: Lanes.scalarCount) {
                let own = UnsafeRawPointer(terms + start).loadUnaligned(as: Lanes.self)
                var smaller = Lanes.zero
                for other in 0..<count { smaller &-= (terms[other] &- own) &>> 31 }
                for lane in 0..<min(Lanes.scalarCount, count - start) {
                    places[2 &* Int(smaller[lane])] = terms[start &+ lane]
                    places[2 &* Int(smaller[lane]) &+ 1] &+= 1
                }
            }
            var (place, length) = (0, 0)
            while place < count {
                entries[length] = Entry(index: places[2 &* place], weight: Float(places[2 &* place &+ 1]))
                place &+= Int(places[2 &* place &+ 1])
                length &+= 1
            }
            return length
        }
    }

    private static let maxCountedTerms = 256

    private static func tallyBySorting(_ terms: [Int32], into entries: UnsafeMutableBufferPointer<Entry>) -> Int {
        var length = 0
        for term in terms.sorted() {
            if length == 0 || entries[length - 1].index != term {
                entries[length] = Entry(index: term, weight: 0)
                length += 1
            }
            entries[length - 1].weight += 1
        }
        return length
    }
}

/// The terms of some texts, numbered in the order in which they first occur.
struct NumberedTerms: Sendable {
    /// A text's part of `sequence`.
    struct Span {
        var start = 0
        var count: Int32 = 0
        var distinct: Int32 = 0

        var range: Range<Int> { start..<start + Int(count) }
    }

    let hashes: [UInt64]
    /// The number of texts that have each term.
    let frequencies: [Int32]
    let sequence: [Int32]
    let spans: [Span]

    /// - Parameter rows: The texts to read, in the order in which to read them.
    init(of texts: [TextTerms], at rows: [Int32]) {
        var numbers = KeyNumbers()
        var tallies: [(texts: Int32, lastRow: Int32)] = []
        var spans = [Span](repeating: Span(), count: texts.count)
        sequence = Array(count: rows.reduce(0) { $0 + texts[Int($1)].hashes.count }) { sequence in
            var length = 0
            for (position, row) in rows.enumerated() {
                texts[Int(rows[min(position + 4, rows.count - 1)])].prefetch()
                var span = Span(start: length, count: Int32(texts[Int(row)].hashes.count))
                numbers.prefetch(texts[Int(row)].hashes)
                for hash in texts[Int(row)].hashes {
                    let term = numbers.insert(hash)
                    if term == tallies.count { tallies.append((0, -1)) }
                    let isFirst: Int32 = tallies[term].lastRow == row ? 0 : 1
                    tallies[term] = (tallies[term].texts &+ isFirst, row)
                    span.distinct &+= isFirst
                    sequence[length] = Int32(truncatingIfNeeded: term)
                    length &+= 1
                }
                spans[Int(row)] = span
            }
        }
        (hashes, frequencies, self.spans) = (numbers.keys, tallies.map(\.texts), spans)
    }

    func prefetch(_ text: Int) {
        sequence.withUnsafeBufferPointer { sequence in
            for place in stride(from: 0, to: min(48, Int(spans[text].count)), by: 16) {
                prefetch_cache_line(sequence.baseAddress! + spans[text].start + place)
            }
        }
    }
}

extension TextTerms {
    fileprivate func prefetch() {
        hashes.withUnsafeBufferPointer { hashes in
            for index in stride(from: 0, to: min(32, hashes.count), by: 8) {
                prefetch_cache_line(hashes.baseAddress! + index)
            }
        }
    }
}
