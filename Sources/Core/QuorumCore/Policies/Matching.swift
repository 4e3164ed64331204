/// When answers match. A `QuorumPolicy` holds the part that a project without a form can set.
package struct Matching: Sendable, Hashable {
    package static let defaultSimilarity = 0.7

    package var match = QuorumMatch.answer
    package var normalisation = TextNormalisation.default
    package var tolerance = 0
    package var overlap = QuorumPolicy.defaultOverlap
    /// Spans, segments and relations settle only if a quorum of answers is this similar to the result. 0 waives that.
    package var similarity = 0.0
    /// The longest disagreement at the edge of a segment that is forgiven, in milliseconds.
    package var collar = 500
    package var allowsTies = true
    /// Whether only the leaves of a tree can be chosen, and settle.
    package var needsLeaves = false
    package var isSymmetric = false
    package var isTransitive = false
    /// Whether later questions are about its segments, so that each of them matters. It is not stored, but follows from the form.
    package var hasDependents = false
    /// Whether answers with parts vote on what is marked before they vote on its label. This is false only in versions
    /// that were frozen before release 1.3.0, whose exports replay the vote and must not change.
    package var votesOnMarks = true

    package var hasSimilarity: Bool { [.overlap, .frame, .pair, .link].contains(match) }

    /// The similarity from which segments, rankings and relations count as agreeing with a label.
    package var minSimilarity: Double { similarity > 0 ? similarity : Self.defaultSimilarity }

    package init() {}

    package init(_ policy: QuorumPolicy) {
        match = policy.match
        normalisation = policy.normalisation
        tolerance = policy.tolerance
        overlap = policy.overlap
        similarity = policy.similarity
        votesOnMarks = policy.votesOnMarks
    }
}

extension QuorumPolicy {
    /// Moves both numbers into their ranges.
    package init(clampingAgree agree: Int, max: Int, matching: Matching) {
        self.agree = Swift.min(Swift.max(agree, 1), Self.answerLimit)
        self.max = Swift.min(Swift.max(max, self.agree), Self.answerLimit)
        match = matching.match
        normalisation = matching.normalisation
        tolerance = matching.tolerance
        overlap = matching.overlap
        similarity = matching.similarity
        votesOnMarks = matching.votesOnMarks
    }
}
