public import QuorumCore

/// The result of applying a quorum policy to a task's answers, using the rule for the policy's `QuorumMatch`.
///
///     let answers = [(answer: "Yes.", key: "yes"), (answer: "no", key: "no"), (answer: "yes", key: "yes")]
///     let decision = QuorumDecision(answers, policy: try QuorumPolicy(agree: 2, max: 3))
///     decision.outcome  // .settled(key: "yes", support: 2)
///     decision.label  // "Yes."
public struct QuorumDecision: Sendable, Equatable {
    /// The rule that produced a label. The raw value is stored as `ConsensusLabel.method`.
    public enum Method: String, Sendable {
        /// Enough whole answers match.
        case quorum
        /// Each word has enough votes.
        case wordQuorum = "word-quorum"
        /// Each label of the set has enough votes.
        case labelQuorum = "label-quorum"
        /// Enough ratings are within the tolerance.
        case medianQuorum = "median-quorum"
        /// Each span has enough votes.
        case spanQuorum = "span-quorum"
    }

    public let outcome: QuorumOutcome
    /// The label of a settled task, as its supporters wrote it.
    public let label: String?
    public let method: Method

    /// Decides a task from its answers and their keys (see `AnswerKey`), in submission order.
    public init(_ answers: [(answer: String, key: String)], policy: QuorumPolicy) {
        var words: WordQuorum?
        self.init(answers, policy: policy, resuming: &words)
    }

    /// - Parameter words: The word vote on a prefix of these answers, if an earlier call needed one.
    init(_ answers: [(answer: String, key: String)], policy: QuorumPolicy, resuming words: inout WordQuorum?) {
        switch policy.match {
        case .answer: self.init(whole: answers, policy: policy)
        case .word:
            // Vote word by word only if too few whole answers match.
            let whole = QuorumDecision(whole: answers, policy: policy)
            if whole.label != nil {
                self = whole
            } else {
                var quorum = words.take() ?? WordQuorum(policy)
                quorum.catchUp(with: answers)
                words = quorum
                let label = quorum.outcome.key == nil ? nil : quorum.standing.text
                self.init(outcome: quorum.outcome, label: label, method: .wordQuorum)
            }
        case .label:
            let quorum = LabelQuorum.decide(answers.map(\.answer), policy: policy)
            self.init(outcome: quorum.outcome, label: quorum.label, method: .labelQuorum)
        case .median:
            let outcome = MedianQuorum.decide(answers.compactMap { Int($0.answer) }, policy: policy)
            self.init(outcome: outcome, label: outcome.key, method: .medianQuorum)
        case .overlap:
            let quorum = SpanQuorum.decide(answers.map(\.answer), policy: policy)
            self.init(outcome: quorum.outcome, label: quorum.label, method: .spanQuorum)
        }
    }

    /// Decides a task from its answers, in submission order. Sets of labels and spans are in `CanonicalAnswer` form.
    public init(answers: [String], kind: TaskKind = .classification, policy: QuorumPolicy) {
        let keyed = answers.map { ($0, AnswerKey.key(for: $0, kind: kind, normalisation: policy.normalisation)) }
        self.init(keyed, policy: policy)
    }

    private init(outcome: QuorumOutcome, label: String?, method: Method) {
        self.outcome = outcome
        self.label = label
        self.method = method
    }

    private init(whole answers: [(answer: String, key: String)], policy: QuorumPolicy) {
        outcome = QuorumTally.decide(keys: answers.map(\.key), policy: policy)
        label = outcome.key.flatMap { Representative.answer(for: $0, among: answers) }
        method = .quorum
    }
}

extension QuorumOutcome {
    fileprivate var key: String? {
        if case .settled(let key, _) = self { key } else { nil }
    }
}
