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
        /// Each question of a form has enough votes.
        case formQuorum = "form-quorum"
        /// Each frame of each speaker or label has enough votes.
        case segmentQuorum = "segment-quorum"
        /// Each preference has enough votes.
        case rankingQuorum = "ranking-quorum"
        /// Each relation has enough votes.
        case relationQuorum = "relation-quorum"
        /// Each node of the tree has enough votes.
        case pathQuorum = "path-quorum"
    }

    public let outcome: QuorumOutcome
    /// The label of a settled task, as its supporters wrote it.
    public let label: String?
    public let method: Method

    /// Decides a task from its answers and their keys (see `AnswerKey`), in submission order.
    public init(_ answers: [(answer: String, key: String)], policy: QuorumPolicy) {
        self = policy.question.decide(answers, policy: policy)
    }

    /// Decides a task from its answers, in submission order. Sets of labels and spans are in `CanonicalAnswer` form.
    public init(answers: [String], kind: TaskKind = .classification, policy: QuorumPolicy) {
        let keyed = answers.map { ($0, AnswerKey.key(for: $0, kind: kind, normalisation: policy.normalisation)) }
        self.init(keyed, policy: policy)
    }

    /// - Parameter label: The label, if it differs from the outcome's key.
    init(_ outcome: QuorumOutcome, label: String? = nil, by method: Method) {
        self.outcome = outcome
        self.label = label ?? outcome.key
        self.method = method
    }

    init(whole answers: [KeyedAnswer], policy: QuorumPolicy) {
        outcome = QuorumTally.decide(keys: answers.map(\.key), policy: policy)
        label = outcome.key.flatMap { Representative.answer(for: $0, among: answers) }
        method = .quorum
    }

    /// Decides ever longer prefixes, as `Question.replay` describes. None settles with fewer answers than were wanted.
    static func replay(
        _ answers: [KeyedAnswer], openPrefix: Int, by decide: ([KeyedAnswer]) -> QuorumDecision
    ) -> (decision: QuorumDecision, votes: Int) {
        var votes = min(openPrefix + 1, answers.count)
        while true {
            let decision = decide(Array(answers.prefix(votes)))
            guard case .open(let wanted) = decision.outcome, votes < answers.count else { return (decision, votes) }
            votes = min(votes + max(wanted, 1), answers.count)
        }
    }
}

extension QuorumOutcome {
    var state: TaskState {
        switch self {
        case .open: .open
        case .settled: .settled
        case .contested: .contested
        }
    }

    /// How many more answers it takes at least.
    package var wanted: Int {
        if case .open(let wanted) = self { wanted } else { 0 }
    }

    package var key: String? {
        if case .settled(let key, _) = self { key } else { nil }
    }
}
