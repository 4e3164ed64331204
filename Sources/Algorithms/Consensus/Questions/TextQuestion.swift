internal import QuorumCore

/// A transcript, or a written text.
struct TextQuestion: SingleQuestion {
    private static let maxWrittenLength = 50_000

    let settings: QuestionSettings

    private var maxLength: Int {
        settings.kind == .transcription || settings.matching.match == .word
            ? AnswerSchema.maxTranscriptLength : Self.maxWrittenLength
    }

    var valueType: ValueType { .text(maxLength: maxLength) }

    func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        try settings.schema.text(answer, maxLength: maxLength)
    }

    func key(of answer: String) -> String {
        let normalisation = settings.matching.normalisation
        guard settings.matching.match == .verify, normalisation.contains(.foldsWhiteSpace) else {
            return AnswerKey.text(answer, normalisation: normalisation)
        }
        // Whoever changes the lines or the indentation of a text, such as code, has not accepted it.
        return answer.drop(while: \.isWhitespace).split(whereSeparator: \.isNewline).compactMap { line -> String? in
            let words = AnswerKey.text(String(line), normalisation: normalisation)
            return words.isEmpty ? nil : String(line.prefix(while: \.isWhitespace)) + words
        }.joined(separator: "\n")
    }

    func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        var words: WordQuorum?
        return decide(answers, policy: policy, resuming: &words)
    }

    func replay(_ answers: [KeyedAnswer], policy: QuorumPolicy, openPrefix: Int) -> (
        decision: QuorumDecision, votes: Int
    ) {
        var words: WordQuorum?
        return QuorumDecision.replay(answers, openPrefix: openPrefix) { decide($0, policy: policy, resuming: &words) }
    }

    /// Votes word by word only if too few whole answers match.
    ///
    /// - Parameter words: The word vote on a prefix of these answers, if an earlier call needed one.
    private func decide(
        _ answers: [KeyedAnswer], policy: QuorumPolicy, resuming words: inout WordQuorum?
    ) -> QuorumDecision {
        let whole = QuorumDecision(whole: answers, policy: policy)
        guard policy.match == .word, whole.label == nil else { return whole }
        var quorum = words.take() ?? WordQuorum(policy)
        quorum.catchUp(with: answers)
        words = quorum
        return QuorumDecision(
            quorum.outcome, label: quorum.outcome.key == nil ? nil : quorum.standing.text, by: .wordQuorum)
    }

    func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String {
        guard policy.match == .word, QuorumDecision(whole: answers, policy: policy).label == nil else {
            return QuorumReason.answers(keys: answers.map(\.key), policy: policy)
        }
        return WordQuorum.decide(answers.map(\.answer), policy: policy).reason
    }

    /// 1 minus the word error rate.
    func score(_ key: String, truth: String) -> Double {
        key == truth ? 1 : max(0, 1 - (WordErrors(wordsOf: truth, hypothesis: key).rate ?? 1))
    }

    func confusions(_ key: String, _ other: String) -> [(String, String)] {
        Substitutions.between(key, other)
    }
}
