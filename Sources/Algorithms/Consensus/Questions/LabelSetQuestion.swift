internal import QuorumCore

/// Any number of labels.
struct LabelSetQuestion: SetQuestion {
    let settings: QuestionSettings

    var valueType: ValueType { .list(.choice(settings.labels)) }

    func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        CanonicalAnswer.text(labels: try settings.schema.labelSet(answer))
    }

    func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        guard policy.match == .label else { return QuorumDecision(whole: answers, policy: policy) }
        return QuorumDecision(LabelQuorum.decide(answers.map(\.answer), policy: policy).outcome, by: .labelQuorum)
    }

    func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String {
        guard policy.match == .label else { return QuorumReason.answers(keys: answers.map(\.key), policy: policy) }
        return LabelQuorum.decide(answers.map(\.answer), policy: policy).reason
    }

    func count(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> PartCount? {
        LabelQuorum.count(answers.map(\.answer), policy: policy)
    }

    func score(_ key: String, truth: String) -> Double { Self.f1(labels(in: key), labels(in: truth)) }

    func confusions(_ key: String, _ other: String) -> [(String, String)] {
        Self.soleDifference(labels(in: key), labels(in: other))
    }

    func labels(in answer: String) -> Set<String> { Set(CanonicalAnswer.labels(answer) ?? []) }

    func replacingLabels(in answer: String, by successors: [String: String]) -> String {
        guard !successors.isEmpty, labels(in: answer).contains(where: { successors[$0] != nil }) else { return answer }
        return CanonicalAnswer.text(labels: Array(Set(labels(in: answer).map { successors[$0] ?? $0 })))
    }
}
