/// The punctuation after a word, which tells how likely the speaker is to pause there.
enum WordEnding {
    case plain, clause, sentence

    init(_ word: String) {
        let marks = word.unicodeScalars.reversed().map(\.properties).prefix {
            !$0.isAlphabetic && $0.numericType == nil
        }
        if marks.contains(where: \.isSentenceTerminal) {
            self = .sentence
        } else {
            self = word.last?.isPunctuation == true ? .clause : .plain
        }
    }
}
