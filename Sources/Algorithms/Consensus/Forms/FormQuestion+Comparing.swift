package import QuorumCore

extension FormQuestion {
    package func supports(_ key: String, label: String) -> Bool { holds(\.isSupport, key, label) }

    package func isCorrect(_ key: String, truth: String) -> Bool { holds(\.isCorrect, key, truth) }

    /// Answering what a draft left out is no change.
    package func isChanged(_ key: String, from draft: String) -> Bool {
        key != draft && comparisons(draft, truth: key).contains { $0.key != nil && $0.isChange }
    }

    /// Whether an answer to a gold task is right. Unlike in `isCorrect`, it must have all that the gold has and is still asked.
    package func passes(_ key: String, gold: String) -> Bool {
        aligned(key, with: gold).allSatisfy { compared, _ in
            !compared.countsForGold || compared.settings.isRetired || compared.isCorrect
        }
    }

    package func confirms(_ key: String, decision: String) -> Bool {
        key == decision || aligned(key, with: decision).allSatisfy(\.comparison.isConfirmation)
    }

    package func score(_ key: String, truth: String) -> Double {
        key == truth ? 1 : comparisons(key, truth: truth).score ?? 0
    }

    package func confusions(_ key: String, _ other: String) -> [(String, String)] {
        comparisons(key, truth: other).flatMap { compared -> [(String, String)] in
            let settings = compared.settings
            guard let key = compared.key, let other = compared.truth else { return [] }
            return settings.question.confusions(key, other).map { (settings.qualified($0), settings.qualified($1)) }
        }
    }

    /// Compares the voted questions that both were asked. A required one that either leaves out is not compared.
    package func comparisons(_ key: String, truth: String) -> [AnswerComparison] {
        aligned(key, with: truth).filter { compared, isAskedOfBoth in
            compared.key != nil && compared.truth != nil || compared.settings.isOptional && isAskedOfBoth
        }.map(\.comparison)
    }

    private func holds(_ test: (AnswerComparison) -> Bool, _ key: String, _ truth: String) -> Bool {
        if key == truth { return true }
        let compared = comparisons(key, truth: truth)
        return !compared.isEmpty && compared.allSatisfy(test)
    }

    private func aligned(_ key: String, with truth: String) -> [(comparison: AnswerComparison, isAskedOfBoth: Bool)] {
        let (key, truth) = (form.values(in: key), form.values(in: truth))
        return form.questions.filter(\.isVoted).flatMap { settings in
            values(of: settings, in: key, along: truth).enumerated().map { element, own in
                let compared = AnswerComparison(settings: settings, key: own?.value, truth: truth[settings, element])
                let isAsked = own.map { key.asks(settings, about: $0.position, of: form) } ?? false
                let isOpen = key.covers(settings, of: form) && (!settings.isRetired || compared.truth != nil)
                return (compared, isAsked && isOpen && truth.asks(settings, about: element, of: form))
            }
        }
    }

    /// For each element that the label has for a question, what the answer says about the same element.
    ///
    /// - Parameter matchesEndsOfAnyLabel: Whether a relation keeps an end to which the answer gives another label.
    package func values(
        of settings: QuestionSettings, in answer: FormAnswer, along label: FormAnswer,
        matchesEndsOfAnyLabel: Bool = false
    ) -> [AlignedValue?] {
        guard let (parent, regions) = form.regions(of: settings) else {
            let count = settings.each == nil ? 1 : max(answer[settings].count, label[settings].count)
            return (0..<count).map { AlignedValue(position: $0, value: answer[settings, $0]) }
        }
        let marked = [label, answer].map { $0[parent, 0] ?? "[]" }
        var positions = regions.positions(of: marked[0], in: marked[1])
        if matchesEndsOfAnyLabel, settings.kind == .relations {
            positions = regions.ends(of: marked[0], in: marked[1], matches: positions)
        }
        let alignment = RegionAlignment(
            regions: regions, label: marked[0], marked: marked, positions: [[], positions], guides: 1)
        return alignment.values(of: settings, in: [label, answer])[1]
    }
}
