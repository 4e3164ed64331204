internal import QuorumCore

/// One or several labels of a tree. An answer also votes for their ancestors, and the deepest nodes with a quorum win.
struct TaxonomyQuestion: Question {
    let settings: QuestionSettings

    private var takesSeveral: Bool { settings.kind == .multilabel }

    /// The same question without the tree.
    private var flat: any Question {
        takesSeveral ? LabelSetQuestion(settings: settings) : ChoiceQuestion(settings: settings)
    }

    var valueType: ValueType { flat.valueType }

    func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        self.answer(of: labels(in: try flat.canonical(answer, in: context)))
    }

    func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        let quorum = SetQuorum(answers.map { nodes(in: $0.key) }, policy: policy)
        return QuorumDecision(lacksOneBranch(quorum) ? .contested : quorum.outcome(key: answer), by: .pathQuorum)
    }

    func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String {
        let quorum = SetQuorum(answers.map { nodes(in: $0.key) }, policy: policy)
        return lacksOneBranch(quorum)
            ? "No single branch of the tree has reached the quorum." : quorum.reason(noun: "label") { "“\($0)”" }
    }

    /// An answer may be more specific than the label.
    func matches(_ key: String, label: String) -> Bool {
        let correct = labels(in: label)
        return correct.isSubset(of: nodes(in: key))
            && labels(in: key).allSatisfy { !correct.isDisjoint(with: LabelPath.nodes(to: $0)) }
    }

    func similarity(_ key: String, label: String) -> Double { Self.f1(nodes(in: key), nodes(in: label)) }

    func confusions(_ key: String, _ other: String) -> [(String, String)] { flat.confusions(key, other) }

    func labels(in answer: String) -> Set<String> { flat.labels(in: answer) }

    func replacingLabels(in answer: String, by successors: [String: String]) -> String {
        let renamed = flat.replacingLabels(in: answer, by: successors)
        return renamed == answer ? answer : self.answer(of: labels(in: renamed))
    }

    private func nodes(in answer: String) -> Set<String> { Set(labels(in: answer).flatMap(LabelPath.nodes)) }

    private func answer(of nodes: Set<String>) -> String {
        let deepest = Array(LabelPath.deepest(of: nodes))
        return takesSeveral ? CanonicalAnswer.text(labels: deepest) : deepest.first ?? ""
    }

    /// Whether every node is decided, but a question that takes one label is left with none.
    private func lacksOneBranch(_ quorum: SetQuorum<String>) -> Bool {
        !takesSeveral && quorum.outcome(key: answer).state == .settled
            && LabelPath.deepest(of: quorum.accepted).count != 1
    }
}
