public import QuorumCore

/// The quorum rule for sets of labels, which votes on each label separately.
public typealias LabelQuorum = PartQuorum<LabelParts>

/// The distinct labels in one task's answers. An element is a label's index, in order of first appearance.
public struct LabelParts: AnswerParts {
    public static let noun = "label"

    private let agree: Int
    private var labels: [String] = []

    public init(_ policy: QuorumPolicy) {
        agree = policy.agree
    }

    /// Returns the elements of an answer, which is a JSON array of labels, and registers any new labels.
    public mutating func elements(of answer: String) -> Set<Int> {
        var elements: Set<Int> = []
        for label in CanonicalAnswer.labels(answer) ?? [] {
            if let known = labels.firstIndex(of: label) {
                elements.insert(known)
            } else {
                elements.insert(labels.count)
                labels.append(label)
            }
        }
        return elements
    }

    public func name(of element: Int) -> String { "“\(labels[element])”" }

    public func answer(of elements: [Int]) -> String { CanonicalAnswer.text(labels: elements.map { labels[$0] }) }

    /// Returns a dispute if no label is accepted, although the answers have not voted that none applies.
    public func disputes(accepting accepted: [Int], in answers: [Set<Int>]) -> [MarkDispute] {
        let marks = answers.map { MarkVote.marks(ofLabels: $0) }
        let gaps = MarkVote.gaps(in: MarkVote.marks(ofLabels: accepted), answers: marks, agree: agree)
        return MarkDispute.all(at: gaps, extents: labels.flatMap { MarkVote.marks(ofLabels: [$0]) }, accepted: accepted)
    }
}
