internal import QuorumCore

/// One or several labels of a tree. An answer also votes for their ancestors, and the deepest nodes with a quorum win.
struct TaxonomyQuestion: SetQuestion {
    let settings: QuestionSettings

    private var takesSeveral: Bool { settings.kind == .multilabel }

    /// The same question without the tree.
    private var flat: any Question {
        takesSeveral ? LabelSetQuestion(settings: settings) : ChoiceQuestion(settings: settings)
    }

    var valueType: ValueType { flat.valueType }

    func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        let chosen = labels(in: try flat.canonical(answer, in: context))
        if let branch = forbiddenBranch(among: chosen) {
            throw AnswerError("answer", "\"\(branch)\" has labels below it; choose one of them.")
        }
        return self.answer(of: chosen)
    }

    func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        let outcome = vote(answers, policy).outcome
        // Any answer may leave the last undecided node without hope.
        let wanted = max(policy.agree - answers.count, 1)
        return QuorumDecision(outcome.state == .open ? .open(wanted: wanted) : outcome, by: .pathQuorum)
    }

    func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String { vote(answers, policy).reason }

    func count(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> PartCount? {
        guard takesSeveral else { return nil }
        return SetQuorum.count(answers.map { nodes(in: $0.key) }, policy: policy, marks: marks, text: answer)
    }

    /// An answer may be more specific than the label.
    func supports(_ key: String, label: String) -> Bool {
        let correct = labels(in: label)
        return correct.isSubset(of: nodes(in: key))
            && labels(in: key).allSatisfy { !correct.isDisjoint(with: LabelPath.nodes(to: $0)) }
    }

    func isCorrect(_ key: String, truth: String) -> Bool { supports(key, label: truth) }

    func score(_ key: String, truth: String) -> Double { Self.f1(nodes(in: key), nodes(in: truth)) }

    func confusions(_ key: String, _ other: String) -> [(String, String)] { flat.confusions(key, other) }

    func labels(in answer: String) -> Set<String> { flat.labels(in: answer) }

    func replacingLabels(in answer: String, by successors: [String: String]) -> String {
        let renamed = flat.replacingLabels(in: answer, by: successors)
        return renamed == answer ? answer : self.answer(of: labels(in: renamed))
    }

    /// A single choice needs no vote on marks, because it never settles without a label.
    private var marks: SetQuorum<String>.Marks? {
        guard takesSeveral else { return nil }
        return { MarkVote.marks(ofLabels: $0) }
    }

    private func nodes(in answer: String) -> Set<String> { Set(labels(in: answer).flatMap(LabelPath.nodes)) }

    private func answer(of nodes: Set<String>) -> String {
        let deepest = Array(LabelPath.deepest(of: nodes))
        return takesSeveral ? CanonicalAnswer.text(labels: deepest) : deepest.first ?? ""
    }

    private func forbiddenBranch(among nodes: Set<String>) -> String? {
        guard settings.matching.needsLeaves else { return nil }
        return LabelPath.deepest(of: nodes).sorted().first { node in
            let prefix = (node + "/").utf8
            return settings.labels.contains { $0.utf8.starts(with: prefix) }
        }
    }

    private func vote(_ answers: [KeyedAnswer], _ policy: QuorumPolicy) -> (outcome: QuorumOutcome, reason: String) {
        let given = answers.prefix(policy.max).map { nodes(in: $0.key) }
        var quorum = SetQuorum(given, policy: policy, marks: marks)
        if quorum.state == .contested {
            // Under a policy such as 2/2, a node can miss the quorum both ways. Below the top, its parent then stands.
            let remaining = policy.max - given.count
            let hopeless = Set(given.joined()).filter { node in
                LabelPath.components(of: node).count > 1 && given.count { $0.contains(node) } + remaining < policy.agree
            }
            quorum = SetQuorum(given.map { $0.subtracting(hopeless) }, policy: policy, marks: marks)
        }
        guard takesSeveral || quorum.state != .settled || LabelPath.deepest(of: quorum.accepted).count == 1 else {
            return (.contested, "No single branch of the tree has reached the quorum.")
        }
        if quorum.state == .settled, let branch = forbiddenBranch(among: quorum.accepted) {
            return (.contested, "“\(branch)” has reached the quorum, but no label below it has.")
        }
        return (quorum.outcome(key: answer), quorum.reason(noun: "label") { "“\($0)”" })
    }
}
