internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// A prediction and the truth for a row, or for one turn, item, span or segment of it. A blank is empty.
struct AnswerPair {
    let row: Int
    let predicted: String
    let truth: String
    /// The predicted relations whose ends the truth does not have.
    var strayRelations: [LabeledSpan] = []
}

/// Reads predictions and pairs them with the truth.
extension TrueAnswers {
    /// What a prediction says to the question. It may answer the whole form.
    func value(in prediction: String) -> String {
        guard let question, prediction.first == "{", let members = JSONTree(prediction)?.members,
            form != nil || members[question.name] != nil
        else { return prediction }
        return members[question.name]?.answer ?? ""
    }

    func pairs(of prediction: String, row: Int, path: String) throws -> [AnswerPair] {
        let (cell, value) = (column.text(row) ?? "", value(in: prediction))
        guard let form, let question, question.each != nil || question.kind == .relations else {
            return [AnswerPair(row: row, predicted: value, truth: cell)]
        }
        var (answer, truth) = (FormAnswer(prediction), FormAnswer())
        guard let list = value.isEmpty ? [] : Self.list(value) else {
            throw invalid(value, row: row, path: path, give: "a list")
        }
        answer.members[question.name] = .array(list)
        truth.members[question.name] = .array(Self.list(cell) ?? [])
        // A prediction without spans or segments of its own is about the true ones.
        if let parent = form.regions(of: question)?.settings.name {
            truth.members[parent] = split.original(parent)?.text(row).flatMap(Self.list).map(JSONTree.array)
            answer.members[parent] = answer.members[parent] ?? truth.members[parent]
        }
        let aligned = FormQuestion(form, agree: 1).values(of: question, in: answer, along: truth)
        if let relations = question.question as? RelationQuestion {
            var pair = AnswerPair(row: row, predicted: aligned[0]?.value ?? "", truth: cell)
            let all = relations.relatedPairs(in: JSONTree.array(list).json)
            if all.isEmpty, !list.isEmpty {
                throw invalid(value, row: row, path: path, give: "a list of relations with from, to and label")
            }
            let (kept, total) = (relations.relatedPairs(in: pair.predicted), Dictionary(grouping: all, by: \.label))
            for (label, links) in total {
                let stray = max(links.count - kept.count { $0.label == label }, 0)
                pair.strayRelations += (0..<stray).map {
                    LabeledSpan(start: -1, end: $0, label: LabelSpellings.key(label))
                }
            }
            return [pair]
        }
        return aligned.enumerated().compactMap { element, own in
            truth[question, element].map { AnswerPair(row: row, predicted: own?.value ?? "", truth: $0) }
        }
    }

    /// Returns nil for an empty cell.
    func rating(_ cell: String, row: Int, path: String) throws -> Int? {
        guard !cell.isEmpty else { return nil }
        guard let number = Self.rating(in: cell) else {
            throw invalid(cell, row: row, path: path, give: "a number, or add \(option: .kind, "class")")
        }
        return number
    }

    /// A regression model's fractions are rounded to the scale.
    static func rating(in cell: String) -> Int? {
        Double(LabelSpellings.key(cell)).flatMap { Int32(exactly: $0.rounded()) }.map(Int.init)
    }

    func rankings(of pair: AnswerPair, path: String) throws -> (predicted: Ranking?, truth: Ranking) {
        let rule = RankingRule()
        func read(_ cell: String, path: String) throws -> String {
            guard let answer = rule.answer(in: cell, spelling: { $0 }) else {
                throw invalid(cell, row: pair.row, path: path, give: rule.advice)
            }
            return answer
        }
        let truth = try read(pair.truth, path: split.path ?? split.name)
        let predicted = try pair.predicted.isEmpty ? nil : read(pair.predicted, path: path)
        if let predicted, rule.mismatch(predicted, truth) != nil {
            throw invalid(
                pair.predicted, row: pair.row, path: path, give: "a ranking of the options in \(Excerpt.of(truth))")
        }
        let rankings = RankingRule.numbered([truth] + [predicted].compactMap(\.self)).rankings
        return (rankings.dropFirst().first, rankings[0])
    }

    func segments(_ cell: String, row: Int, path: String) throws -> [TimedSegment] {
        let parts = cell.isEmpty ? [] : Self.list(cell)
        let segments = (parts ?? []).compactMap { part -> TimedSegment? in
            guard let start = part["start"]?.integer, let end = part["end"]?.integer, 0 <= start, start <= end,
                end <= Int32.max, let track = (part["speaker"] ?? part["label"])?.name
            else { return nil }
            return TimedSegment(start: start, end: end, track: track)
        }
        guard segments.count == parts?.count else {
            throw invalid(
                cell, row: row, path: path,
                give: "a list of segments with start and end in milliseconds, and speaker or label")
        }
        return segments
    }
}
