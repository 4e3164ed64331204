package import QuorumCore

/// How the vote on one question of a task stands, or on one of its elements.
package struct QuestionStanding: Sendable {
    package let name: String
    /// 0 for a question without `each`.
    package let element: Int
    package let state: TaskState
    /// nil unless it is settled, and if it settled as blank.
    package let label: String?
    package let support: Int
    package let votes: Int
    /// As `ConsensusLabel.method`. nil unless it is settled.
    package let method: String?
    fileprivate let ballot: Ballot?

    package var reason: String { ballot?.reason ?? "\(support) of \(votes) answers match." }

    /// See `Question.details`.
    package var details: JSONTree? { ballot?.details }
}

extension FormQuestion {
    /// The standing of each active question. It follows from the task's answers and label, so it is not stored.
    ///
    /// A question whose label is the one that its quorum gives keeps that vote. Any other has the method of the task.
    package func standings(
        of answers: [KeyedAnswer], policy: QuorumPolicy, label: ConsensusLabel?, settled: SettledPart? = nil
    )
        -> [QuestionStanding]
    {
        let answers = Array(answers.prefix(label?.votes ?? policy.max))
        let quorum = FormQuorum(self, answers: answers, policy: policy)
        if let label {
            return standings(
                behind: form.values(in: label.label), keys: form.values(in: label.key), method: label.method,
                answers: answers, quorum: quorum)
        }
        let rest = settled.map { FormQuorum(self, answers: answers, policy: policy, settled: $0) } ?? quorum
        let voted = rest.ballots.map { QuestionStanding($0, element: $0.element, label: $0.label?.answer) }
        guard let settled else { return voted }
        let names = form.questions(in: settled.questions).map(\.name)
        let kept = standings(
            behind: settled.values, keys: settled.keys, method: settled.label.method, answers: answers, quorum: quorum)
        return kept.filter { names.contains($0.name) } + voted
    }

    private func standings(
        behind values: FormAnswer, keys: FormAnswer, method: String, answers: [KeyedAnswer], quorum: FormQuorum
    ) -> [QuestionStanding] {
        let given = answers.map { form.values(in: $0.key) }
        var standings: [QuestionStanding] = []
        for settings in form.questions where settings.isVoted {
            let ballots = Dictionary(
                grouping: quorum.ballots.filter { $0.settings.name == settings.name }, by: \.element)
            let aligned = given.map { self.values(of: settings, in: $0, along: keys) }
            for (element, voted) in self.values(of: settings, in: quorum.key, along: keys).enumerated()
            where keys[settings, element] != nil || settings.isOptional && keys.asks(settings, about: element, of: form)
            {
                let key = keys[settings, element]
                if let ballot = voted.flatMap({ ballots[$0.position]?.first }),
                    ballot.decision.outcome.state == .settled,
                    voted?.value == key
                {
                    standings.append(QuestionStanding(ballot, element: element, label: values[settings, element]))
                    continue
                }
                let votes = zip(given, aligned).compactMap { answer, values -> AnswerComparison? in
                    guard let own = values.dropFirst(element).first ?? AlignedValue(position: element, value: nil),
                        answer.covers(settings, of: form), answer.asks(settings, about: own.position, of: form)
                    else { return nil }
                    return AnswerComparison(settings: settings, key: own.value, truth: key)
                }
                standings.append(
                    QuestionStanding(
                        name: settings.name, element: element, state: .settled, label: values[settings, element],
                        support: votes.count(where: \.isSupport), votes: votes.count, method: method, ballot: nil)
                )
            }
        }
        return standings
    }
}

extension QuestionStanding {
    fileprivate init(_ ballot: Ballot, element: Int, label: String?) {
        let outcome = ballot.decision.outcome
        let support = if case .settled(_, let support) = outcome { support } else { 0 }
        self.init(
            name: ballot.settings.name, element: element, state: outcome.state, label: label, support: support,
            votes: ballot.votes.count, method: outcome.state == .settled ? ballot.decision.method.rawValue : nil,
            ballot: ballot)
    }
}
