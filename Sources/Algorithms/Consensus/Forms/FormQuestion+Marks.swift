package import QuorumCore

extension FormQuestion {
    /// Returns what a reviewer starts from: the settled values, and the parts with a quorum of the other questions.
    ///
    /// - Returns: An answer that may lack any question, or nil if nothing has a quorum.
    package func agreedParts(of answers: [KeyedAnswer], policy: QuorumPolicy, settled: SettledPart?) -> String? {
        if let bare = form.bareQuestion {
            return (bare.question as? any MarkingQuestion)?.agreedParts(of: answers, policy: policy)
        }
        let quorum = FormQuorum(self, answers: answers, policy: policy, settled: settled, keepsAgreedParts: true)
        var values = quorum.label
        values.blanks = []
        let unsettled = Set(quorum.ballots.filter { $0.decision.outcome.key == nil }.map(\.settings.name))
        // "No relations" is not agreed while some of the possible ends are disputed.
        for links in form.questions where links.kind == .relations && links.on.map(unsettled.contains) == true {
            if values.members[links.name] == .array([]) { values.members[links.name] = nil }
        }
        return values.members.isEmpty ? nil : values.json
    }

    /// Returns whether a label leaves out a span, segment, relation or set of labels that a quorum has marked.
    ///
    /// The quorum may have been raised since the label was decided, so a majority of the answers is always enough.
    ///
    /// - Parameter extraAgree: How far a reviewer has raised the task's quorum.
    package func omitsMarks(_ label: String, of answers: [String], extraAgree: Int) -> Bool {
        let marking = form.questions.filter(\.hasMarks)
        guard !marking.isEmpty else { return false }
        let (label, answers) = (form.values(in: label), answers.map(form.values))
        return marking.contains { settings in
            guard let question = settings.question as? any MarkingQuestion else { return false }
            let aligned = answers.map { values(of: settings, in: $0, along: label, matchesEndsOfAnyLabel: true) }
            return label[settings].enumerated().contains { element, value in
                guard let value else { return false }
                let votes = aligned.compactMap { $0.dropFirst(element).first??.value }
                let quorum = min((settings.agree ?? agree) + extraAgree, votes.count / 2 + 1)
                return question.omitsMarks(value, of: votes, agree: quorum)
            }
        }
    }
}
