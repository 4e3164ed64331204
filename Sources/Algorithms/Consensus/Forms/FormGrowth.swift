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

    /// This answer with what a later one says to the questions that it does not cover.
    package func amended(by later: FormAnswer, in form: Form) -> FormAnswer {
        var amended = self
        let covered = form.questions.filter { covers($0, of: form) || $0.earlierTasks != nil && later.mentions($0) }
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

    /// The names of the questions that an answer covers and that are still asked, or nil unless the form has grown.
    package func questions(coveredBy answer: String) -> [String]? {
        guard hasGrown else { return nil }
        let answer = FormAnswer(answer)
        return questions.filter { !$0.isRetired && answer.covers($0, of: self) }.map(\.name)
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

extension FormQuestion {
    /// The questions to ask somebody about an open task.
    ///
    /// - Parameters:
    ///   - own: Their earlier answer to it.
    ///   - decided: The label that experts have given it.
    package func questions(
        toAsk own: String?, after answers: [KeyedAnswer], decided: String?, policy: QuorumPolicy
    ) -> [QuestionSettings] {
        if let known = own ?? decided, case let missing = form.followUps(missingFrom: FormAnswer(known)),
            !missing.isEmpty
        {
            return missing
        }
        let needed = form.neededQuestions(after: answers.first.map { FormAnswer($0.answer) })
        guard own == nil, !answers.isEmpty, !form.followUps.isEmpty else { return needed }
        let open = FormQuorum(self, answers: answers, policy: policy).ballots.filter {
            $0.decision.outcome.state == .open
        }
        return !open.isEmpty && open.allSatisfy(\.settings.isFollowUp) ? form.followUps : needed
    }

    /// The vote on the follow-ups that an expert's label lacks, or nil if it lacks none.
    func completing(_ decided: KeyedAnswer, with answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision? {
        guard !form.followUps(missingFrom: FormAnswer(decided.answer)).isEmpty else { return nil }
        return FormQuorum(self, answers: answers, policy: policy, decided: decided).decision
    }
}
