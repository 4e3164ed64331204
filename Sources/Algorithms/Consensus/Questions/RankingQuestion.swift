package import QuorumCore

/// An order of a task's options or of the question's labels, as tiers. A comparison is a ranking of two, which is spelled
/// `a`, `b` or `tie`.
package struct RankingQuestion: SingleQuestion {
    package let settings: QuestionSettings

    private var isComparison: Bool { settings.kind == .pairwise }

    package var valueType: ValueType {
        settings.kind.fixedLabels.map(ValueType.choice)
            ?? .list(.list(settings.labels.isEmpty ? .integer(nil) : .choice(settings.labels)))
    }

    package var needsContent: Bool { !isComparison && settings.labels.isEmpty }

    /// Reads an answer. An option that has a tier to itself may stand without its list.
    package func ranking(in answer: String) -> Ranking? {
        guard !isComparison else {
            return PairwiseChoice(rawValue: answer).flatMap {
                Ranking(tiers: $0 == .tie ? [[0, 1]] : $0 == .a ? [[0], [1]] : [[1], [0]])
            }
        }
        func position(_ option: JSONTree) -> Int {
            (settings.labels.isEmpty ? option.integer : option.text.flatMap(settings.labels.firstIndex)) ?? -1
        }
        return JSONTree(answer)?.elements.flatMap { Ranking(tiers: $0.map { ($0.elements ?? [$0]).map(position) }) }
    }

    package func answer(of ranking: Ranking) -> String {
        guard !isComparison else { return ranking.choice(between: 0, and: 1).rawValue }
        return JSONTree.array(ranking.tiers.map { .array($0.map(option)) }).json
    }

    package func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        guard !isComparison else { return try settings.schema.choice(answer) }
        let count = settings.labels.isEmpty ? context.elementCount : settings.labels.count
        guard let ranking = ranking(in: answer), ranking.count == count else {
            let example = JSONTree.array((0..<count).map { .array([option($0)]) }).json
            throw AnswerError(
                "answer",
                "A ranking has each of the \(count) options once, the best first; send tiers such as \(example).")
        }
        guard settings.matching.allowsTies || ranking.tiers.count == count else {
            throw AnswerError("answer", "This ranking allows no ties; give each option a place of its own.")
        }
        return self.answer(of: ranking)
    }

    package func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        let quorum = quorum(answers, policy)
        var outcome = quorum.outcome
        if case .settled(_, let support) = outcome, let order = quorum.order {
            outcome = .settled(key: answer(of: order), support: support)
        }
        return QuorumDecision(outcome, by: isComparison ? .quorum : .rankingQuorum)
    }

    package func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String {
        let quorum = quorum(answers, policy)
        guard quorum.pairs.count > 1 else { return QuorumReason.answers(keys: answers.map(\.key), policy: policy) }
        if quorum.outcome.state == .settled { return "Every preference has reached the quorum." }
        if quorum.undecided.isEmpty { return "Every pair has reached the quorum, but together they give no order." }
        return "Undecided pairs: \(quorum.undecided.count) of \(quorum.pairs.count)."
    }

    package func details(of answers: [KeyedAnswer], policy: QuorumPolicy) -> JSONTree? {
        let quorum = quorum(answers, policy)
        guard !isComparison, let order = quorum.order else { return nil }
        let undecided = quorum.undecided.map { pair -> JSONTree in
            let votes = PairwiseChoice.allCases.map { choice in JSONTree(integer: pair.votes.count { $0 == choice }) }
            return .object(["options": .array([option(pair.a), option(pair.b)]), "votes": .array(votes)])
        }
        return .object(["draft": valueType.value(of: answer(of: order)), "undecided": .array(undecided)])
    }

    package func supports(_ key: String, label: String) -> Bool {
        score(key, truth: label) >= settings.matching.minSimilarity
    }

    /// The share of the pairs that both order alike: Kendall's rank correlation, moved to the range from 0 to 1.
    package func score(_ key: String, truth: String) -> Double {
        guard key != truth else { return 1 }
        guard let given = ranking(in: key), let correct = ranking(in: truth) else { return 0 }
        return given.similarity(to: correct)
    }

    /// Positions mean something else in each task.
    package func confusions(_ key: String, _ other: String) -> [(String, String)] { [] }

    private func option(_ position: Int) -> JSONTree {
        settings.labels.isEmpty ? JSONTree(integer: position) : .string(settings.labels[position])
    }

    private func quorum(_ answers: [KeyedAnswer], _ policy: QuorumPolicy) -> RankingQuorum {
        RankingQuorum(
            answers.compactMap { ranking(in: $0.key) }, allowsTies: settings.matching.allowsTies, policy: policy)
    }
}
