public import QuorumCore

/// Tests whether an answer matches a label under a quorum policy.
///
/// | `QuorumMatch` | Rule |
/// |---|---|
/// | answer, word, label | The keys are equal |
/// | median | The ratings differ by at most the tolerance |
/// | overlap | The spans pair up one to one, and each pair reaches the policy's overlap |
public struct AnswerMatch: Sendable {
    private let question: any Question

    public init(_ policy: QuorumPolicy) {
        question = policy.question
    }

    /// Returns whether an answer matches a label. Both are passed as keys (see `AnswerKey`).
    public func matches(_ key: String, label: String) -> Bool { question.supports(key, label: label) }
}
