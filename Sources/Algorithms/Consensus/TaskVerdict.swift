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
    package var settledPart: SettledPart?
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
/// 4. A label from before questions were added stays, and the quorum decides those.
/// 5. Otherwise the quorum decides, replaying the answers one at a time.
///
/// A task that ends up without a label and has no content is discarded.
package struct TaskVerdict: Sendable {
    /// A newly decided label.
    package struct Label: Sendable, Hashable {
        package let text: String
        package let key: String
        /// How many of the `votes` match it.
        package let support: Int
        package let votes: Int
        package let method: String

        package init(text: String, key: String, support: Int, votes: Int, method: String) {
            self.text = text
            self.key = key
            self.support = support
            self.votes = votes
            self.method = method
        }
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
        } else if !Self.currentDecisions(history, question).isEmpty {
            (state, label) = Self.decided(by: experts, history, question)
            if let label, let question = question as? FormQuestion,
                case let part = SettledPart(label, of: question.form), part.questions != .all
            {
                complete(part, by: question, history.answers, policy)
            }
        } else if let part = history.settledPart, let question = question as? FormQuestion {
            state = .open
            complete(part, by: question, history.answers, policy)
        } else {
            let (decision, votes) = question.replay(
                history.answers, policy: policy, openPrefix: history.openPrefixLength)
            switch decision.outcome {
            case .open(let wanted):
                state = .open
                self.wanted = wanted
            case .contested: state = .contested
            case .settled(let key, let support):
                state = .settled
                label = Label(
                    text: decision.label ?? key, key: key, support: support, votes: votes,
                    method: decision.method.rawValue)
            }
        }
        if !history.hasContent, state == .open || state == .contested {
            state = .discarded
            wanted = 0
        }
    }

    /// Has the annotators answer the questions that a label lacks.
    private mutating func complete(
        _ part: SettledPart, by form: FormQuestion, _ answers: [KeyedAnswer], _ policy: QuorumPolicy
    ) {
        let rest = FormQuorum(form, answers: answers, policy: policy, settled: part).decision
        state = rest.outcome.state
        wanted = rest.outcome.wanted
        label = nil
        guard case .settled(let key, let addedSupport) = rest.outcome else { return }
        let isAdjudicated = part.label.method == ConsensusLabel.adjudicated
        let dissenters = part.label.votes - part.label.support
        let support =
            isAdjudicated
            ? answers.count { form.supports($0.key, label: key) }
            : max(min(addedSupport, answers.count - dissenters), 1)
        label = Label(
            text: rest.label ?? key, key: key, support: support, votes: max(answers.count, support),
            method: isAdjudicated ? part.label.method : rest.method.rawValue)
    }

    /// The discards, and of the labels that go beyond the settled part those that lack the fewest added questions.
    private static func currentDecisions(_ history: TaskHistory, _ question: any Question) -> [TaskHistory
        .ExpertDecision]
    {
        guard !history.decisions.isEmpty, let form = (question as? FormQuestion)?.form, form.hasGrown else {
            return history.decisions
        }
        let decisions = history.decisions.filter { decision in
            guard case .label(let text, _) = decision, let part = history.settledPart else { return true }
            return !part.questions.contains(form.set(coveredBy: text))
        }
        let missing = decisions.map { decision -> Int? in
            if case .label(let text, _) = decision { form.followUps(missingFrom: FormAnswer(text)).count } else { nil }
        }
        let least = missing.compactMap(\.self).min()
        return zip(decisions, missing).filter { $1 == nil || $1 == least }.map(\.0)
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
