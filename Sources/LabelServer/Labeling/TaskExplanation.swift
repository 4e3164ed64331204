import Consensus
import LabelStore
import QuorumCore
import ServiceRecords

/// Explains a task's state, with the votes at each position if it is decided word by word.
struct TaskExplanation: Sendable {
    struct Word: Codable, Sendable {
        struct Candidate: Codable, Sendable {
            /// The most common spelling among its voters. Empty for a vote to omit the word.
            let text: String
            /// The number of answers that have this word here.
            let votes: Int
        }

        /// Whether one candidate has enough votes.
        let settled: Bool
        /// The words that answers have at this position, those with the most votes first.
        let candidates: [Candidate]
    }

    let reason: String
    /// nil unless the task is decided word by word.
    let words: [Word]?

    /// - Parameter policy: The project's policy, with the task's own maximum number of answers.
    init(_ detail: TaskDetail, of project: Project, policy: QuorumPolicy) {
        if let reasonWithoutVote = Self.reasonWithoutVote(detail) {
            reason = reasonWithoutVote
            words = nil
            return
        }
        // Explain only the answers that took part in the vote.
        let voteCount = detail.consensus?.votes ?? policy.max
        let answers = detail.annotations.filter { !$0.isSetAside }.prefix(voteCount)
        if let label = detail.consensus?.label, detail.consensus?.method != QuorumDecision.Method.quorum.rawValue,
            project.formQuestion.omitsMarks(label, of: answers.map(\.answer), extraAgree: detail.extraAgree)
        {
            reason = "The label leaves out something that a quorum marked. Reopen the task to count its answers again."
            words = nil
            return
        }
        let question = project.question
        if let question = question as? FormQuestion, let settled = detail.earlierLabel?.part(of: question.form) {
            reason = question.reason(for: answers.map { ($0.answer, $0.key) }, policy: policy, settled: settled)
            words = nil
            return
        }
        // `quorum` is the method of a label on which enough whole answers agreed.
        if policy.match != .word || detail.consensus?.method == QuorumDecision.Method.quorum.rawValue {
            reason = question.reason(for: answers.map { ($0.answer, $0.key) }, policy: policy)
            words = nil
        } else {
            let vote = WordQuorum.decide(answers.map(\.answer), policy: policy)
            if let consensus = detail.consensus, vote.text == nil {
                // The label stays, although today's rules for words and spellings would not give it.
                reason = "Every word had at least \(consensus.support) of \(consensus.votes) votes when it settled."
                words = nil
                return
            }
            let isOutdated = detail.task.state == .contested && vote.text != nil
            reason = isOutdated ? vote.reason + " A reviewer must still confirm the label." : vote.reason
            words = vote.slots.map { slot in
                Word(
                    settled: slot.isSettled,
                    candidates: slot.candidates.map { Word.Candidate(text: $0.text, votes: $0.votes) })
            }
        }
    }

    /// The explanation for a task that was not decided by a vote.
    private static func reasonWithoutVote(_ detail: TaskDetail) -> String? {
        if detail.isReplaced { return "A cut of this chunk was moved, so a new task has replaced this one." }
        if detail.task.state == .discarded { return "A reviewer discarded this task." }
        guard let consensus = detail.consensus else { return nil }
        if consensus.method == ConsensusLabel.gold { return "A gold task: its correct answer is known." }
        if consensus.method == ConsensusLabel.predicted {
            return "A confident model prediction was accepted; no annotator was asked."
        }
        guard consensus.method == ConsensusLabel.adjudicated else { return nil }
        return "Decided by a reviewer; \(consensus.support) of \(consensus.votes) answers match."
    }
}
