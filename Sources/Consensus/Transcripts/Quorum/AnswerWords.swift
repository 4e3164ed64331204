internal import QuorumCore

/// One answer, tokenised for `WordQuorum`.
struct AnswerWords: Equatable, Sendable {
    /// Each word's normalised form.
    let keys: [String]
    let written: [String]
    /// The whole answer's normalised form.
    let key: String

    init(_ answer: String, normalisation: TextNormalisation) {
        let words = TranscriptWords(answer, normalisation: normalisation)
        keys = words.keys
        written = words.written
        key = keys.joined(separator: " ")
    }

    /// Returns the concatenated scalars of a range of words.
    func letters(_ words: Range<Int>) -> [UInt32] { keys[words].flatMap { $0.unicodeScalars.lazy.map(\.value) } }

    /// Returns the same in UTF-8.
    func bytes(_ words: Range<Int>) -> ArraySlice<UInt8> { keys[words].flatMap(\.utf8)[...] }

    /// Joins a range of words, both as the annotator wrote them and normalised.
    func form(_ words: Range<Int>) -> (written: String, key: String) {
        var text = ConsensusText()
        for word in words { text.append(written: written[word], key: keys[word]) }
        return (text.text, text.key)
    }
}
