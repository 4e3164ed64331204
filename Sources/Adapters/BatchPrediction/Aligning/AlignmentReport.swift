import QuorumCore
import TextAlignment

/// What `quorum align` reports.
package struct AlignmentReport: Encodable {
    struct Passage: Encodable {
        let kind: String
        let text: String
        let words: Int
        let start: Double
        let end: Double
    }

    private enum CodingKeys: String, CodingKey {
        case out, chunks, chunksToCheck, words, match, skippedWords, addedWords, wordsOutsideChunks, passages
    }

    let out: String
    let chunks: Int
    let chunksToCheck: Int
    let words: Int
    let match: Double
    let skippedWords: Int
    let addedWords: Int
    let wordsOutsideChunks: Int
    let passages: [Passage]
    /// The report for people.
    package let lines: [String]

    init(_ aligned: AlignedText, drafts: [AlignedText.Draft], wordsOutside: Int, out: String) {
        func rounded(_ number: Double) -> Double { (number * 1000).rounded() / 1000 }
        self.out = out
        chunks = drafts.count
        chunksToCheck = drafts.count { $0.score ?? 1 < 1 }
        words = aligned.wordCount
        match = rounded(aligned.match)
        skippedWords = aligned.wordCount(of: .skipped)
        addedWords = aligned.wordCount(of: .added)
        wordsOutsideChunks = wordsOutside
        passages = aligned.passages.map {
            Passage(
                kind: $0.kind.rawValue, text: $0.text, words: $0.wordCount, start: rounded($0.time.lowerBound),
                end: rounded($0.time.upperBound))
        }
        var lines = ["\(out): \(chunks) chunk\(chunks == 1 ? "" : "s"), \(chunksToCheck) with words to check"]
        lines += [aligned.summary.text] + aligned.passages.map { "  \($0.description)" }
        if wordsOutside > 0 {
            lines.append(
                "Words that are spoken outside of all chunks: \(wordsOutside). Is the transcript from this recording?")
        }
        self.lines = lines
    }
}
