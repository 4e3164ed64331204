internal import CoreAlgorithms
internal import DatasetReader

/// An open-addressing hash table that assigns codes to words and counts them, ignoring ASCII case.
///
/// Words are stored in 8-byte chunks, padded with zero bytes, which never occur in a word. A word that fits in one
/// chunk is its own key. Longer words are keyed by a hash.
struct WordTable: Sendable {
    /// Stores the key, code and count together to avoid extra cache misses. The table is usually larger than the CPU
    /// cache.
    private struct Slot {
        var key: UInt64 = 0
        var code: Int32 = -1
        var count: Int32 = 0
    }

    /// Marks the keys of long words. The byte 0xFF never occurs in UTF-8.
    private static let longMark: UInt64 = 0xFF << 56

    private var slots = [Slot](repeating: Slot(), count: 1024)
    /// The chunks of all words, in code order.
    private var chunks: [UInt64] = []
    /// The `count + 1` offsets that delimit the words in `chunks`.
    private var starts = [0]

    var count: Int { starts.count - 1 }

    /// The frequency of each word, by code.
    var counts: [Int32] {
        var counts = [Int32](repeating: 0, count: count)
        for slot in slots where slot.code >= 0 { counts[Int(slot.code)] = slot.count }
        return counts
    }

    func word(_ code: Int32) -> String {
        var bytes: [UInt8] = []
        appendWord(code, to: &bytes)
        return String(decoding: bytes, as: UTF8.self)
    }

    func appendWord(_ code: Int32, to bytes: inout [UInt8]) {
        for chunk in chunks[starts[Int(code)]..<starts[Int(code) + 1]] {
            withUnsafeBytes(of: chunk.littleEndian) { bytes += $0.prefix { $0 != 0 } }
        }
    }

    /// Compares two words in Unicode scalar order.
    func precedes(_ a: Int32, _ b: Int32) -> Bool {
        // Chunks are little-endian.
        chunks[starts[Int(a)]..<starts[Int(a) + 1]].lazy.map(\.byteSwapped)
            .lexicographicallyPrecedes(chunks[starts[Int(b)]..<starts[Int(b) + 1]].lazy.map(\.byteSwapped))
    }

    /// Counts the word in a non-empty range of `text` and returns its code.
    @inline(__always)
    mutating func add(_ range: Range<Int>, of text: UnsafeRawBufferPointer) -> Int32 {
        let first = Self.chunk(range.lowerBound, range.upperBound, text)
        guard range.count > 8 else { return add(key: first, times: 1, append: { $0.append(first) }) }
        return addLong(range, of: text)
    }

    private mutating func addLong(_ range: Range<Int>, of text: UnsafeRawBufferPointer) -> Int32 {
        let start = range.lowerBound
        let end = range.upperBound
        let count = (range.count + 7) / 8
        // A fast path for words of 9 to 16 bytes, with the same key as the loop below.
        if count == 2 {
            let first = Self.chunk(start, end, text)
            let second = Self.chunk(start + 8, end, text)
            return add(
                key: ByteHash.hash(word: second, seed: ByteHash.hash(word: first, seed: 0)) | Self.longMark, times: 1,
                append: {
                    $0.append(first)
                    $0.append(second)
                },
                isWord: { stored, span in
                    span.count == 2 && stored[span.lowerBound] == first && stored[span.lowerBound + 1] == second
                })
        }
        var key: UInt64 = 0
        for index in 0..<count { key = ByteHash.hash(word: Self.chunk(start + 8 * index, end, text), seed: key) }
        return add(
            key: key | Self.longMark, times: 1,
            append: { for index in 0..<count { $0.append(Self.chunk(start + 8 * index, end, text)) } },
            isWord: { stored, span in
                span.count == count
                    && (0..<count).allSatisfy {
                        stored[span.lowerBound + $0] == Self.chunk(start + 8 * $0, end, text)
                    }
            })
    }

    /// Adds the counts of another table and returns a map from its codes to this table's.
    mutating func merge(_ other: WordTable) -> [Int32] {
        var codes = [Int32](repeating: -1, count: other.count)
        for slot in other.slots where slot.code >= 0 {
            let wordChunks = other.chunks[other.starts[Int(slot.code)]..<other.starts[Int(slot.code) + 1]]
            codes[Int(slot.code)] = add(
                key: slot.key, times: slot.count, append: { $0 += wordChunks }, isWord: { $0[$1] == wordChunks })
        }
        return codes
    }

    /// Adds `times` to a word's count, inserting the word if it is new, and returns its code.
    ///
    /// - Parameters:
    ///   - append: Appends the word's chunks to the storage. Called only for a new word.
    ///   - isWord: Whether a range of the storage equals the word. Resolves hash collisions between long words.
    @inline(__always)
    private mutating func add(
        key: UInt64, times: Int32, append: (inout [UInt64]) -> Void,
        isWord: ([UInt64], Range<Int>) -> Bool = { _, _ in true }
    ) -> Int32 {
        let mask = slots.count - 1
        var index = Self.slotHash(key) & mask
        while true {
            let slot = slots[index]
            if slot.code < 0 { break }
            if slot.key == key,
                key < Self.longMark || isWord(chunks, starts[Int(slot.code)]..<starts[Int(slot.code) + 1])
            {
                slots[index].count = slot.count &+ times
                return slot.code
            }
            index = (index + 1) & mask
        }
        let code = Int32(count)
        slots[index] = Slot(key: key, code: code, count: times)
        append(&chunks)
        starts.append(chunks.count)
        if count * 2 > slots.count { grow() }
        return code
    }

    private mutating func grow() {
        let mask = slots.count * 2 - 1
        var larger = [Slot](repeating: Slot(), count: mask + 1)
        for slot in slots where slot.code >= 0 {
            var index = Self.slotHash(slot.key) & mask
            while larger[index].code >= 0 { index = (index + 1) & mask }
            larger[index] = slot
        }
        slots = larger
    }

    @inline(__always)
    private static func slotHash(_ key: UInt64) -> Int {
        Int(truncatingIfNeeded: ByteHash.hash(word: key, seed: 0))
    }

    /// Loads and lowercases up to eight bytes from `start`.
    @inline(__always)
    private static func chunk(_ start: Int, _ end: Int, _ text: UnsafeRawBufferPointer) -> UInt64 {
        ByteChunk(text, in: Range(uncheckedBounds: (start, end))).lowercased.bits
    }
}
