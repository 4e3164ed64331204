internal import CoreAlgorithms

/// Tokenises text into 64-bit word hashes.
///
/// A word is a run of letters, marks, digits and underscores (`\w` in UTS #18), lowercased and in NFC. In scripts
/// without spaces (Han, kana, Thai, Lao, Khmer, Myanmar), each letter is a word. This takes one pass over the bytes.
/// UAX #29 segmentation is several times slower and makes little difference to similarity.
package struct WordHasher: Sendable {
    package static let definition =
        "runs of letters, marks, digits and _ in lower case and NFC; single letters in scripts without spaces"

    /// The words of the last text read.
    package private(set) var words: [UInt64] = []
    /// The number of letters in that text from scripts without spaces.
    private(set) var unspacedLetters = 0
    /// The number of `words` that are such a letter.
    package private(set) var letterWords = 0

    package init() {}

    /// A hash of the whole word sequence.
    package var contentHash: UInt64 { contentHash(seed: 0) }

    func contentHash(seed: UInt64) -> UInt64 {
        words.reduce(UInt64(words.count) ^ seed) { ByteHash.hash(word: $1, seed: $0) }
    }

    /// Replaces `words` with those of a UTF-8 text. It starts over on an NFC copy only if a scalar may need that.
    package mutating func read(_ text: UnsafeRawBufferPointer) {
        if scan(text, isComposed: false) { return }
        TextNormaliser.withComposed(text) { _ = scan($0, isComposed: true) }
    }

    /// Counts the words of a text up to a limit, without reading much further. This is faster than hashing them.
    package static func countWords(in text: UnsafeRawBufferPointer, upTo limit: Int = .max) -> Int {
        var count = 0
        var arePlain = true
        text.forEachWordBlock { block in
            let read = UnsafeRawBufferPointer(rebasing: text[..<block.range.upperBound])
            var position = read.endOfASCII(from: block.range.lowerBound)
            while arePlain, position < read.count {
                let traits = ScalarTraits(read.nextScalar(at: &position))
                arePlain = traits.kind == .word && !traits.isUnstable
                position = read.endOfASCII(from: position)
            }
            count += block.isLongRun ? 1 : block.count
            return arePlain && count < limit
        }
        if arePlain { return min(count, limit) }
        var hasher = WordHasher()
        var start = 0
        count = 0
        while count < limit, start < text.count {
            let enough = start + min(text.count - start, 8 * min(limit, text.count))
            let end = text[enough...].firstIndex(of: UInt8(ascii: " ")) ?? text.count
            hasher.read(.init(rebasing: text[start..<end]))
            count += hasher.words.count
            start = end
        }
        return min(count, limit)
    }

    /// Hashes a word incrementally, eight bytes at a time.
    private struct Word {
        var folded: UInt64 = 0
        var pending: UInt64 = 0
        var length: UInt64 = 0

        var isEmpty: Bool { length == 0 }

        @inline(__always)
        mutating func append(_ byte: UInt8) {
            if length & 7 == 0, length > 0 { folded = ByteHash.hash(word: pending, seed: folded) }
            pending = pending << 8 | UInt64(byte)
            length += 1
        }

        /// Appends the first one to eight bytes of a chunk. The length so far must be a multiple of eight.
        @inline(__always)
        mutating func append(_ chunk: ByteChunk, count: Int) {
            if length > 0 { folded = ByteHash.hash(word: pending, seed: folded) }
            let bits = UInt64(truncatingIfNeeded: 8 &* count)
            pending = (pending &<< 8) &<< (bits &- 8) | chunk.bits.byteSwapped &>> (64 &- bits)
            length &+= UInt64(truncatingIfNeeded: count)
        }

        /// Returns the hash and resets the state for the next word.
        @inline(__always)
        mutating func finish() -> UInt64 {
            let hash = ByteHash.hash(word: pending, seed: folded ^ length &* 0x9e37_79b9_7f4a_7c15)
            self = Word()
            return hash
        }
    }

    /// - Returns: false if the text must be converted to NFC first.
    private mutating func scan(_ text: UnsafeRawBufferPointer, isComposed: Bool) -> Bool {
        unspacedLetters = 0
        letterWords = 0
        var isStable = true
        var found = exchange(&words, with: [])
        // With what ends it, a word takes at least two bytes on average.
        found.refill(maxCount: text.count / 2 + 1) { hashes in
            var count = 0
            func add(_ run: Range<Int>) {
                if let hash = Self.hash(ofPlainWord: run, in: text) {
                    hashes[count] = hash
                    count += 1
                } else if let more = split(
                    .init(rebasing: text[run]), isComposed: isComposed, into: .init(rebasing: hashes[count...]))
                {
                    count += more
                } else {
                    isStable = false
                }
            }
            text.forEachWordBlock { block in
                if block.isLongRun { add(block.range) }
                var run = 0
                while run < block.count {
                    let other = Self.hashShortASCIIWords(of: block, from: run, into: hashes.baseAddress! + count)
                    count += other - run
                    if other < block.count { add(block.rangeInText(of: other)) }
                    run = other + 1
                }
                return isStable
            }
            return count
        }
        words = found
        return isStable
    }

    /// The loop in which most words are hashed, without a branch on their length. It returns the first run that it
    /// leaves, which has more than 16 bytes or some that are not ASCII.
    @inline(never)
    private static func hashShortASCIIWords(
        of block: WordBlock, from first: Int, into hashes: UnsafeMutablePointer<UInt64>
    )
        -> Int
    {
        func chunk(at offset: Int) -> UInt64 {
            UInt64(bigEndian: block.lowercase.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
        }
        return masks.withUnsafeBufferPointer { masks in
            var run = first
            while run < block.count {
                let length = block[run].upperBound &- block[run].lowerBound
                guard length <= 16 else { break }
                let head = chunk(at: block[run].lowerBound) & masks[length].head
                let tail = chunk(at: block[run].upperBound &- 8) & masks[length].tail
                guard ByteChunk(bits: head | tail).nonASCII == 0 else { break }
                var word = Word(
                    folded: ByteHash.hash(word: head, seed: 0) & masks[length].head, pending: tail,
                    length: UInt64(truncatingIfNeeded: length))
                hashes[run &- first] = word.finish()
                run &+= 1
            }
            return run
        }
    }

    /// For each length, the bits of a word's first and last eight bytes that `Word` would have taken.
    private static let masks: [(head: UInt64, tail: UInt64)] = (0...16).map { length in
        (length > 8 ? .max : 0, .max >> (64 - 8 * min(8, length)))
    }

    /// Returns nil unless the run is one word, and normalising would change only its ASCII.
    @inline(never)
    private static func hash(ofPlainWord range: Range<Int>, in text: UnsafeRawBufferPointer) -> UInt64? {
        var word = Word()
        var checked = range.lowerBound
        for start in stride(from: range.lowerBound, to: range.upperBound, by: 8) {
            let chunk = ByteChunk(text, in: Range(uncheckedBounds: (start, range.upperBound)))
            var others = chunk.nonASCII
            while others != 0 {
                if case let offset = start &+ ByteChunk.count(before: others), offset >= checked {
                    checked = offset
                    let traits = ScalarTraits(text.nextScalar(at: &checked))
                    guard traits.isNormalised, traits.kind == .word else { return nil }
                }
                others &= others &- 1
            }
            word.append(chunk.lowercased, count: min(8, range.upperBound &- start))
        }
        return word.finish()
    }

    /// Hashes the words in a run that has no ASCII separators.
    ///
    /// - Returns: Their number, or nil if the text must be converted to NFC first.
    @inline(never)
    private mutating func split(
        _ run: UnsafeRawBufferPointer, isComposed: Bool, into hashes: UnsafeMutableBufferPointer<UInt64>
    ) -> Int? {
        var word = Word()
        var position = 0
        var count = 0
        @inline(__always) func endWord() {
            guard !word.isEmpty else { return }
            hashes[count] = word.finish()
            count += 1
        }
        while position < run.count {
            guard run[position] >= 0x80 else {
                word.append(run[position] &- 0x41 < 26 ? run[position] | 0x20 : run[position])
                position += 1
                continue
            }
            let scalar = run.nextScalar(at: &position)
            let traits = ScalarTraits(scalar)
            guard isComposed || !traits.isUnstable else { return nil }
            let kind = traits.kind
            if kind != .word, kind != .syllabic { endWord() }
            guard kind != .separator, kind != .whitespace else { continue }
            traits.forEachLowercaseByte(of: scalar) { word.append($0) }
            if kind != .word { unspacedLetters += 1 }
            if kind == .unspaced {
                letterWords += 1
                endWord()
            }
        }
        endWord()
        return count
    }
}
