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
        words.removeAll(keepingCapacity: true)
        (unspacedLetters, letterWords) = (0, 0)
        if scan(text, isComposed: false) { return }
        words.removeAll(keepingCapacity: true)
        (unspacedLetters, letterWords) = (0, 0)
        TextNormaliser.withComposed(text) { _ = scan($0, isComposed: true) }
    }

    /// Counts the words of a text up to a limit, without reading much further.
    package static func countWords(in text: UnsafeRawBufferPointer, upTo limit: Int) -> Int {
        var (hasher, count, start) = (WordHasher(), 0, 0)
        hasher.words.reserveCapacity(2 * limit)
        while count < limit, start < text.count {
            let end = text[min(start + 8 * limit, text.count)...].firstIndex(of: UInt8(ascii: " ")) ?? text.count
            hasher.read(.init(rebasing: text[start..<end]))
            (count, start) = (count + hasher.words.count, end)
        }
        return min(count, limit)
    }

    /// Hashes a word incrementally, eight bytes at a time.
    private struct Word {
        private var folded: UInt64 = 0
        private var pending: UInt64 = 0
        private var length: UInt64 = 0

        var isEmpty: Bool { length == 0 }

        @inline(__always)
        mutating func append(_ byte: UInt8) {
            if length & 7 == 0, length > 0 { folded = ByteHash.hash(word: pending, seed: folded) }
            pending = pending << 8 | UInt64(byte)
            length += 1
        }

        var takesChunk: Bool { length & 7 == 0 }

        /// Appends the first one to eight bytes of a chunk. Requires `takesChunk`.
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
        var (word, position) = (Word(), 0)
        while position < text.count {
            if word.takesChunk, position + 8 <= text.count {
                let chunk = ByteChunk(text, at: position).lowercased
                let count = ByteChunk.count(before: ~Self.wordBytes(chunk))
                if count > 0 { word.append(chunk, count: count) }
                position += count
                if count == 8 { continue }
            } else if case let byte = ByteChunk(bits: UInt64(text[position])).lowercased, Self.wordBytes(byte) != 0 {
                word.append(UInt8(truncatingIfNeeded: byte.bits))
                position += 1
                continue
            }
            if text[position] < 0x80 {
                if !word.isEmpty { words.append(word.finish()) }
                position += 1
            } else {
                // A copy lets `position` stay in a register.
                var next = position
                guard append(text.nextScalar(at: &next), to: &word, isComposed: isComposed) else { return false }
                position = next
            }
        }
        if !word.isEmpty { words.append(word.finish()) }
        return true
    }

    @inline(__always)
    private static func wordBytes(_ lowercased: ByteChunk) -> UInt64 {
        lowercased.matches("a", "z") | lowercased.matches("0", "9") | lowercased.matches("_")
    }

    @inline(__always)
    private mutating func append(_ scalar: Unicode.Scalar, to word: inout Word, isComposed: Bool) -> Bool {
        let traits = ScalarTraits(scalar)
        guard isComposed || !traits.isUnstable else { return false }
        let kind = traits.kind
        if kind != .word, kind != .syllabic, !word.isEmpty { words.append(word.finish()) }
        guard kind != .separator, kind != .whitespace else { return true }
        traits.forEachLowercaseByte(of: scalar) { word.append($0) }
        if kind != .word { unspacedLetters += 1 }
        if kind == .unspaced {
            letterWords += 1
            words.append(word.finish())
        }
        return true
    }
}
