internal import CoreAlgorithms

/// Splits texts into hashed shingles: word 5-grams, or character 9-grams for short texts.
///
/// Texts with fewer than `characterShingleLimit` words get character shingles, and texts with at least
/// `minWordsForWordShingles` get word shingles. The ranges overlap, so any two texts whose lengths allow a similarity
/// of 0.8 have a kind in common.
///
/// In scripts without spaces, each letter counts as a word. There both limits are four times as high and character
/// shingles are bigrams, which carry about as much information as nine characters elsewhere.
package struct Shingles: Sendable {
    package enum Kind: UInt8, Sendable { case words, characters }

    package static let wordsPerShingle = 5
    package static let charactersPerShingle = 9
    package static let characterShingleLimit = 25
    package static let minWordsForWordShingles = 20
    package static let unspacedCharactersPerShingle = 2
    private static let unspacedFactor = 4

    private let boilerplate: BoilerplateShingles?

    package init() { boilerplate = nil }

    init(excluding boilerplate: BoilerplateShingles?) { self.boilerplate = boilerplate }

    /// The most recently made shingles, in text order and including repeats.
    private(set) var hashes: [UInt64] = []
    private var hasher = WordHasher()
    private var normalised: [UInt8] = []

    /// Tokenises a text. Call this first: the other members describe the last text read.
    package mutating func readWords(_ text: UnsafeRawBufferPointer) { hasher.read(text) }

    package var wordCount: Int { hasher.words.count }
    package var usesWordShingles: Bool {
        wordCount >= Self.minWordsForWordShingles * (isUnspaced ? Self.unspacedFactor : 1)
    }
    package var usesCharacterShingles: Bool {
        wordCount < Self.characterShingleLimit * (isUnspaced ? Self.unspacedFactor : 1)
    }
    /// Whether the text is mostly in a script without spaces between words.
    private var isUnspaced: Bool { hasher.unspacedLetters * 2 > wordCount }
    /// The length of the text's character shingles.
    package var characterShingleLength: Int {
        isUnspaced ? Self.unspacedCharactersPerShingle : Self.charactersPerShingle
    }

    /// A hash that is equal for texts with the same sequence of shingles, or nil for a blank text.
    ///
    /// Texts that have only word shingles are hashed by their words, and all others by their normalised characters.
    /// The lowest bit keeps the two kinds of hash apart.
    package mutating func contentHash(_ text: UnsafeRawBufferPointer) -> UInt64? {
        if !usesCharacterShingles { return hasher.contentHash | 1 }
        normalise(text)
        guard !normalised.isEmpty else { return nil }
        return normalised.withUnsafeBytes { ByteHash.hash($0, seed: 0x5348_4f52_54) } & ~1
    }

    /// A second hash of the last text passed to `contentHash`, which extends that to 128 bits.
    var secondContentHash: UInt64 {
        let seed: UInt64 = 0x1319_8a2e_0370_7344
        return usesCharacterShingles
            ? normalised.withUnsafeBytes { ByteHash.hash($0, seed: seed) } : hasher.contentHash(seed: seed)
    }

    private mutating func normalise(_ text: UnsafeRawBufferPointer) {
        normalised.removeAll(keepingCapacity: true)
        TextNormaliser.append(text, to: &normalised)
    }

    /// Fills `hashes` with the word shingles of the last text read.
    mutating func makeWordShingles() {
        WordNGrams.hashWindows(of: hasher.words, length: Self.wordsPerShingle, into: &hashes, finish: Self.mixed)
        if !hashes.isEmpty { boilerplate?.remove(from: &hashes, width: Self.wordsPerShingle) }
    }

    /// Fills `hashes` with the character shingles of the last text passed to `contentHash`.
    mutating func makeCharacterShingles() {
        var width = 0
        let shingleLength = characterShingleLength
        normalised.withUnsafeBytes { bytes in
            @inline(__always) func hash(_ start: Int, count: Int) -> UInt64 {
                Self.mixed(
                    ByteHash.hash(.init(start: bytes.baseAddress?.advanced(by: start), count: count), seed: 0x4348_4152)
                )
            }
            if bytes.count >= Self.charactersPerShingle, bytes.endOfASCII(from: 0) == bytes.count {
                width = Self.charactersPerShingle
                return hashes.refill(count: bytes.count - width + 1) { hash($0, count: Self.charactersPerShingle) }
            }
            hashes.refill(maxCount: bytes.count + 1) { hashes in
                // Each hash replaces the offset of its first scalar.
                var scalars = 0
                for offset in bytes.indices {
                    hashes[scalars] = UInt64(truncatingIfNeeded: offset)
                    scalars &+= bytes[offset] & 0xC0 == 0x80 ? 0 : 1
                }
                hashes[scalars] = UInt64(bytes.count)
                let length = min(shingleLength, scalars)
                for first in 0...scalars - length {
                    let start = Int(truncatingIfNeeded: hashes[first])
                    let count = Int(truncatingIfNeeded: hashes[first &+ length]) &- start
                    // Hashing a constant number of bytes is several times faster.
                    hashes[first] =
                        count == Self.charactersPerShingle
                        ? hash(start, count: Self.charactersPerShingle) : hash(start, count: count)
                }
                width = length
                return scalars - length + 1
            }
        }
        boilerplate?.remove(from: &hashes, width: width)
    }

    /// Returns a text's distinct shingles of one kind, sorted.
    package mutating func sortedSet(_ text: UnsafeRawBufferPointer, _ kind: Kind) -> [UInt64] {
        readWords(text)
        switch kind {
        case .words: makeWordShingles()
        case .characters:
            normalise(text)
            makeCharacterShingles()
        }
        var sorted = hashes
        sorted.sortUnique()
        return sorted
    }

    @inline(__always)
    private static func mixed(_ value: UInt64) -> UInt64 {
        var mixed = value
        mixed ^= mixed >> 29
        mixed &*= 0xbf58_476d_1ce4_e5b9
        mixed ^= mixed >> 32
        return mixed
    }
}
