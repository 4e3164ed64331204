internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Votes on sets of labels, ratings, spans, segments or relations with the rule of a project that asks for them.
struct QuestionRule: StructureRule {
    private let settings: QuestionSettings
    private let question: any Question

    init(_ kind: TaskKind, for answers: Column) {
        settings = QuestionSettings(kind: kind, seenIn: (0..<answers.count).lazy.compactMap(answers.text))
        question = settings.question
    }

    var metric: QuestionAgreement.Metric { settings.agreementMetric }

    var advice: String {
        switch settings.kind {
        case .rating: "a whole number"
        case .multilabel: #"a list of labels such as ["joy", "fear"]"#
        case .relations: #"a list such as [{"from": 0, "to": 1, "label": "founded"}]"#
        default: #"a list of whole numbers and names such as [{"start": 0, "end": 40, "label": "place"}]"#
        }
    }

    func answer(in cell: String, spelling: (String) -> String) -> String? {
        if settings.kind == .rating { return Int32(LabelSpellings.key(cell)).map { String($0) } }
        // A single label needs no list, but a damaged list is no label.
        let isLabel = settings.kind == .multilabel && !cell.contains("[")
        let plain: [JSONTree]? = cell.isEmpty ? [] : isLabel ? [.string(cell)] : nil
        guard let parts = Self.list(in: cell) ?? plain else { return nil }
        switch settings.kind {
        case .multilabel:
            let labels = parts.compactMap(\.name).map(spelling)
            guard labels.count == parts.count else { return nil }
            return spelled(CanonicalAnswer.text(labels: Array(Set(labels))))
        case .span:
            let spans = parts.compactMap(LabeledSpan.init(part:)).filter { $0.start >= 0 && $0.start < $0.end }
            guard spans.count == parts.count else { return nil }
            return CanonicalAnswer.text(
                spans: Array(Set(spans.map { LabeledSpan(start: $0.start, end: $0.end, label: spelling($0.label)) })))
        default:
            var context = AnswerContext()
            context.elementCount = Int(Int32.max)
            return try? question.canonical(JSONTree.array(parts).json, in: context)
        }
    }

    /// The label is what a majority has voted for, or the median of ratings. A part with half of the votes is left out.
    ///
    /// What a majority has marked without agreeing on its label gets the label with the most votes.
    func label(of answers: [String]) -> (text: String, support: Int, isTied: Bool) {
        if settings.kind == .rating {
            let sorted = answers.sorted { Int($0) ?? 0 < Int($1) ?? 0 }
            let median = sorted[(sorted.count - 1) / 2]
            return (median, answers.count { $0 == median }, median != sorted[sorted.count / 2])
        }
        let answers = answers.prefix(QuorumPolicy.answerLimit - 1).map { spelled($0, asNumbers: false) }
        var majority = settings.matching
        majority.similarity = 0
        let voter = QuestionSettings(kind: settings.kind, labels: settings.labels, matching: majority).question
        for votes in [answers, answers + ["[]"]] {
            let policy = QuorumPolicy(clampingAgree: answers.count / 2 + 1, max: votes.count, matching: majority)
            let decision = voter.decide(votes.map { ($0, voter.key(of: $0)) }, policy: policy)
            if case .settled(_, let support) = decision.outcome, let label = decision.label {
                return (spelled(label), min(support, answers.count), votes.count > answers.count)
            }
        }
        // Sorting breaks ties in the same way for any order of the rows.
        let votes = answers.sorted().map { (answer: $0, key: voter.key(of: $0)) }
        let policy = QuorumPolicy(clampingAgree: votes.count / 2 + 1, max: votes.count, matching: majority)
        guard let plurality = (voter as? any MarkingQuestion)?.plurality(of: votes, policy: policy) else {
            return ("[]", 0, true)
        }
        return (spelled(plurality.label), plurality.support, plurality.isTied)
    }

    func outcome(of answers: [String], policy: QuorumPolicy) -> QuorumOutcome {
        var policy = policy
        policy.similarity = settings.matching.similarity
        let keyed = answers.map { spelled($0, asNumbers: false) }.map { (answer: $0, key: question.key(of: $0)) }
        let decision = question.replay(keyed, policy: policy, openPrefix: 0).decision
        guard case .settled(_, let support) = decision.outcome, let label = decision.label else {
            return decision.outcome
        }
        return .settled(key: spelled(label), support: support)
    }

    func similarity(_ answer: String, label: String) -> Double {
        question.score(spelled(answer, asNumbers: false), truth: spelled(label, asNumbers: false))
    }

