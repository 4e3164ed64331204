internal import QuorumCore

/// An integer on a scale.
struct RatingQuestion: SingleQuestion {
    let settings: QuestionSettings

    var valueType: ValueType { .integer(points) }

    func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        String(try settings.schema.rating(answer))
    }

    func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        guard policy.match == .median else { return QuorumDecision(whole: answers, policy: policy) }
        let ratings = answers.compactMap { Int($0.answer) }
        return QuorumDecision(MedianQuorum.decide(ratings, policy: policy), by: .medianQuorum)
    }

    func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String {
        guard policy.match == .median else { return QuorumReason.answers(keys: answers.map(\.key), policy: policy) }
        return MedianQuorum.reason(answers.compactMap { Int($0.answer) }, policy: policy)
    }

    func supports(_ key: String, label: String) -> Bool {
        guard settings.matching.match == .median, let rating = Int(key), let median = Int(label) else {
            return key == label
        }
        return abs(rating - median) <= settings.matching.tolerance
    }

    /// The tolerance counts for at most a quarter of the scale. A wider one collects opinions, and forgives no error.
    func isCorrect(_ key: String, truth: String) -> Bool {
        supports(key, label: truth) && distance(key, truth) <= points.count / 4
    }

    /// 1 minus the distance as a share of the scale.
    func score(_ key: String, truth: String) -> Double {
        max(0, 1 - Double(distance(key, truth)) / Double(points.count - 1))
    }

    private var points: ClosedRange<Int> { (settings.scale ?? .default).points }

    private func distance(_ key: String, _ other: String) -> Int {
        guard let rating = Int32(key), let other = Int32(other) else { return key == other ? 0 : points.count }
        return abs(Int(rating) - Int(other))
    }
}
