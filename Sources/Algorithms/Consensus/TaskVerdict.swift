package import QuorumCore

/// Everything that determines a task's state: answers, expert decisions, a gold answer, and erasure.
package struct TaskHistory: Sendable {
    package enum ExpertDecision: Sendable {
        case label(String, key: String)
        case discard
    }

    /// The state to keep if an earlier label or discard is still valid, or nil to decide the task afresh.
    package var retainedState: TaskState?
    /// The correct answer, if this is a gold task.
    package var gold: (answer: String, key: String)?
    /// The expert decisions that have not been undone, oldest first.
    package var decisions: [ExpertDecision] = []
    /// The answers that count towards the quorum, oldest first.
    package var answers: [(answer: String, key: String)] = []
    /// The length of a prefix of `answers` that is known to leave the task open.
    package var openPrefixLength = 0
    /// False if the recording has been erased, so that the task can no longer be labeled.
    package var hasContent = true

    package init() {}
}

/// The state and label that follow from a task's history. The first rule that applies wins:
///
/// 1. An existing label remains until its basis is undone.
/// 2. A gold task's label is its correct answer.
/// 3. Once any expert has decided, only experts count: the first label or discard that enough of them share wins.
/// 4. Otherwise the quorum decides, replaying the answers one at a time.
///
/// A task that ends up without a label and has no content is discarded.
package struct TaskVerdict: Sendable {
    /// A newly decided label.
    package struct Label: Sendable {
        package let text: String
        package let key: String
        /// How many of the `votes` match it.
        package let support: Int
        package let votes: Int
        package let method: String
    }

    package private(set) var state: TaskState
    /// The number of annotators who may work on the task at once.
    package private(set) var wanted = 0
    package private(set) var label: Label?

    /// - Parameters:
    ///   - policy: The project's policy, adjusted to this task's maximum number of answers.
    ///   - experts: The number of experts who must agree.
    package init(_ history: TaskHistory, of question: any Question, policy: QuorumPolicy, experts: Int) {
        if let retainedState = history.retainedState {
            state = retainedState
        } else if let gold = history.gold {
            state = .settled
            label = Label(text: gold.answer, key: gold.key, support: 0, votes: 0, method: ConsensusLabel.gold)
        } else if !history.decisions.isEmpty {
            (state, label) = Self.decided(by: experts, history, question)
            if let form = question as? FormQuestion { complete(by: form, history.answers, policy) }
        } else {
            let (decision, votes) = question.replay(
                history.answers, policy: policy, openPrefix: history.openPrefixLength)
            switch decision.outcome {
            case .open(let wanted): (state, self.wanted) = (.open, wanted)
            case .contested: state = .contested
            case .settled(let key, let support):
                state = .settled
                label = Label(
                    text: decision.label ?? key, key: key, support: support, votes: votes,
                    method: decision.method.rawValue)
            }
        }
        if !history.hasContent, state == .open || state == .contested { (state, wanted) = (.discarded, 0) }
    }

    /// Has the annotators answer the questions that were added after the experts decided.
    private mutating func complete(by form: FormQuestion, _ answers: [KeyedAnswer], _ policy: QuorumPolicy) {
        guard let decided = label,
            let rest = form.completing((decided.text, decided.key), with: answers, policy: policy)
        else { return }
        (state, wanted) = (rest.outcome.state, rest.outcome.wanted)
        label = rest.outcome.key.map { key in
            Label(
                text: rest.label ?? key, key: key, support: answers.count { form.supports($0.key, label: key) },
                votes: answers.count, method: decided.method)
        }
    }

    /// All decisions, or if some have every question that was added since the first, only the discards and those.
    private static func currentDecisions(_ history: TaskHistory, _ question: any Question) -> [TaskHistory
        .ExpertDecision]
    {
        guard let form = (question as? FormQuestion)?.form, !form.followUps.isEmpty else { return history.decisions }
        let missing = history.decisions.map { decision -> Int? in
            if case .label(let text, _) = decision { form.followUps(missingFrom: FormAnswer(text)).count } else { nil }
        }
        let least = missing.compactMap(\.self).min()
        return zip(history.decisions, missing).filter { $1 == nil || $1 == least }.map(\.0)
    }

    private static func decided(
        by experts: Int, _ history: TaskHistory, _ question: any Question
    ) -> (TaskState, Label?) {
        var keys: [String] = []
        var discards = 0
        for decision in currentDecisions(history, question) {
            switch decision {
            case .discard:
                discards += 1
                if discards >= experts { return (.discarded, nil) }
            case .label(let text, let key):
                keys.append(key)
                guard keys.count(where: { question.confirms(key, decision: $0) }) >= experts else { continue }
                let label = Label(
                    text: text, key: key, support: history.answers.count { question.supports($0.key, label: key) },
                    votes: history.answers.count, method: ConsensusLabel.adjudicated)
                return (.settled, label)
            }
        }
        return (.contested, nil)
    }
}
