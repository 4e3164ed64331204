internal import QuorumCore

/// Exactly one label.
struct ChoiceQuestion: SingleQuestion {
    let settings: QuestionSettings

    var valueType: ValueType { .choice(settings.labels) }

    func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        try settings.schema.choice(answer)
    }

    func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        QuorumDecision(whole: answers, policy: policy)
    }

    func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String {
        QuorumReason.answers(keys: answers.map(\.key), policy: policy)
    }

    func labels(in answer: String) -> Set<String> { settings.kind.hasLabels ? [answer] : [] }

    func replacingLabels(in answer: String, by successors: [String: String]) -> String { successors[answer] ?? answer }
}