    /// Labels that are all positions stay numbers, as in a project.
    private func spelled(_ answer: String, asNumbers: Bool = true) -> String {
        guard settings.kind == .multilabel, settings.labels.allSatisfy({ Int32($0)?.description == $0 }) else {
            return answer
        }
        let labels = JSONTree(answer)?.elements?.compactMap(\.name) ?? []
        guard asNumbers else { return CanonicalAnswer.text(labels: labels) }
        return JSONTree.array(labels.compactMap { Int($0) }.sorted().map { JSONTree(integer: $0) }).json
    }
}

/// Lists with an answer for each turn, item or span. Each position is a vote of its own.
struct ElementRule: StructureRule {
    let advice = #"a list with an answer for each position, such as ["yes", "no", "yes"]"#

    func answer(in cell: String, spelling: (String) -> String) -> String? {
        Self.list(in: cell).map { JSONTree.array($0.map { $0.text.map { .string(spelling($0)) } ?? $0 }).json }
    }

    func mismatch(_ answer: String, _ other: String) -> String? {
        let counts = [answer, other].map { Self.elements($0).count }
        return counts[0] == counts[1] ? nil : "position \(counts.max()!)"
    }

    func label(of answers: [String]) -> (text: String, support: Int, isTied: Bool) {
        var (label, support, isTied) = ([String](), answers.count, false)
        for votes in Self.votesByPosition(answers) {
            let counts = Dictionary(votes.map { ($0, 1) }, uniquingKeysWith: +)
            let most = counts.values.max() ?? 0
            let leaders = counts.filter { $0.value == most }.keys
            label.append(leaders.min() ?? "null")
            (support, isTied) = (min(support, most), isTied || leaders.count > 1)
        }
        return ("[\(label.joined(separator: ","))]", support, isTied)
    }

    func outcome(of answers: [String], policy: QuorumPolicy) -> QuorumOutcome {
        let outcomes = Self.votesByPosition(answers).map { QuorumTally.decide(keys: $0, policy: policy) }
        if let wanted = outcomes.map(\.wanted).max(), wanted > 0 { return .open(wanted: wanted) }
        let keys = outcomes.compactMap(\.key)
        guard keys.count == outcomes.count else { return .contested }
        return .settled(key: "[\(keys.joined(separator: ","))]", support: policy.agree)
    }

    func similarity(_ answer: String, label: String) -> Double {
        let (given, other) = (Self.elements(answer), Self.elements(label))
        let count = max(given.count, other.count)
        return count == 0 ? 1 : Double(zip(given, other).count { $0 == $1 }) / Double(count)
    }

    /// Each position is an item, as in a project. Whole numbers are ratings.
    func agreement(_ votes: CodedVotes, answers: [String]) -> QuestionAgreement {
        let lists = answers.map(Self.elements)
        let values = Set(lists.joined()).subtracting(["null"]).sorted()
        let codes = Dictionary(uniqueKeysWithValues: zip(values, Int32(0)...))
        var (items, workers, labels): ([Int32], [Int32], [Int32]) = ([], [], [])
        var firstItem: Int32 = 0
        for task in 0..<votes.itemCount {
            var nextItem = firstItem
            for vote in votes.votes(of: task) {
                for (item, value) in zip(firstItem..., lists[Int(votes.labels[vote])]) {
                    guard let code = codes[value] else { continue }
                    items.append(item)
                    workers.append(votes.workers[vote])
                    labels.append(code)
                    nextItem = max(nextItem, item + 1)
                }
            }
            firstItem = nextItem
        }
        return QuestionAgreement(
            CodedVotes(items: items, workers: workers, labels: labels), keys: values,
            metric: values.allSatisfy { Int($0) != nil } ? .ordinal : .nominal)
    }

    private static func elements(_ answer: String) -> [String] { JSONTree(answer)?.elements?.map(\.json) ?? [] }

    private static func votesByPosition(_ answers: [String]) -> [[String]] {
        let lists = answers.map(elements)
        return (0..<(lists.map(\.count).min() ?? 0)).map { position in lists.map { $0[position] } }
    }
}

extension QuestionSettings {
    /// The question of a project of this kind with the usual settings, and with the labels or the scale of these answers.
    init(kind: TaskKind, seenIn answers: some Sequence<String>) {
        var matching = Matching()
        matching.match = kind.matches[0]
        if matching.hasSimilarity, kind != .ranking { matching.similarity = Matching.defaultSimilarity }
        self.init(kind: kind, matching: matching)
        if kind == .rating {
            let ratings = answers.compactMap { Int32(LabelSpellings.key($0)) }
            scale = try? RatingScale(lowest: Int(ratings.min() ?? 1), highest: Int(ratings.max() ?? 5))
        } else if kind != .ranking {
            let parts = answers.flatMap { QuestionRule.list(in: $0) ?? ($0.isEmpty ? [] : [.string($0)]) }
            labels = Set(parts.compactMap { kind == .multilabel ? $0.name : $0["label"]?.text }).sorted()
        }
    }
}
