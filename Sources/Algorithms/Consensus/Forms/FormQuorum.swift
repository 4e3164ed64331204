internal import QuorumCore

/// The quorum rule for forms: each question settles by its own `Ballot`.
///
/// A question that depends on another is *active* once that one has settled on a value that asks for it. The task is open
/// while an active question is, then contested if one is, and otherwise settled. It wants as many answers as the neediest
/// active question, so none is surplus.
struct FormQuorum {
    private typealias Vote = (answer: FormAnswer, key: FormAnswer)
    /// Those of the active questions, in the form's order.
    private(set) var ballots: [Ballot] = []
    /// The values that have settled.
    private(set) var label = FormAnswer()
    private(set) var key = FormAnswer()
    private let form: Form
    private let answers: [Vote]

    /// - Parameter keepsAgreedParts: Whether the parts that have a quorum stand in for the label of an unsettled question,
    ///   so that the questions about those parts are voted on too.
    init(
        _ question: FormQuestion, answers: [KeyedAnswer], policy: QuorumPolicy, settled: SettledPart? = nil,
        keepsAgreedParts: Bool = false
    ) {
        let form = question.form
        self.form = form
        self.answers = answers.prefix(policy.max).map {
            let answer = form.values(in: $0.answer)
            return (answer, $0.key == $0.answer ? answer : form.values(in: $0.key))
        }
        var asked = form.questions
        var limit = policy.max
        if form.hasGrown {
            let first = self.answers.first?.answer ?? settled?.wholeLabel
            asked = form.neededQuestions(after: first) + form.questions.filter(\.isRetired)
            limit -= form.extraSlots(after: self.answers.map(\.answer))
        }
        if let settled {
            label = settled.values
            key = settled.keys
            asked.removeAll { settled.questions.contains(form.set(of: [$0])) }
        }
        for var settings in asked where settings.isVoted {
            let name = settings.name
            settings.matching.hasDependents = form.questions.contains { $0.each == name || $0.on == name }
            settings.matching.votesOnMarks = policy.votesOnMarks
            let agree = max((settings.agree ?? question.agree) + policy.agree - question.agree, 1)
            let voters = form.hasGrown ? self.answers.filter { $0.answer.covers(settings, of: form) } : self.answers
            let own = votes(on: settings, of: voters).enumerated().map { element, values -> Ballot? in
                guard label.asks(settings, about: element, of: form) else { return nil }
                let ballot = Ballot(
                    settings, element: element, values: values, agree: agree, remaining: max(limit - voters.count, 0))
                // A retired question keeps what it has settled on, and holds no task back.
                return settings.isRetired && ballot.label == nil ? nil : ballot
            }
            let values = own.map { $0?.label ?? (keepsAgreedParts ? $0?.agreedParts : nil) }
            label[settings] = values.map { $0?.answer }
            key[settings] = values.map { $0?.key }
            ballots += own.compactMap { $0 }
        }
        // A label records a follow-up that has settled as blank, so that it is not asked again.
        label.mark(asked: asked.filter(\.isFollowUp), of: form)
        key.mark(asked: asked.filter(\.isFollowUp), of: form)
    }

    var decision: QuorumDecision {
        var wanted = 0
        var support = answers.count
        var isContested = false
        for ballot in ballots {
            switch ballot.decision.outcome {
            case .open(let own): wanted = max(wanted, own)
            case .settled(_, let own): support = min(support, own + abstentions(from: ballot))
            case .contested: isContested = true
            }
        }
        // One person writes before the others verify.
        if answers.isEmpty, !ballots.isEmpty, form.showsDrafts { wanted = 1 }
        if wanted > 0 { return QuorumDecision(.open(wanted: wanted), by: .formQuorum) }
        if isContested { return QuorumDecision(.contested, by: .formQuorum) }
        return QuorumDecision(.settled(key: key.json, support: support), label: label.json, by: .formQuorum)
    }

    /// The answers whose authors were never asked the question. They do not count against its label.
    private func abstentions(from ballot: Ballot) -> Int {
        form.hasGrown ? answers.count { !$0.answer.covers(ballot.settings, of: form) } : 0
    }

    var reason: String {
        func names(in state: TaskState) -> String {
            let names = Set(ballots.filter { $0.decision.outcome.state == state }.map(\.settings.name))
            return form.questions.map(\.name).filter(names.contains).joined(separator: ", ")
        }
        return switch decision.outcome {
        case .settled: "Every question has reached its quorum."
        case .contested: "These questions are contested: \(names(in: .contested))."
        case .open: "These questions need more answers: \(names(in: .open))."
        }
    }

    /// For each element of a question, what those who were asked about it said.
    private func votes(on settings: QuestionSettings, of answers: [Vote]) -> [[KeyedAnswer?]] {
        if let (parent, regions) = form.regions(of: settings) {
            return votes(on: settings, of: answers, about: parent, regions)
        }
        // While no answer has a value for any element, one ballot stands for them all.
        let siblings = form.questions.filter { $0.each != nil && $0.hasSameElements(as: settings) }
        let counts = siblings.flatMap { sibling in
            answers.compactMap { $0.answer.members[sibling.name]?.elements?.count }
        }
        return (0..<(counts.max() ?? 1)).map { element in
            answers.filter { $0.answer.asks(settings, about: element, of: form) }.map { given in
                given.answer[settings, element].map { ($0, given.key[settings, element] ?? $0) }
            }
        }
    }

    private func votes(
        on settings: QuestionSettings, of answers: [Vote], about parent: QuestionSettings, _ regions: any RegionQuestion
    ) -> [[KeyedAnswer?]] {
        guard let ballot = ballots.first(where: { $0.settings.name == parent.name }), let settled = key[parent, 0],
            let policy = ballot.policy
        else { return [] }
        let voters = answers.filter { $0.key.members[parent.name] != nil }
        let marked = voters.compactMap { $0.key[parent, 0] }
        var positions =
            ballot.label == nil
            ? marked.map { regions.positions(of: settled, in: $0) }
            : regions.supporters(of: settled, among: marked, policy: policy)
        if settings.kind == .relations, policy.votesOnMarks {
            positions = zip(marked, positions).map { regions.ends(of: settled, in: $0, matches: $1) }
        }
        let aligned = RegionAlignment(
            regions: regions, label: settled, marked: marked, positions: positions, guides: ballot.votes.count
        ).values(of: settings, in: voters.map(\.answer))
        let question = settings.question
        var votes = [[KeyedAnswer?]](repeating: [], count: aligned.first?.count ?? 0)
        for (voter, values) in zip(voters, aligned) {
            for case (let element, let own?) in values.enumerated()
            where voter.answer.asks(settings, about: own.position, of: form) {
                votes[element].append(own.value.map { ($0, question.key(of: $0)) })
            }
        }
        return votes
    }
}
