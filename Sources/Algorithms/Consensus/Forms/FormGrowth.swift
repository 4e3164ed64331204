package import QuorumCore

// A form that has grown has three sorts of answers: earlier ones, which lack the added questions; follow-ups, which have
// nothing else; and whole ones. Each question is voted on by the answers that cover it.

extension FormAnswer {
    /// Whether its author was asked the question, or would have been if its conditions had held.
    package func covers(_ question: QuestionSettings, of form: Form) -> Bool {
        guard question.earlierTasks == nil else { return mentions(question) }
        return !form.questions.contains { $0.earlierTasks != nil && mentions($0) }
            || form.questions.contains { $0.earlierTasks == nil && mentions($0) }
    }

    func mentions(_ question: QuestionSettings) -> Bool {
        members[question.name] != nil || blanks.contains(question.name)
    }

    /// Records that these questions were asked, as far as the values do not show it.
    mutating func mark(asked: [QuestionSettings], of form: Form) {
        for question in asked where question.earlierTasks != nil && !mentions(question) { blanks.insert(question.name) }
        if let original = asked.first(where: { !covers($0, of: form) }) { blanks.insert(original.name) }
    }

    package func isPart(of other: FormAnswer) -> Bool { members.allSatisfy { other.members[$0] == $1 } }

    /// This answer as if its author had not been asked the questions.
    package func without(_ questions: [QuestionSettings]) -> FormAnswer {
        var rest = self
        for name in questions.map(\.name) {
            rest.members[name] = nil
            rest.blanks.remove(name)
        }
        return rest
    }

    /// This answer with what a later one says to the questions that it does not cover.
    package func amended(by later: FormAnswer, in form: Form) -> FormAnswer {
        var amended = self
        let covered = form.questions.filter { covers($0, of: form) || later.covers($0, of: form) }
        for question in covered where !covers(question, of: form) {
            amended.members[question.name] = later.members[question.name]
        }
        amended.mark(asked: covered, of: form)
        return amended
    }
}

extension Form {
    /// Whether some of its questions are not asked in every task.
    package var hasGrown: Bool { questions.contains { $0.earlierTasks != nil || $0.isRetired } }

    /// The questions that the label of a task needs.
    ///
    /// - Parameter first: The task's first answer.
    package func neededQuestions(after first: FormAnswer?) -> [QuestionSettings] {
        questions.filter { !$0.isRetired && ($0.earlierTasks != .blank || first?.covers($0, of: self) ?? true) }
    }

    /// The questions whose values decide whether this one is asked, or what about.
    package func parents(of question: QuestionSettings) -> [QuestionSettings] {
        questions.filter { $0.name == question.each || $0.name == question.on || question.when[$0.name] != nil }
    }

    /// The names of the questions that its author last answered and that are still asked, or nil unless the form has grown.
    package func lastQuestions(of answer: String, submittedAt: Timestamp?) -> [String]? {
        guard hasGrown else { return nil }
        let (added, answer) = (submittedAt.map { amendment(of: answer, submittedAt: $0) } ?? [], FormAnswer(answer))
        return (added.isEmpty ? questions.filter { !$0.isRetired && answer.covers($0, of: self) } : added).map(\.name)
    }

    /// The questions that last joined an answer after it was submitted.
    package func amendment(of answer: String, submittedAt: Timestamp) -> [QuestionSettings] {
        let later = followUps.filter { $0.addedAt ?? submittedAt > submittedAt && FormAnswer(answer).mentions($0) }
        let latest = later.compactMap(\.addedAt).max()
        return later.filter { $0.addedAt == latest }
    }

    /// What a key says to the questions that every task was asked, or nil if it answers only added ones.
    package func originalPart(of key: String) -> String? {
        guard hasGrown else { return key }
        let rest = FormAnswer(key).without(questions.filter { $0.earlierTasks != nil || $0.isRetired })
        return rest.members.isEmpty ? nil : rest.json
    }

    package func followUps(missingFrom answer: FormAnswer) -> [QuestionSettings] {
        followUps.filter { !answer.covers($0, of: self) }
    }

    /// How many answers a task may get beyond its limit, so that each question has that limit to itself.
    package func extraSlots(after answers: [FormAnswer]) -> Int {
        let asked = questions.filter { $0.earlierTasks != .blank }
        guard asked.contains(where: { $0.earlierTasks != nil }) else { return 0 }
        return asked.map { question in answers.count { !$0.covers(question, of: self) } }.max() ?? 0
    }
}

extension QuestionSettings {
    fileprivate var round: Timestamp? { isFollowUp ? addedAt : nil }
}

extension FormQuestion {
    /// The questions that an open task is served for.
    ///
    /// A task that has always had all of them is asked as a whole. Otherwise the follow-ups that were added together are one
    /// round, and so are the other questions. A round is asked while one of its questions is open.
    ///
    /// - Parameters:
    ///   - begunAt: The time of the task's first answer.
    ///   - decided: The label that experts have given the task.
    package func openQuestions(
        after answers: [KeyedAnswer], begunAt: Timestamp?, decided: String?, policy: QuorumPolicy
    )
        -> [QuestionSettings]
    {
        let needed = form.neededQuestions(after: answers.first.map { FormAnswer($0.answer) })
        let ballots = voteInRounds(answers, begunAt: begunAt, decided: decided, policy: policy)?.ballots ?? []
        let rounds = Set(ballots.filter { $0.decision.outcome.state == .open }.map(\.settings.round))
        return rounds.isEmpty ? needed : needed.filter { rounds.contains($0.round) }
    }

    /// The values of the rounds that have settled, which nobody is asked again. See `openQuestions`.
    package func settledRounds(
        after answers: [KeyedAnswer], begunAt: Timestamp?, decided: String?, policy: QuorumPolicy
    ) -> FormAnswer? {
        guard let quorum = voteInRounds(answers, begunAt: begunAt, decided: decided, policy: policy) else { return nil }
        let unsettled = Set(quorum.ballots.filter { $0.decision.outcome.state != .settled }.map(\.settings.round))
        return quorum.label.without(form.questions.filter { unsettled.contains($0.round) })
    }

    /// Returns nil for a task that is asked as a whole.
    private func voteInRounds(_ answers: [KeyedAnswer], begunAt: Timestamp?, decided: String?, policy: QuorumPolicy)
        -> FormQuorum?
    {
        let given = answers.map { FormAnswer($0.answer) }
        let needed = form.neededQuestions(after: given.first)
        let isEarlier = form.followUps.compactMap(\.addedAt).contains { $0 > begunAt ?? $0 }
        let isUniform = given.allSatisfy { answer in needed.allSatisfy { answer.covers($0, of: form) } }
        guard !form.followUps.isEmpty, decided != nil || isEarlier || !isUniform else { return nil }
        return FormQuorum(self, answers: answers, policy: policy, decided: decided.map { ($0, key(of: $0)) })
    }

    /// The vote on the follow-ups that an expert's label lacks, or nil if it lacks none.
    func completing(_ decided: KeyedAnswer, with answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision? {
        guard !form.followUps(missingFrom: FormAnswer(decided.answer)).isEmpty else { return nil }
        return FormQuorum(self, answers: answers, policy: policy, decided: decided).decision
    }
}
