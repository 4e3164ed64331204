import CoreAlgorithms
import Foundation
import QuorumCore
import TableIO
import Testing
import TextSimilarity

@testable import DataMeasures

@Suite struct WordTests {
    private func words(_ text: String, onlyICU: Bool = false) -> [Range<Int>] {
        var words: [Range<Int>] = []
        let breaker = WordBreaker()
        Array(text.utf8).withUnsafeBytes { bytes in
            if onlyICU {
                breaker.forEachUnicodeWord(in: bytes) { words.append($0) }
            } else {
                breaker.forEachWord(in: bytes) { words.append($0) }
            }
        }
        return words
    }

    @Test(arguments: [
        [], ["é", "’", "\u{301}", "\u{200D}", "日本語", "ภาษาไทย", "🇩🇪", "א", " a stretch of plain words between "],
    ])
    func asciiFastPathMatchesICU(others: [String]) {
        var generator = SplitMix64(seed: 11)
        let pieces = "abZ019__''..,,;;::--  \"!/@\n\t\r".map(String.init) + ["Lengthier"] + others
        for _ in 0..<10_000 {
            let length = Int.random(in: 0..<14, using: &generator)
            let text = (0..<length).map { _ in pieces.randomElement(using: &generator)! }.joined()
            #expect(words(text) == words(text, onlyICU: true), "\(text.debugDescription)")
        }
    }

    @Test func latinLettersJoinWordsAsInICU() {
        for letter in (0xA0..<0x300).compactMap(Unicode.Scalar.init) {
            let text = "? a?b ?'? 1?2 1.? ?,1 _? ?:?".replacing("?", with: String(letter))
            #expect(words(text) == words(text, onlyICU: true), "\(text)")
        }
    }

    /// Words are read eight bytes at a time, except near the end of a text and after other letters than ASCII.
    @Test(arguments: ["Inter_nationalisation2Days", "abcdéfghijklmnopqrStuv", "İstanbullularımızdan"])
    func aWordHasOneHashWhereverItStands(longest: String) {
        var hasher = WordHasher()
        var hashes = Set<[UInt64]>()
        for length in 1...longest.count {
            let word = String(longest.prefix(length))
            for text in [word, word + "         ", "—  " + word.lowercased() + "…"] {
                Array(text.utf8).withUnsafeBytes { hasher.read($0) }
                hashes.insert(hasher.words)
            }
            #expect(hashes.count == length, "\(word)")
        }
    }

    /// Texts are scanned in blocks of a few hundred bytes, and plain words take faster paths than others.
    @Test func theWordsOfATextAreThoseOfItsPieces() {
        var generator = SplitMix64(seed: 5)
        let plain = [
            "a", "Word", "x_1", "é", "жук", "नम", "sixteen_bytes_ab", ".", "-", String(repeating: "Long", count: 120),
        ]
        let others = ["É", "e\u{301}", "日本", "—", "\u{A0}", "🚢"]
        var hasher = WordHasher()
        func words(_ text: String) -> [UInt64] {
            Array(text.utf8).withUnsafeBytes { hasher.read($0) }
            return hasher.words
        }
        for round in 0..<300 {
            let alphabet = round.isMultiple(of: 2) ? plain : plain + others
            let pieces = (0..<Int.random(in: 0..<60, using: &generator)).map { _ in
                (0...Int.random(in: 0..<3, using: &generator)).map { _ in alphabet.randomElement(using: &generator)! }
                    .joined()
            }
            let text = pieces.joined(separator: " ")
            // A dash that is not ASCII sends a piece through the slowest path.
            let expected = pieces.flatMap { words("—" + $0.replacing(".", with: "—").replacing("-", with: "—")) }
            #expect(words(text) == expected, "\(text)")
            Array(text.utf8).withUnsafeBytes { bytes in
                #expect(WordHasher.countWords(in: bytes) == expected.count, "\(text)")
                #expect(WordHasher.countWords(in: bytes, upTo: 20) == min(20, expected.count), "\(text)")
            }
        }
    }

    @Test(arguments: [
        ("The quick (“brown”) fox can’t jump 32.3 feet, right?", 9), ("l'été à Saint-Étienne", 4), ("", 0),
        ("a_b c.d 1,000;5", 3), ("___ --- ...", 0),
    ])
    func countsWords(text: String, count: Int) {
        #expect(words(text).count == count)
    }

