internal import QuorumCore

/// Labeled ranges of a text.
struct SpanQuestion: RegionQuestion, ElementQuestion {
    let settings: QuestionSettings

    var valueType: ValueType {
        .list(
            .record([
                .init("start", .integer(nil)), .init("end", .integer(nil)), .init("label", .choice(settings.labels)),
            ]))
    }

    var needsContent: Bool { true }

    func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        CanonicalAnswer.text(spans: try settings.schema.spans(answer, of: context.text ?? ""))
    }

    func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        guard policy.match == .overlap else { return QuorumDecision(whole: answers, policy: policy) }
        let voted = SpanQuorum.decide(answers.map(\.answer), policy: policy).outcome
        return QuorumDecision(Resemblance(of: answers, to: voted, by: self, policy: policy).outcome, by: .spanQuorum)
    }

    func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String {
        guard policy.match == .overlap else { return QuorumReason.answers(keys: answers.map(\.key), policy: policy) }
        let quorum = SpanQuorum.decide(answers.map(\.answer), policy: policy)
        return Resemblance(of: answers, to: quorum.outcome, by: self, policy: policy).objection ?? quorum.reason
    }

    func count(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> PartCount? {
        var matching = Matching(policy)
        if matching.match != .overlap { matching.overlap = 1 }
        return SpanQuorum.count(
            answers.map(\.answer),
            policy: QuorumPolicy(clampingAgree: policy.agree, max: policy.max, matching: matching))
    }

    func omitsMarks(_ label: String, of answers: [String], agree: Int) -> Bool {
        SpanParts.gaps(in: spans(label), answers: answers.map(spans), agree: agree, overlap: minOverlap)
            .contains(where: \.isMarked)
    }

    func supports(_ key: String, label: String) -> Bool {
        if key == label { return true }
        guard settings.matching.match == .overlap, let marked = CanonicalAnswer.spans(key),
            let correct = CanonicalAnswer.spans(label), marked.count == correct.count
        else { return false }
        return pairs(marked, correct).count == marked.count
    }

    func isCorrect(_ key: String, truth: String) -> Bool { supports(key, label: truth) }

    func score(_ key: String, truth: String) -> Double {
        if key == truth { return 1 }
        let (marked, correct) = (spans(key), spans(truth))
        return Self.f1(matches: pairs(marked, correct).count, total: marked.count + correct.count)
    }

    func confusions(_ key: String, _ other: String) -> [(String, String)] {
        let (first, second) = (Set(spans(key)), Set(spans(other)))
        let onlySecond = second.subtracting(first)
        return first.subtracting(second).compactMap { span in
            onlySecond.first { ($0.start, $0.end) == (span.start, span.end) }.map { (span.label, $0.label) }
        }
    }

    func labels(in answer: String) -> Set<String> { Set(spans(answer).map(\.label)) }

    func replacingLabels(in answer: String, by successors: [String: String]) -> String {
        guard !successors.isEmpty, labels(in: answer).contains(where: { successors[$0] != nil }) else { return answer }
        let renamed = spans(answer).map {
            LabeledSpan(start: $0.start, end: $0.end, label: successors[$0.label] ?? $0.label)
        }
        return CanonicalAnswer.text(spans: Array(Set(renamed)))
    }

    func positions(of label: String, in answer: String) -> [Int?] {
        let wanted = spans(label)
        let partners = pairs(wanted, spans(answer))
        return wanted.indices.map { partners[$0] }
    }

    func supporters(of label: String, among answers: [String], policy: QuorumPolicy) -> [[Int?]] {
        guard policy.match == .overlap else { return answers.map { positions(of: label, in: $0) } }
        let votes = SpanQuorum.decide(answers, policy: policy).answerCount
        var parts = SpanParts(policy)
        var votedFor = answers.prefix(votes).map { parts.elementOfEachSpan(in: $0) }
        let elements = parts.elements(behind: spans(label))
        votedFor += answers.dropFirst(votes).map { parts.elementOfEachSpan(in: $0) }
        return votedFor.map { own in
            let positions = Dictionary(uniqueKeysWithValues: zip(own, own.indices))
            return elements.map { $0.flatMap { positions[$0] } }
        }
    }

    /// Whoever gave a span another label has still linked its words.
    func ends(of label: String, in answer: String, matches: [Int?]) -> [Int?] {
        guard matches.contains(nil) else { return matches }
        let (wanted, own, taken) = (spans(label), spans(answer), Set(matches))
        let (missing, free) = (
            matches.indices.filter { matches[$0] == nil }, own.indices.filter { !taken.contains($0) }
        )
        let partners = SpanPairs.closestOfAnyLabel(
            missing.map { wanted[$0] }, free.map { own[$0] }, overlap: minOverlap)
        var ends = matches
        for (end, partner) in partners { ends[missing[end]] = free[partner] }
        return ends
    }

    private var minOverlap: Double { settings.matching.match == .overlap ? settings.matching.overlap : 1 }

    private func spans(_ answer: String) -> [LabeledSpan] { CanonicalAnswer.spans(answer) ?? [] }

    private func pairs(_ spans: [LabeledSpan], _ others: [LabeledSpan]) -> [Int: Int] {
        SpanPairs.closest(spans, others, overlap: minOverlap)
    }
}
