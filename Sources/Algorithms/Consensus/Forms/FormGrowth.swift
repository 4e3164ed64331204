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

    /// This answer together with its author's answer to other questions.
    package func joined(with other: FormAnswer, in form: Form) -> FormAnswer {
        var joined = self
        joined.members.merge(other.members) { own, _ in own }
        joined.blanks.formUnion(other.blanks)
        // Sorted, so that a frozen vote reads the same after questions were moved.
        let covered = form.questions.filter { covers($0, of: form) || other.covers($0, of: form) }
        joined.mark(asked: covered.sorted { $0.name < $1.name }, of: form)
        return joined
    }
}

extension Form {
    /// Whether some of its questions are not asked in every task.
    package var hasGrown: Bool { questions.contains { $0.earlierTasks != nil || $0.isRetired } }

    /// The questions that the label of a task needs.
    ///
    /// - Parameter first: The task's first answer, or its label if nobody has answered it.
    package func neededQuestions(after first: FormAnswer?) -> [QuestionSettings] {
        let asked = questions.filter { !$0.isRetired }
        let needed = asked.filter { $0.earlierTasks != .blank || first?.covers($0, of: self) ?? true }
        // If all of its own questions are retired, the task would otherwise settle on nothing.
        return needed.contains(where: \.isVoted) ? needed : asked
    }

    /// The questions whose values decide whether this one is asked, or what about.
    package func parents(of question: QuestionSettings) -> [QuestionSettings] {
        questions.filter { $0.name == question.each || $0.name == question.on || question.when[$0.name] != nil }
    }

    /// The names of the questions that an answer covers and that are still asked, or nil unless the form has grown.
    package func askedQuestions(in answer: String) -> [String]? {
        hasGrown ? questions(in: set(coveredBy: answer)).filter { !$0.isRetired }.map(\.name) : nil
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
        let asked =
            questions.filter { $0.earlierTasks != .blank } + neededQuestions(after: answers.first).filter(\.isVoted)
        // A question that is no longer asked of this task may have had answers of its own before.
        guard questions.contains(where: { $0.earlierTasks != nil }) else { return 0 }
        return asked.map { question in answers.count { !$0.covers(question, of: self) } }.max() ?? 0
    }
}

extension QuestionSettings {
    fileprivate var round: Timestamp? { isFollowUp ? addedAt : nil }
}

extension FormQuestion {
    /// How far the rounds of a task without a label have come.
    package struct Rounds {
        /// The questions that it is served for, or would be if it got more votes.
        package let open: [QuestionSettings]
        /// The values of the rounds that nobody is asked again.
        package let settled: FormAnswer?
    }

    /// Whether one of the questions needs more answers.
    package func isOpen(_ questions: QuestionSet, after answers: [KeyedAnswer], policy: QuorumPolicy) -> Bool {
        let open = FormQuorum(self, answers: answers, policy: policy).ballots.filter {
            $0.decision.outcome.state == .open
        }
        return !form.set(of: open.map(\.settings)).isDisjoint(with: questions)
    }

    /// A task that has always had all questions is asked as a whole. Otherwise the follow-ups that were added together are
    /// one round, and so are the other questions. A round is asked while one of its questions is open.
    ///
    /// - Parameter begunAt: The time of the task's first answer.
    package func rounds(after answers: [KeyedAnswer], begunAt: Timestamp?, settled: SettledPart?, policy: QuorumPolicy)
        -> Rounds
    {
        let given = answers.map { FormAnswer($0.answer) }
        let needed = form.neededQuestions(after: given.first ?? settled?.wholeLabel)
        let unkept = needed.filter { settled?.questions.contains(form.set(of: [$0])) != true }
        guard !form.followUps.isEmpty else {
            // A withdrawn follow-up is still needed in a task whose first answer covers that follow-up.
            guard let settled, unkept.contains(where: \.isVoted) else { return Rounds(open: needed, settled: nil) }
            return Rounds(open: unkept, settled: settled.values)
        }
        let isEarlier = form.followUps.compactMap(\.addedAt).contains { $0 > begunAt ?? $0 }
        let isUniform = given.allSatisfy { answer in needed.allSatisfy { answer.covers($0, of: form) } }
        guard settled != nil || isEarlier || !isUniform else { return Rounds(open: needed, settled: nil) }
        let quorum = FormQuorum(self, answers: answers, policy: policy, settled: settled)
        func rounds(in state: TaskState) -> Set<Timestamp?> {
            Set(quorum.ballots.filter { $0.decision.outcome.state == state }.map(\.settings.round))
        }
        let unsettled = rounds(in: .open).union(rounds(in: .contested))
        let asked = rounds(in: .open).isEmpty ? unsettled : rounds(in: .open)
        let open = unkept.filter { asked.contains($0.round) }
        return Rounds(
            open: open.isEmpty ? needed : open,
            settled: quorum.label.without(form.questions.filter { unsettled.contains($0.round) }))
    }
}
