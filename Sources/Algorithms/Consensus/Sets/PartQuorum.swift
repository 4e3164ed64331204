public import QuorumCore

/// An incremental quorum rule that votes separately on each part of an answer.
///
/// An answer votes for the parts it contains and against all others. The task settles when every part has `agree` votes
/// on one side, even if no two whole answers match:
///
///     let policy = try QuorumPolicy(agree: 2, max: 3, match: .label)
///     let answers = [["a", "b"], ["a", "c"], ["b"]].map { CanonicalAnswer.text(labels: $0) }
///     LabelQuorum.decide(answers, policy: policy).label  // ["a","b"]
///
/// What a quorum has marked is never left out because its labels or edges differ. It stays undecided instead.
public struct PartQuorum<Parts: AnswerParts>: Sendable {
    public let policy: QuorumPolicy
    private var parts: Parts
    private var votes: ElementVotes
    /// The elements of each answer that was counted.
    private var ballots: [Set<Int>] = []
    public private(set) var outcome: QuorumOutcome

    public init(_ policy: QuorumPolicy) {
        self.policy = policy
        parts = Parts(policy)
        votes = ElementVotes(policy)
        outcome = .open(wanted: policy.agree)
    }

    /// Decides a task from its stored answers (see `CanonicalAnswer`), in submission order.
    public static func decide(_ answers: [String], policy: QuorumPolicy) -> PartQuorum {
        var quorum = PartQuorum(policy)
        for answer in answers.prefix(policy.max) { quorum.add(answer) }
        return quorum
    }

    /// Counts one more answer. Does nothing if the task is already settled or contested.
    public mutating func add(_ answer: String) {
        guard case .open = outcome else { return }
        count(answer)
        outcome = votes.outcome { parts.answer(of: votes.accepted) }
    }

    /// Counts all answers, without stopping at the one that settles or contests the task.
    static func count(_ answers: [String], policy: QuorumPolicy) -> PartCount {
        var quorum = PartQuorum(policy.counting(answers.count))
        for answer in answers { quorum.count(answer) }
        return PartCount(votes: quorum.votes, findDisputes: quorum.findDisputes, answer: quorum.parts.answer)
    }

    private mutating func count(_ answer: String) {
        let elements = parts.elements(of: answer)
        ballots.append(elements)
        let findDisputes = findDisputes
        votes.add(elements, findDisputes: findDisputes)
    }

    private var findDisputes: ([Int]) -> [MarkDispute] {
        { [parts, ballots] accepted in parts.disputes(accepting: accepted, in: ballots) }
    }

    /// The label in the stored form of an answer, or nil unless the task is settled.
    public var label: String? {
        if case .settled(let key, _) = outcome { key } else { nil }
    }

    /// How many answers were counted.
    var answerCount: Int { votes.answers }

    /// Why the task is settled, contested or open.
    public var reason: String {
        QuorumReason.elements(
            outcome, noun: Parts.noun, votes: votes,
            undecided: votes.undecided.map { (parts.name(of: $0), votes.elements[$0].support) })
    }
}

/// Splits one task's answers into elements for a `PartQuorum`, numbering them in order of first appearance.
public protocol AnswerParts: Sendable {
    /// The word for an element in messages, such as "label".
    static var noun: String { get }

    init(_ policy: QuorumPolicy)

    /// Returns the elements of an answer, and assigns consecutive numbers to new ones.
    mutating func elements(of answer: String) -> Set<Int>

    func name(of element: Int) -> String

    /// Returns the answer that consists of these elements.
    func answer(of elements: [Int]) -> String

    /// Returns the places that the answers have marked and the accepted elements leave out. By default there are none.
    ///
    /// - Parameter answers: The elements of each answer so far.
    func disputes(accepting accepted: [Int], in answers: [Set<Int>]) -> [MarkDispute]
}

extension AnswerParts {
    public func disputes(accepting accepted: [Int], in answers: [Set<Int>]) -> [MarkDispute] { [] }
}
