internal import QuorumCore

/// The vote on one question of a form, or on one of its elements.
///
/// Only those who were asked vote, and every other answer uses up one of the task's slots. An optional question is first
/// a vote on whether to answer it.
struct Ballot {
    let settings: QuestionSettings
    let element: Int
    let decision: QuorumDecision
    /// The answers that decided it, or all so far.
    let votes: [KeyedAnswer]
    /// Whether the vote is on answering it at all. If that settled, the question is blank.
    let isOnAnswering: Bool
    /// With this question's own quorum and answer limit. nil if too few were asked to reach the quorum.
    let policy: QuorumPolicy?

    /// The value that it settled on.
    var label: KeyedAnswer? {
        guard !isOnAnswering, let key = decision.outcome.key else { return nil }
        return member(decision.label ?? key, key: key)
    }

    /// The parts that have a quorum, if the question has parts and has not settled.
    var agreedParts: KeyedAnswer? {
        guard !isOnAnswering, decision.outcome.key == nil, let policy,
            let question = settings.question as? any MarkingQuestion,
            let answer = question.agreedParts(of: votes, policy: policy)
        else { return nil }
        return member(answer, key: question.key(of: answer))
    }

    /// Returns a value as a form stores it, with the members of its objects sorted.
    private func member(_ answer: String, key: String) -> KeyedAnswer {
        let type = settings.question.valueType
        return (type.value(of: answer).answer ?? key, type.value(of: key).answer ?? key)
    }

    /// - Parameters:
    ///   - values: What those who were asked said, with nil for a blank.
    ///   - remaining: How many more answers the task may get.
    init(_ settings: QuestionSettings, element: Int, values: [KeyedAnswer?], agree: Int, remaining: Int) {
        self.settings = settings
        self.element = element
        var (question, matching, answers) = (settings.question, settings.matching, values.compactMap { $0 })
        var isOnAnswering = false
        if answers.count < values.count {
            let keys = values.map { $0 == nil ? "blank" : "answered" }
            let whole = QuorumPolicy(clampingAgree: agree, max: values.count + remaining, matching: Matching())
            isOnAnswering = QuorumTally.decide(keys: keys, policy: whole).key != "answered"
            if isOnAnswering { (question, matching, answers) = (whole.question, Matching(), keys.map { ($0, $0) }) }
        }
        self.isOnAnswering = isOnAnswering
        guard answers.count + remaining >= agree else {
            (decision, votes, policy) = (QuorumDecision(.contested, by: .quorum), answers, nil)
            return
        }
        let policy = QuorumPolicy(clampingAgree: agree, max: answers.count + remaining, matching: matching)
        let (decision, count) = question.replay(answers, policy: policy, openPrefix: min(agree, answers.count) - 1)
        self.decision = decision
        self.policy = policy
        votes = decision.outcome.key == nil ? answers : Array(answers.prefix(count))
    }

    var details: JSONTree? { isOnAnswering ? nil : policy.flatMap { settings.question.details(of: votes, policy: $0) } }

    var reason: String {
        guard let policy else { return "Too few of the answers have this question to reach its quorum." }
        guard isOnAnswering else { return settings.question.reason(for: votes, policy: policy) }
        return "Left blank in \(votes.count { $0.key == "blank" }) of \(votes.count) answers."
    }
}
