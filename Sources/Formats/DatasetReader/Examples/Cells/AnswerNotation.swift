package import MapReduce

/// How a dataset writes the answers to its multiple-choice questions, judged by how many answers each way explains.
package struct AnswerNotation: Mergeable, Sendable {
    enum Form {
        /// Letters or numbers.
        case positions
        case texts
    }

    private static let minShareOfPositions = 0.5
    /// Answers in free words often equal a choice too, so texts need more evidence than positions.
    private static let minShareOfTexts = 0.8

    /// The number of answered rows with several choices.
    var answers = 0
    /// The numbers of those rows whose answer is one of their choices, in each way of reading it.
    var texts = 0
    var letters = 0
    var numbersFromZero = 0
    var numbersFromOne = 0
    /// Numbers count from 1 unless some answer is 0.
    var hasZero = false

    package init() {}

    /// Nil if no notation explains enough of the answers.
    var form: Form? {
        let positions = letters + (hasZero ? numbersFromZero : numbersFromOne)
        if texts >= positions { return Double(texts) >= Self.minShareOfTexts * Double(answers) ? .texts : nil }
        return Double(positions) >= Self.minShareOfPositions * Double(answers) ? .positions : nil
    }

    package mutating func merge(_ other: AnswerNotation) {
        answers += other.answers
        texts += other.texts
        letters += other.letters
        numbersFromZero += other.numbersFromZero
        numbersFromOne += other.numbersFromOne
        hasZero = hasZero || other.hasZero
    }
}
