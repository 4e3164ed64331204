import Consensus
import LabelStore
import QuorumCore

/// Accumulates one annotator's accuracy and speed in a project.
struct AnnotatorStatistics: Sendable {
    /// The number of answers that count as recent.
    static let recentCount = 50

    private(set) var answerCount = 0
    private(set) var labelMatches = MatchCounts()
    private(set) var scores = MatchCounts()
    /// Matches with adjudicated labels.
    private(set) var expertMatches = MatchCounts()
    private(set) var wordErrorRate = ErrorRate()
    /// Matches with the correct answers of gold tasks.
    private(set) var goldMatches = MatchCounts()
    private var recent: [LabelComparison] = []
    private var secondsPerAnswer: [Float] = []
    private var timer = AnswerTimer()

    /// - Parameter hasWords: Whether answers are text, so that word errors are counted.
    mutating func add(_ answer: EvaluatedAnswer, by question: any Question, hasWords: Bool) {
        answerCount += 1
        if let seconds = timer.seconds(for: answer) { secondsPerAnswer.append(Float(seconds)) }
        if let isCorrect = answer.isCorrect { goldMatches.add(isCorrect) }
        guard let comparison = LabelComparison(answer.key, label: answer.label, by: question, hasWords: hasWords) else {
            return
        }
        scores.add(score: comparison.score)
        if let words = comparison.words { wordErrorRate.add(errors: words.errors, words: words.total) }
        labelMatches.add(comparison.isCorrect)
        if answer.isAdjudicated { expertMatches.add(comparison.isCorrect) }
        recent.append(comparison)
        // Trim in batches, because removing from the front shifts the whole array.
        if recent.count > 2 * Self.recentCount { recent.removeFirst(Self.recentCount) }
    }

    /// The median time per answer, ignoring those that took over ten minutes.
    var medianSeconds: Double? { secondsPerAnswer.map(Double.init).median }

    /// The accuracy of the most recent answers to labeled tasks.
    var recentAccuracy: (matches: MatchCounts, words: ErrorRate) {
        var (matches, words) = (MatchCounts(), ErrorRate())
        for comparison in recent.suffix(Self.recentCount) {
            matches.add(comparison.isCorrect)
            words.add(errors: comparison.words?.errors ?? 0, words: comparison.words?.total ?? 0)
        }
        return (matches, words)
    }
}

extension AnnotatorStatistics {
    /// The statistics of a person's latest answers, with the count of all their answers.
    init(_ person: RecentWork.Person, by question: any Question, hasWords: Bool) {
        self.init()
        for answer in person.latest { add(answer.evaluated, by: question, hasWords: hasWords) }
        answerCount = person.answerCount
        goldMatches = MatchCounts(person.gold)
    }
}
