internal import Consensus
package import QuorumCore
package import ServiceRecords

extension Project {
    /// The question that a request names. A project that asks only one needs no name.
    ///
    /// - Throws: `.invalid` with the field `question`.
    package func votedQuestion(named name: String?) throws(StoreError) -> QuestionSettings {
        let voted = questions.filter(\.isVoted)
        let matching = voted.filter { name == nil || $0.name == name }
        guard matching.count == 1 else {
            let names = voted.map(\.name).joined(separator: ", ")
            throw StoreError(.invalid, "Name one of these questions: \(names).", field: "question")
        }
        return matching[0]
    }

    /// The label that an answer stands for.
    func label(from answer: String) -> String { form.withoutComments(answer) }
}

extension Form {
    var hasComments: Bool { !questions.allSatisfy(\.isVoted) }

    func withoutComments(_ answer: String) -> String {
        guard hasComments else { return answer }
        var answer = FormAnswer(answer)
        for question in questions where !question.isVoted { answer.members[question.name] = nil }
        return answer.json
    }

    /// An answer or a label, with what the one that it replaces says to the retired questions that it does not mention.
    func withRetiredValues(_ new: String, from replaced: String) -> String {
        let retired = questions.filter(\.isRetired)
        guard !retired.isEmpty, var members = JSONTree(new)?.members else { return new }
        let old = FormAnswer(replaced).members
        for question in retired where members[question.name] == nil {
            guard parents(of: question).allSatisfy({ members[$0.name] == old[$0.name] }) else { continue }
            members[question.name] = old[question.name]
        }
        return JSONTree.object(members).json
    }

    /// The names of the questions to which two keys say something different.
    ///
    /// - Parameter skippingOmitted: Whether to compare only those that both have.
    package func differences(_ key: String, _ other: String, skippingOmitted: Bool = false) -> [String] {
        let first = FormAnswer(key).members
        let second = FormAnswer(other).members
        return questions.map(\.name).filter { name in
            let isShared = first[name] != nil && second[name] != nil
            return first[name] != second[name] && (isShared || !skippingOmitted)
        }
    }
}

extension AnswerContext {
    /// The text, the metadata, the duration and the pair of `chunk c`.
    static let columns: ColumnList =
        """
        c.text, c.metadata, ((c.end_unit - c.first_unit) * 1000 + c.sample_rate - 1) / c.sample_rate,
        \(TextPair.columns)
        """
}

extension ProjectReading {
    func answerContext(
        of task: TaskID, for question: any Question, as purpose: AnswerContext.Purpose
    ) throws(StoreError) -> AnswerContext {
        var context = AnswerContext(purpose: purpose)
        if question.needsContent,
            let row = try first(
                "SELECT \(AnswerContext.columns) FROM task t JOIN chunk c ON c.id = t.chunk WHERE t.id = $1", task)
        {
            (context.text, context.metadata, context.duration, context.pair) = try row.decode(
                String?.self, String?.self, Int?.self, TextPair?.self)
        }
        if purpose == .label, let form = (question as? FormQuestion)?.form, form.hasGrown {
            var first = try countedAnswers(to: task).first?.answer
            if first == nil { first = try fetchFirst("SELECT label FROM consensus WHERE task = $1", task) }
            if first == nil { first = try fetchFirst("SELECT label FROM settled_part WHERE task = $1", task) }
            context.asked = Set(form.neededQuestions(after: first.map(FormAnswer.init)).map(\.name))
        }
        return context
    }

    /// Whether a prediction or a gold answer has every question that the task's label needs.
    func isWholeLabel(_ answer: String, of task: TaskID, in project: Project) throws(StoreError) -> Bool {
        guard project.questions.count > 1 || project.questions[0].each != nil else { return true }
        let context = try answerContext(of: task, for: project.question, as: .label)
        return (try? project.question.canonical(answer, in: context)) != nil
    }
}
