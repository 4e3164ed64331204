package import QuorumCore

/// A whole form as one question, so that a task keeps one answer per person and one label.
///
/// Its labels have their qualified names, such as `safe/yes`.
package struct FormQuestion: Question {
    package let form: Form
    /// The project's quorum. If a task's is higher, each question's own rises by as much.
    let agree: Int

    package init(_ form: Form, agree: Int) {
        self.form = form
        self.agree = agree
    }

    package var valueType: ValueType { .record(form.questions.map { .init($0.name, $0.memberType) }) }

    package var needsContent: Bool { form.questions.contains { $0.each != nil || $0.question.needsContent } }

    package func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        try FormValidation(of: answer, to: form, in: context).canonical.json
    }

    package func key(of answer: String) -> String {
        let answer = FormAnswer(answer)
        var key = FormAnswer()
        for settings in form.questions where settings.isVoted {
            key[settings] = answer[settings].map { $0.map(settings.question.key) }
        }
        if form.hasGrown {
            key.mark(asked: form.questions.filter { $0.isVoted && answer.covers($0, of: form) }, of: form)
        }
        return key.json
    }

    package func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        FormQuorum(self, answers: answers, policy: policy).decision
    }

    package func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String {
        reason(for: answers, policy: policy, settled: nil)
    }

    package func reason(for answers: [KeyedAnswer], policy: QuorumPolicy, settled: SettledPart?) -> String {
        FormQuorum(self, answers: answers, policy: policy, settled: settled).reason
    }

    package func labels(in answer: String) -> Set<String> {
        let answer = FormAnswer(answer)
        var labels: Set<String> = []
        for settings in form.questions {
            for case let value? in answer[settings] {
                labels.formUnion(settings.question.labels(in: value).map(settings.qualified))
            }
        }
        return labels
    }

    package func replacingLabels(in answer: String, by successors: [String: String]) -> String {
        guard !successors.isEmpty, labels(in: answer).contains(where: { successors[$0] != nil }) else { return answer }
        let old = FormAnswer(answer)
        var new = old
        for settings in form.questions {
            let own = settings.ownSuccessors(among: successors)
            var values = old[settings]
            if let (parent, regions) = form.regions(of: settings), let sorted = new[parent, 0] {
                // New names may reorder or merge the regions, and the values follow them.
                let names = parent.ownSuccessors(among: successors)
                let inPlace = (old.members[parent.name]?.elements ?? []).flatMap {
                    JSONTree(regions.replacingLabels(in: JSONTree.array([$0]).json, by: names))?.elements ?? []
                }
                let sources = regions.positions(of: sorted, in: JSONTree.array(inPlace).json)
                if let relations = settings.question as? RelationQuestion {
                    let texts = inPlace.map(\.json)
                    let moved = Dictionary(zip(sources.map { $0.map { texts[$0] } }, 0...), uniquingKeysWith: min)
                    // An end that is out of range stays so, for validation to refuse.
                    values = values.map { value in
                        value.map { relations.renumbering($0) { texts.indices.contains($0) ? moved[texts[$0]] : $0 } }
                    }
                } else {
                    values = sources.map { $0.flatMap { old[settings, $0] } }
                }
            }
            new[settings] = values.map { $0.map { settings.question.replacingLabels(in: $0, by: own) } }
        }
        return new.json
    }

    /// One suggestion from the predictions of several models, the latest first. An earlier one only adds the questions
    /// that are still missing, and only where they fit what is there.
    package func merging(_ drafts: [String]) -> String? {
        guard drafts.count > 1, form.questions.count > 1 else { return drafts.first }
        var merged = FormAnswer(drafts[0])
        for draft in drafts.dropFirst().map(FormAnswer.init) {
            for settings in form.questions where merged.members[settings.name] == nil {
                let parent = form.regions(of: settings)?.settings.name
                guard parent.map({ merged.members[$0] == draft.members[$0] }) ?? true else { continue }
                var extended = merged
                extended.members[settings.name] = draft.members[settings.name]
                let isConsistent = form.questions.allSatisfy { question in
                    extended[question].enumerated().allSatisfy {
                        $1 == nil || extended.asks(question, about: $0, of: form, isPartial: true)
                    }
                }
                if isConsistent { merged = extended }
            }
        }
        return merged.json
    }

    /// The distinct texts in these answers, for each question that is verified and each of its elements.
    package func drafts(in answers: [String]) -> [String: [[String]]] {
        let answers = answers.map(FormAnswer.init)
        var drafts: [String: [[String]]] = [:]
        for settings in form.questions where settings.matching.match == .verify {
            drafts[settings.name] = (0..<(answers.map { $0[settings].count }.max() ?? 0)).map { element in
                var keys: Set<String> = []
                return answers.compactMap { $0[settings, element] }
                    .filter { keys.insert(settings.question.key(of: $0)).inserted }
            }
        }
        return drafts
    }
}

extension QuestionSettings {
    /// The type of its member in a `FormAnswer`.
    package var memberType: ValueType {
        let type =
            isOptional || !when.isEmpty || kind == .relations || earlierTasks != nil || isRetired
            ? .optional(question.valueType) : question.valueType
        return self.each == nil ? type : .optional(.list(type))
    }

    /// Picks this question's labels from qualified ones, and gives them their plain names.
    package func ownSuccessors(among successors: [String: String]) -> [String: String] {
        successors.reduce(into: [:]) { own, pair in
            if let label = unqualified(pair.key) { own[label] = unqualified(pair.value) }
        }
    }
}

extension Form {
    /// The questions whose texts are offered only after a person has committed their other answers.
    ///
    /// That a text exists would tell what a colleague answered to its condition, and that none does would give gold
    /// away.
    package func deferredDrafts(servesGold: Bool) -> [QuestionSettings] {
        guard questions.contains(where: \.isIndependent) else { return [] }
        return questions.filter { $0.matching.match == .verify && (servesGold || !parents(of: $0).isEmpty) }
    }
}
