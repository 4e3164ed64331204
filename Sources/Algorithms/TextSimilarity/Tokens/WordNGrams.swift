internal import CoreAlgorithms

/// Computes a rolling hash of every word n-gram in a text.
struct WordNGrams {
    private(set) var hashes: [UInt64] = []
    private var hasher = WordHasher()
    private let length: Int
    private static let base: UInt64 = 0x9e37_79b9_7f4a_7c15

    init(length: Int) {
        self.length = length
    }

    /// Returns the n-gram hashes of a tokenised text.
    static func hashes(_ words: [UInt64], length: Int) -> [UInt64] {
        var nGrams = WordNGrams(length: length)
        nGrams.read(words)
        return nGrams.hashes
    }

    mutating func read(_ text: UnsafeRawBufferPointer) {
        hasher.read(text)
        read(hasher.words)
    }

    private mutating func read(_ words: [UInt64]) {
        Self.hashWindows(of: words, length: length, into: &hashes) { ByteHash.hash(word: $0, seed: 0) }
    }

    /// Computes the polynomial (Rabin-Karp) hash of each window of words, passed through `finish`.
    @inline(__always)
    static func hashWindows(of words: [UInt64], length: Int, into hashes: inout [UInt64], finish: (UInt64) -> UInt64) {
        guard words.count >= length else { return hashes.removeAll(keepingCapacity: true) }
        let outgoingFactor: UInt64 = (1..<length).reduce(1) { power, _ in power &* base }
        var sum: UInt64 = (0..<length - 1).reduce(0) { $0 &* base &+ words[$1] }
        hashes.refill(count: words.count - length + 1) { first in
            let window = sum &* base &+ words[first &+ length &- 1]
            sum = window &- words[first] &* outgoingFactor
            return finish(window)
        }
    }

    /// Whether two texts share an n-gram, compared word by word.
    ///
    /// - Complexity: O(*n*) in the number of words, unless words of one text recur often in the other.
    static func areShared(_ a: [UInt64], _ b: [UInt64], length: Int) -> Bool {
        guard a.count >= length, b.count >= length else { return false }
        var positions: [UInt64: [Int]] = [:]
        for start in 0...b.count - length { positions[b[start], default: []].append(start) }
        return (0...a.count - length).contains { start in
            positions[a[start]]?.contains { a[start..<start + length] == b[$0..<$0 + length] } ?? false
        }
    }
}
