internal import CoreAlgorithms
internal import TextSimilarity

/// Encodes a text as the set of its word pairs. The start and the end of the text count as words.
///
/// Pairs that very many texts have, such as those of a system prompt, are left out.
struct WordPairEncoder: Codable, Sendable {
    /// A pair is part of a template if more than this share of the distinct texts have it, and more than the minimum.
    private static let templateShare = 0.01
    private static let minTemplateTexts = 32
    /// A pair is also part of a template if most texts of one split have it, and at least this many.
    private static let minTextsInSplit = 10
    /// Thai, Lao, Khmer and Burmese have few letters and no spaces, so each run of this many letters counts as a word.
    private static let lettersPerWord = 3

    private var templatePairs: [UInt32] = []
    private(set) var meanPairCount = 0

    init(learningFrom sample: [(texts: PackedTexts, rows: [Int])]) {
        // An entry is a pair's code, followed by the number of its split.
        var entries: [UInt64] = []
        var textCounts: [Int] = []
        for (split, (texts, rows)) in sample.enumerated() {
            let encoded = encode(rows, of: texts)
            var seen = KeyNumbers(capacity: rows.count)
            for row in rows.indices where seen[encoded.contents[row]] == nil {
                seen.insert(encoded.contents[row])
                entries += encoded.codes[encoded.range(of: row)].lazy.map { UInt64($0) << 32 | UInt64(split) }
            }
            textCounts.append(seen.count)
        }
        RadixSort.sort(&entries)
        let textCount = textCounts.reduce(0, +)
        let limit = max(Self.minTemplateTexts, Int(Self.templateShare * Double(textCount)))
        var pairCount = entries.count
        for run in PostingIndex.runs(in: entries, longerThan: Self.minTextsInSplit - 1) {
            var counts = [Int](repeating: 0, count: sample.count)
            for entry in entries[run] { counts[entry.row] += 1 }
            let fillsSplit = zip(counts, textCounts).contains { $0 >= Self.minTextsInSplit && 2 * $0 > $1 }
            guard run.count > limit || fillsSplit else { continue }
            templatePairs.append(entries[run.lowerBound].key)
            pairCount -= run.count
        }
        meanPairCount = pairCount / max(1, textCount)
    }

    func encode(_ rows: [Int], of texts: PackedTexts) -> EncodedRows {
        texts.withCells { cells in
            var templates = CodeSet()
            templates.reset(capacity: 4 * templatePairs.count)
            for code in templatePairs { templates.insert(code) }
            var seen = CodeSet()
            var hasher = WordHasher()
            var codes = [UInt32](repeating: 0, count: rows.count * (meanPairCount + meanPairCount / 4 + 1))
            var (starts, contents) = ([0], [UInt64]())
            starts.reserveCapacity(rows.count + 1)
            contents.reserveCapacity(rows.count)
            var count = 0
            for row in rows {
                let text = cells[row]
                hasher.read(text)
                var words = hasher.words
                if 2 * hasher.letterWords > words.count, Self.hasUnspacedAlphabet(text) { words = Self.runs(of: words) }
                if count + words.count >= codes.count {
                    codes += repeatElement(0, count: codes.count + words.count + 1)
                }
                seen.reset(capacity: words.count + 1)
                let added = codes.withUnsafeMutableBufferPointer {
                    Self.writePairs(of: words, to: $0.baseAddress! + count, except: templates, seen: seen)
                }
                count += added.count
                starts.append(count)
                contents.append(added.content)
            }
            codes.removeLast(codes.count - count)
            return EncodedRows(codes: codes, starts: starts, contents: contents)
        }
    }

    /// Writes the codes of the distinct pairs. Returns their number, and a hash of all pairs.
    @inline(__always)
    private static func writePairs(
        of words: [UInt64], to codes: UnsafeMutablePointer<UInt32>, except templates: borrowing CodeSet,
        seen: borrowing CodeSet
    ) -> (count: Int, content: UInt64) {
        var (count, content, previous) = (0, UInt64(0), UInt64(0))
        for index in 0..<words.count + 1 {
            let word = index < words.count ? words[index] : 0
            let pair = ByteHash.hash(word: word, seed: exchange(&previous, with: word))
            let code = UInt32(truncatingIfNeeded: pair)
            content &+= pair
            codes[count] = code
            count &+= !templates.contains(code) && seen.insert(code) ? 1 : 0
        }
        return (count, content)
    }

    /// Returns a hash of the run of letters that ends at each letter.
    private static func runs(of letters: [UInt64]) -> [UInt64] {
        letters.indices.map {
            letters[max(0, $0 + 1 - lettersPerWord)...$0].reduce(0) { ByteHash.hash(word: $1, seed: $0) }
        }
    }

    /// Returns whether a text of unspaced letters is not mostly Chinese or Japanese, whose UTF-8 starts from 0xE3.
    private static func hasUnspacedAlphabet(_ text: UnsafeRawBufferPointer) -> Bool {
        text.count { $0 == 0xE0 || $0 == 0xE1 } > text.count { $0 >= 0xE3 }
    }
}
