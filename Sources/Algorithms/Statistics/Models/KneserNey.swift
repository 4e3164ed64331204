internal import CoreAlgorithms
internal import Glibc

/// A trigram language model with interpolated Kneser–Ney smoothing (Kneser and Ney 1995; Chen and Goodman 1999).
///
/// Each order has one discount, n1 / (n1 + 2 n2), where n1 and n2 count the n-grams seen once and twice.
package struct KneserNey: Sendable {
    /// The maximum vocabulary size. Word codes have 21 bits, and two values are reserved.
    package static let maxVocabulary = (1 << 21) - 2
    /// The sentinels around a text. Word codes are non-negative.
    private static let start: Int32 = -1
    private static let end: Int32 = -2
    private static let wordBits: UInt64 = 21

    /// The n-grams of one length, each packed into an integer.
    ///
    /// They are sorted, which puts those with one context together. Hash tables would take four times the memory.
    private struct Order {
        private static let few = 7

        let nGrams: [UInt64]
        /// The occurrences of all n-grams before each index.
        private var totals: [Int32] = []
        /// The first index for each first word.
        private var starts: [Int32] = []
        private let firstWordShift: UInt64
        private var discount = 0.5

        init(_ occurrences: consuming [UInt64], length: UInt64) {
            var all = consume occurrences
            RadixSort.sort(&all)
            firstWordShift = (length - 1) * wordBits
            totals.reserveCapacity(all.count + 1)
            for index in all.indices where totals.isEmpty || all[index] != all[totals.count - 1] {
                while starts.count <= all[index] >> firstWordShift { starts.append(Int32(totals.count)) }
                all[totals.count] = all[index]
                totals.append(Int32(index))
            }
            let distinct = totals.count
            starts.append(Int32(distinct))
            totals.append(Int32(all.count))
            all.removeLast(all.count - distinct)
            nGrams = all
            let counts = zip(totals.dropFirst(), totals).lazy.map { $0 - $1 }
            let once = Double(counts.count { $0 == 1 })
            let twice = Double(counts.count { $0 == 2 })
            if once > 0 { discount = once / (once + 2 * twice) }
        }

        /// The probability of an n-gram's last word, interpolated with the estimate of the order below.
        func probability(_ nGram: UInt64, lower: Double) -> Double {
            let context = nGram >> wordBits
            let first = index(of: context << wordBits)
            guard first < nGrams.count, nGrams[first] >> wordBits == context else { return lower }
            // Most contexts have few continuations, which saves two more searches.
            let isRare = first + Self.few >= nGrams.count || nGrams[first + Self.few] >> wordBits != context
            let next = (context + 1) << wordBits
            let end = isRare ? index(of: next, in: first..<min(first + Self.few, nGrams.count)) : index(of: next)
            let own = firstWordShift == 0 ? index(of: nGram) : index(of: nGram, in: first..<end)
            let count = own < end && nGrams[own] == nGram ? Double(totals[own + 1] - totals[own]) : 0
            let total = Double(totals[end] - totals[first])
            return (max(0, count - discount) + discount * Double(end - first) * lower) / total
        }

        /// The index of the first n-gram that is not smaller.
        private func index(of nGram: UInt64) -> Int {
            let word = Int(nGram >> firstWordShift)
            guard word + 1 < starts.count else { return nGrams.count }
            let start = Int(starts[word])
            return nGram == UInt64(word) << firstWordShift ? start : index(of: nGram, in: start..<Int(starts[word + 1]))
        }

        /// A bisection without a branch on the comparison, which could not be predicted.
        private func index(of nGram: UInt64, in range: Range<Int>) -> Int {
            var low = range.lowerBound
            var length = range.count + 1
            while length > 1 {
                let half = length &>> 1
                low &+= half & (Int(truncatingIfNeeded: nGrams[low &+ half &- 1] &- nGram) &>> 63)
                length &-= half
            }
            return low
        }
    }

    private let trigrams: Order
    /// These two count continuations: the number of distinct words that precede each n-gram.
    private let bigrams: Order
    private let unigrams: Order

    /// Trains a model on texts of word codes.
    package init(_ texts: some Sequence<ArraySlice<Int32>>) {
        var all: [UInt64] = []
        for text in texts { Self.forEachTrigram(of: text) { all.append($0) } }
        trigrams = Order(consume all, length: 3)
        bigrams = Order(trigrams.nGrams.map { Self.last(2, of: $0) }, length: 2)
        unigrams = Order(bigrams.nGrams.map { Self.last(1, of: $0) }, length: 1)
    }

    /// The exponential of the mean negative log probability of a text's words and its end sentinel.
    package func perplexity(_ text: ArraySlice<Int32>) -> Double {
        // The known words include the end sentinel, and one more stands for all unknown words.
        let uniform = 1 / Double(unigrams.nGrams.count + 1)
        var surprisal = 0.0
        Self.forEachTrigram(of: text) { trigram in
            let byWord = unigrams.probability(Self.last(1, of: trigram), lower: uniform)
            let byPair = bigrams.probability(Self.last(2, of: trigram), lower: byWord)
            surprisal -= log(trigrams.probability(trigram, lower: byPair))
        }
        return exp(surprisal / Double(text.count + 1))
    }

    private static func last(_ words: UInt64, of nGram: UInt64) -> UInt64 { nGram & (1 << (words * wordBits) - 1) }

    private static func forEachTrigram(of text: ArraySlice<Int32>, _ body: (UInt64) -> Void) {
        var trigram: UInt64 = 0
        func shift(in word: Int32) {
            trigram = last(2, of: trigram) << wordBits | UInt64(word - end)
        }
        shift(in: start)
        shift(in: start)
        for word in text + CollectionOfOne(end) {
            shift(in: word)
            body(trigram)
        }
    }
}
