package import QuorumCore

/// The label that comes closest to answers whose vote does not settle.
package struct Plurality: Sendable {
    package let label: String
    /// The number of votes for the label's weakest part.
    package let support: Int
    package let isTied: Bool
}

/// A question whose answers mark things and label them: spans, segments, relations or a set of labels.
///
/// The answers vote first on what is marked (see `MarkVote`), and then on its label.
package protocol MarkingQuestion: SingleQuestion {
    /// Returns the answer that consists of the parts with a quorum, or nil if there are none.
    func agreedParts(of answers: [KeyedAnswer], policy: QuorumPolicy) -> String?

    /// Returns the parts with a quorum, and the leading part wherever a quorum has marked something else.
    func plurality(of answers: [KeyedAnswer], policy: QuorumPolicy) -> Plurality?

    /// Returns whether a label leaves out something that a quorum of these answers has marked.
    func omitsMarks(_ label: String, of answers: [String], agree: Int) -> Bool
}

/// A marking question whose parts are the elements of `ElementVotes`.
package protocol ElementQuestion: MarkingQuestion {
    /// Counts all answers part by part. Returns nil if an answer is a single choice.
    func count(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> PartCount?
}

extension ElementQuestion {
    package func details(of answers: [KeyedAnswer], policy: QuorumPolicy) -> JSONTree? {
        count(answers, policy: policy)?.details
    }

    package func agreedParts(of answers: [KeyedAnswer], policy: QuorumPolicy) -> String? {
        count(answers, policy: policy)?.agreed
    }

    package func plurality(of answers: [KeyedAnswer], policy: QuorumPolicy) -> Plurality? {
        count(answers, policy: policy)?.plurality
    }
}

/// An element question whose answers can be sets of labels or options.
protocol SetQuestion: ElementQuestion {}

extension SetQuestion {
    func omitsMarks(_ label: String, of answers: [String], agree: Int) -> Bool {
        func marks(_ answer: String) -> [Range<Int>] { MarkVote.marks(ofLabels: JSONTree(answer)?.elements ?? []) }
        return settings.kind == .multilabel
            && MarkVote.gaps(in: marks(label), answers: answers.map(marks), agree: agree).contains(where: \.isMarked)
    }
}

extension QuestionSettings {
    /// Whether its answers vote on what is marked before they vote on its label.
    package var hasMarks: Bool { [.span, .segments, .relations, .multilabel].contains(kind) }
}
