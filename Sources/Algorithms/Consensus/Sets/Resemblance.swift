internal import QuorumCore

/// The last test of a label that was voted part by part: a quorum of whole answers must resemble it.
///
/// Otherwise three people who each mark a different error would settle on "no error".
struct Resemblance {
    private(set) var outcome: QuorumOutcome
    /// Why the test holds the label back, if it does.
    private(set) var objection: String?

    /// - Parameter voted: The outcome of the vote on the parts.
    init(of answers: [KeyedAnswer], to voted: QuorumOutcome, by question: some Question, policy: QuorumPolicy) {
        outcome = voted
        guard policy.similarity > 0, let label = voted.key else { return }
        let answers = answers.prefix(policy.max)
        let resembling = answers.count { question.score($0.key, truth: label) >= policy.similarity }
        let wanted = policy.agree - resembling
        guard wanted > 0 else { return }
        outcome = wanted <= policy.max - answers.count ? .open(wanted: wanted) : .contested
        objection = QuorumReason.resemblance(resembling, of: answers.count, policy: policy)
    }
}
