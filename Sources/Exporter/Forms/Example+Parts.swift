internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

extension Example {
    /// The rows that a task becomes: one for each segment that the question is about, one for each pair of a ranking
    /// that is split, or else itself.
    func rows(tags: TranscriptTags?) -> [Example] {
        guard let question = task.view.extracted else { return [self] }
        if task.view.splitsRanking { return comparisons(of: question) }
        guard let parent = task.view.form.segments(of: question) else { return [self] }
        let rows = utterances(at: parent, asking: question, votes: task.votes(on: question), tags: tags)
        return rows.isEmpty ? [self] : rows
    }

    /// If its label is a list of segments, each as an example whose answer is its words or empty.
    var segments: [Example]? {
        guard let question = task.view.question, question.kind == .segments else { return nil }
        return utterances(at: question, asking: task.view.words).filter { $0.utterance?.samples.isEmpty == false }
    }

    /// A segment's label, or else the speaker.
    var trackName: String { utterance.flatMap { $0.isLabeled ? $0.track : nil } ?? speaker }

    private func utterances(
        at parent: QuestionSettings, asking question: QuestionSettings?, votes: [[VersionVote]]? = nil,
        tags: TranscriptTags? = nil
    ) -> [Example] {
        guard let audio, let marked = task.answer[parent, 0],
            let segments = (parent.question as? SegmentQuestion)?.segments(in: marked)
        else { return [] }
        return segments.enumerated().map { number, segment in
            let utterance = Utterance(segment, isLabeled: parent.hasLabels, in: audio)
            let reason = utterance.samples.isEmpty ? Message("no samples") : task.skipReason(ofElement: number)
            let own = question.flatMap { task.label(of: $0, element: number) }
            return narrowed(
                to: TaskPart(number, .segment(utterance), votes: votes?[number] ?? [], skipReason: reason),
                content: .audio(utterance.span(inTask: key)), label: own ?? label.replaced(by: "", support: 0),
                tags: tags)
        }
    }

    private func comparisons(of question: QuestionSettings) -> [Example] {
        guard let passage, let ranking = task.answer[question, 0].flatMap(question.ranking) else { return [self] }
        let options = task.fields.options(of: question).map { $0.answer ?? "" }
        let given = task.votes.compactMap { vote in question.ranking(in: vote.key).map { (vote, $0.choices) } }
        let choices = ranking.choices
        let skipReasons = ranking.skipReasons(among: options)
        return ranking.pairs.enumerated().map { number, pair in
            let votes = given.map { vote, own in vote.answering(own[number], key: own[number]) }
            let support = votes.prefix(label.votes).count { $0.key == choices[number] }
            let texts = TextSpan(
                startByte: passage.startByte, endByte: passage.endByte, text: passage.text,
                pair: TextPair(a: options[pair.a], b: options[pair.b]), metadata: passage.metadata)
            return narrowed(
                to: TaskPart(number, .pair(a: pair.a, b: pair.b), votes: votes, skipReason: skipReasons[number]),
                content: .text(texts),
                label: label.replaced(by: choices[number], support: support))
        }
    }
}

extension FormTask {
    /// What an answer to the whole form says about each of the task's rows.
    func valuesByRow(in other: String) -> [String?] {
        guard let question = view.extracted else { return [other] }
        let values = view.rule.values(of: question, in: FormAnswer(other), along: answer).map { $0?.value }
        guard view.splitsRanking else { return values }
        return values[0].flatMap(question.ranking)?.choices ?? []
    }
}

extension Form {
    /// The question about each of whose segments this one is asked.
    func segments(of question: QuestionSettings) -> QuestionSettings? {
        questions.first { $0.name == question.each && $0.kind == .segments }
    }
}

extension Ranking {
    /// Each of its pairs as the answer to a comparison.
    fileprivate var choices: [String] { pairs.map { choice(between: $0.a, and: $0.b).rawValue } }

    /// For each pair, why it would teach nothing because options have the same text.
    fileprivate func skipReasons(among texts: [String]) -> [Message?] {
        let firsts = texts.map { texts.firstIndex(of: $0) }
        let preferences = pairs.map { pair -> [Int?]? in
            let winner = choice(between: pair.a, and: pair.b)
            let both = [firsts[pair.a], firsts[pair.b]]
            return winner == .tie ? nil : winner == .a ? both : [both[1], both[0]]
        }
        let all = Set(preferences.compactMap { $0 })
        var seen: Set<[Int?]> = []
        return preferences.map { preference -> Message? in
            guard let preference else { return nil }
            if preference[0] == preference[1] { return "identical responses" }
            if all.contains([preference[1], preference[0]]) { return "ranked both ways" }
            return seen.insert(preference).inserted ? nil : "repeated pair"
        }
    }
}
