package import QuorumCore

/// A text without times, such as a book, with the time at which each of its words is read in a recording.
///
///     let aligned = try AlignedText(book, heard: whisperWords)
///     let drafts = aligned.drafts(for: [0..<9.4, 9.4..<17.2])
///
/// The text must be read in its order. Either side may have passages that the other lacks.
package struct AlignedText: Sendable {
    /// A passage that only one of the two sides has.
    package struct Passage: Sendable, Hashable {
        package enum Kind: String, Sendable {
            /// In the text, but not read. It is in no draft.
            case skipped
            /// Spoken, but not in the text. Drafts have the recogniser's words.
            case added
            /// Words that the recogniser repeated again and again, which is a known fault. They are in no draft.
            case loop
        }

        package let kind: Kind
        package let text: String
        package let wordCount: Int
        /// Seconds. For a skipped passage, from the word before it to the word after it.
        package let time: ClosedRange<Double>
    }

    /// The text and the speech have too little in common.
    package struct Mismatch: Explained, CustomStringConvertible {
        let share: Double

        package var description: String { explanation.text }

        package var explanation: Message {
            "it does not match the recording: only \(Int(share * 100)) % of the words agree; "
                + "check that it is the text that is read, and that the ASR model knows the language"
        }
    }

    /// Unrelated texts in one language agree in a few percent, and a poor recogniser still gets half of the words.
    private static let minAgreement = 0.25

    /// What is spoken, in order.
    let words: [PlacedWord]
    package let passages: [Passage]
    /// The number of words in the text. In scripts without spaces, these are characters.
    package let wordCount: Int
    /// How many of them the recogniser heard exactly.
    package let matchedWordCount: Int

    /// - Parameter heard: What a recogniser made of the recording, in order.
    /// - Complexity: O(*n* log *n*) time and O(*n*) memory for *n* words on both sides.
    package init(_ text: String, heard: [TimedText]) throws(Mismatch) {
        var vocabulary = Vocabulary()
        let script = SplitText(text, vocabulary: &vocabulary)
        let speech = Speech(heard, vocabulary: &vocabulary)
        var matcher = Matcher(script, speech.text, vocabulary: vocabulary)
        let matches = matcher.matches()
        // One side may be a small part of the other, such as a chapter of a book.
        let shorter = min(script.tokens.count, speech.tokenCountWithoutLoops)
        let agreement = Double(matches.count(where: \.isExact)) / Double(max(shorter, 1))
        guard agreement >= Self.minAgreement else { throw Mismatch(share: agreement) }
        var placer = WordPlacer(script, speech)
        placer.place(matches)
        (words, passages) = (placer.words, placer.passages)
        (wordCount, matchedWordCount) = (script.words.count, placer.matchedWordCount)
    }

    /// The number of words in all passages of a kind.
    package func wordCount(of kind: Passage.Kind) -> Int {
        passages.reduce(0) { $0 + ($1.kind == kind ? $1.wordCount : 0) }
    }

    /// The share of the text's words that the recogniser heard exactly, without those that were skipped.
    package var match: Double { Double(matchedWordCount) / Double(max(1, wordCount - wordCount(of: .skipped))) }
}
