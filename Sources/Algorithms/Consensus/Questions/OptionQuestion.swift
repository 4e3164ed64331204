internal import QuorumCore

/// One or several of the options that each task brings, by their positions.
struct OptionQuestion: SetQuestion {
    let settings: QuestionSettings

    private var takesSeveral: Bool { settings.kind == .multilabel }

    var valueType: ValueType { takesSeveral ? .list(.integer(nil)) : .integer(nil) }

    var needsContent: Bool { true }

    func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        let (chosen, last) = (positions(in: answer), context.elementCount - 1)
        let count = takesSeveral ? JSONTree(answer)?.elements?.count : 1
        guard chosen.count == count, chosen.allSatisfy({ $0 >= 0 && $0 <= last }) else {
            throw takesSeveral
                ? AnswerError("answer", "These are no options; send a list of distinct positions from 0 to \(last).")
                : AnswerError("answer", "This is no option; send a position from 0 to \(last).")
        }
        return self.answer(of: chosen)
    }

    func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        guard policy.match == .label else { return QuorumDecision(whole: answers, policy: policy) }
        return QuorumDecision(quorum(answers, policy).outcome(key: answer), by: .labelQuorum)
    }

    func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String {
        guard policy.match == .label else { return QuorumReason.answers(keys: answers.map(\.key), policy: policy) }
        return quorum(answers, policy).reason(noun: "label") { "#\($0 + 1)" }
    }

    func count(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> PartCount? {
        guard takesSeveral else { return nil }
        return SetQuorum.count(
            answers.map { positions(in: $0.key) }, policy: policy, marks: { MarkVote.marks(ofLabels: $0) }, text: answer
        )
    }

    func score(_ key: String, truth: String) -> Double { Self.f1(positions(in: key), positions(in: truth)) }

    /// Positions mean something else in each task.
    func confusions(_ key: String, _ other: String) -> [(String, String)] { [] }

    private func positions(in answer: String) -> Set<Int> {
        Set(JSONTree(answer).flatMap { takesSeveral ? $0.elements : [$0] }?.compactMap(\.integer) ?? [])
    }

    private func answer(of positions: Set<Int>) -> String {
        let list = positions.sorted().map(String.init).joined(separator: ",")
        return takesSeveral ? "[\(list)]" : list
    }

    private func quorum(_ answers: [KeyedAnswer], _ policy: QuorumPolicy) -> SetQuorum<Int> {
        SetQuorum(answers.map { positions(in: $0.key) }, policy: policy) { MarkVote.marks(ofLabels: $0) }
    }
}