    /// Compares with a brute-force count, for skewed and for uniform word frequencies.
    @Test(arguments: [4.0, 1.0])
    func topNGramsAreExact(steepness: Double) {
        var generator = SplitMix64(seed: 13)
        let vocabulary = (0..<6000).map { $0 % 3 == 0 ? "ALongerWord\($0)" : $0 % 2 == 0 ? "w\($0)" : "é\($0)" }
        let texts = (0..<500).map { _ in
            (0..<60).map { _ in
                vocabulary[Int(pow(Double.random(in: 0..<1, using: &generator), steepness) * Double(vocabulary.count))]
            }
        }
        let breaker = WordBreaker()
        var parts = [WordCounts(), WordCounts()]
        for (index, text) in texts.enumerated() {
            var joined = text.joined(separator: ", ").lowercased()
            joined.withUTF8 {
                #expect(parts[index % 2].add(UnsafeRawBufferPointer($0), breaker: breaker) == 60)
            }
        }
        var counts = parts[0]
        counts.merge(parts[1])
        #expect(counts.total == 30_000 && counts.vocabulary == Set(texts.joined()).count)
        for length in 1...3 {
            var all: [String: Int] = [:]
            for text in texts {
                for start in 0...text.count - length {
                    all[text[start..<start + length].joined(separator: " ").lowercased(), default: 0] += 1
                }
            }
            let expected = all.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(20)
            let found = counts.top(length, limit: 20)
            #expect(found.map(\.text) == expected.map(\.key) && found.map(\.count) == expected.map(\.value))
        }
    }

    /// Covers both letter cases, many lengths, and words at the very end of the buffer.
    @Test func wordTableDistinguishesWordsOfAnyLength() {
        let words = (1...30).flatMap { length in
            ["a", "B", "é"].map { String(repeating: "x", count: length) + $0 } + [String(repeating: "Y", count: length)]
        }
        var table = WordTable()
        var codes: [Int32] = []
        for word in words + words {
            var text = "Z " + word
            codes.append(
                text.withUTF8 { table.add(2..<$0.count, of: UnsafeRawBufferPointer($0)) })
        }
        #expect(codes == (0..<Int32(words.count)).map { $0 } + (0..<Int32(words.count)).map { $0 })
        #expect(table.counts == words.map { _ in 2 })
        #expect((0..<Int32(words.count)).map(table.word) == words.map { $0.lowercased() })
    }

    /// The result matches Foundation and the standard library byte for byte.
    @Test func normaliserMatchesFoundation() {
        var generator = SplitMix64(seed: 12)
        let pieces = [
            "a", "B", " ", "\t", "\n", "\u{A0}", "\u{2003}", "é", "e\u{301}", "É", "E\u{301}", "\u{323}", "Ж", "й",
            "и\u{306}",
            "ß", "İ", "日", "が", "か\u{3099}", "한", "\u{1112}\u{1161}\u{11AB}", "Ⅷ", "\u{212B}", "🇩🇪", "\u{0344}", "ﬁ",
            "Some Longer words", "plain text", "  ", "Ⱥ", "\u{37E}", "❤\u{FE0F}", "ا\u{653}", "\u{958}",
        ]
        let texts = (0..<3000).map { _ in
            (0..<Int.random(in: 0..<8, using: &generator)).map { _ in pieces.randomElement(using: &generator)! }
                .joined()
        }
        for text in texts {
            let composed = text.precomposedStringWithCanonicalMapping.unicodeScalars
            let expected = composed.split { $0.properties.isWhitespace }.map { part in
                part.map(\.properties.lowercaseMapping).joined()
            }.joined(separator: " ")
            Array(text.utf8).withUnsafeBytes { bytes in
                let normalised = TextNormaliser.withNormalised(bytes) { Array($0) }
                #expect(normalised == Array(expected.utf8), "\(text.debugDescription)")
                let isPlain = text == expected && text.allSatisfy(\.isASCII)
                #expect(TextNormaliser.isNormalisedASCII(bytes) == isPlain, "\(text.debugDescription)")
            }
        }
    }

    @Test func similarInputsHaveDistinctHashes() {
        var hashes: Set<UInt64> = []
        var bytes = [UInt8](repeating: 0, count: 70)
        for length in 0...70 {
            for position in 0..<length {
                bytes[position] = 1
                bytes.withUnsafeBytes {
                    _ = hashes.insert(ByteHash.hash(UnsafeRawBufferPointer(rebasing: $0[..<length]), seed: 0))
                }
                bytes[position] = 0
            }
        }
        #expect(hashes.count == 70 * 71 / 2)
    }
}
