internal import MapReduce

/// How a dataset writes the answers to its multiple-choice questions, judged by how many answers each way explains.
package struct AnswerNotation: Mergeable, Sendable {
    enum Form {
        /// Letters or numbers.
        case positions
        case texts
    }

    private static let minShareOfPositions = 0.5
    /// Letters that are never in range, such as `T` and `F`, are no positions. Many faulty answers must still be found.
    private static let minShareInRange = 0.1
    /// Answers in free words often equal a choice too, so texts need more evidence than positions.
    private static let minShareOfTexts = 0.8

    /// The number of answered rows with several choices.
    var answers = 0
    /// The number of those rows whose answer is the text of one of their choices.
    var texts = 0
    /// The number of those rows whose answer is a letter or a small number, and of those that have a choice there.
    var positions = 0
    var positionsInRange = 0
    /// Numbers count from 1 unless some answer is 0.
    var hasZero = false

    package init() {}

    /// Nil if no notation explains enough of the answers.
    var form: Form? {
        if texts >= positionsInRange, Double(texts) >= Self.minShareOfTexts * Double(answers) { return .texts }
        let arePositions =
            Double(positions) >= Self.minShareOfPositions * Double(answers)
            && Double(positionsInRange) >= Self.minShareInRange * Double(answers)
        return positionsInRange > texts && arePositions ? .positions : nil
    }

    package mutating func merge(_ other: AnswerNotation) {
        answers += other.answers
        texts += other.texts
        positions += other.positions
        positionsInRange += other.positionsInRange
        hasZero = hasZero || other.hasZero
    }
}
