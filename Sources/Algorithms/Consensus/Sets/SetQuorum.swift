internal import QuorumCore

/// A vote on each member of some sets, for parts that match only if they are equal.
struct SetQuorum<Part: Hashable & Comparable> {
    /// Returns what some parts mark (see `MarkVote`). A single part has exactly one mark.
    typealias Marks = ([Part]) -> [Range<Int>]

    private var parts: [Part] = []
    private var numbers: [Part: Int] = [:]
    private var votes: ElementVotes
    private let marks: Marks?
    /// The marks of each answer that was counted.
    private var answerMarks: [[Range<Int>]] = []

    /// Counts sets in submission order, until they settle or contest the question.
    ///
    /// - Parameter marks: nil if no two parts can compete for the same mark.
    init(_ answers: [Set<Part>], policy: QuorumPolicy, marks: Marks?) {
        votes = ElementVotes(policy)
        self.marks = marks
        for answer in answers.prefix(policy.max) where state == .open { add(answer) }
    }

    /// Counts all sets, without stopping at the one that settles or contests the question.
    ///
    /// - Parameter text: Returns the answer that consists of these parts.
    static func count(
        _ answers: [Set<Part>], policy: QuorumPolicy, marks: Marks?, text: @escaping (Set<Part>) -> String
    ) -> PartCount {
        var quorum = SetQuorum([], policy: policy.counting(answers.count), marks: marks)
        for answer in answers { quorum.add(answer) }
        return PartCount(votes: quorum.votes, findDisputes: quorum.findDisputes) { [parts = quorum.parts] elements in
            text(Set(elements.map { parts[$0] }))
        }
    }

    var state: TaskState { votes.outcome { "" }.state }

    var accepted: Set<Part> { Set(votes.accepted.map { parts[$0] }) }

    func outcome(key: (Set<Part>) -> String) -> QuorumOutcome { votes.outcome { key(accepted) } }

    func reason(noun: String, name: (Part) -> String) -> String {
        QuorumReason.elements(
            votes.outcome { "" }, noun: noun, votes: votes,
            undecided: votes.undecided.map { (name(parts[$0]), votes.elements[$0].support) })
    }

    private mutating func add(_ answer: Set<Part>) {
        for part in answer.filter({ numbers[$0] == nil }).sorted() {
            numbers[part] = parts.count
            parts.append(part)
        }
        if let marks { answerMarks.append(marks(Array(answer))) }
        let findDisputes = findDisputes
        votes.add(Set(answer.compactMap { numbers[$0] }), findDisputes: findDisputes)
    }

    private var findDisputes: ([Int]) -> [MarkDispute] {
        { [parts, marks, answerMarks, agree = votes.policy.agree] accepted in
            guard let marks else { return [] }
            let gaps = MarkVote.gaps(in: marks(accepted.map { parts[$0] }), answers: answerMarks, agree: agree)
            return MarkDispute.all(at: gaps, extents: parts.flatMap { marks([$0]) }, accepted: accepted)
        }
    }
}
