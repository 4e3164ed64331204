internal import DatasetReader
package import QuorumCore
internal import Scoring
internal import TableIO

/// What only an evaluation of transcripts has.
extension Evaluation {
    /// Compares the second model with the first, without the rows that leaked from training.
    ///
    /// - Parameter tasks: The task of each row, by its ID.
    package func trainingResult(tasks: [String: TaskID]) -> TrainingResult {
        let members = evaluated.rows.indices.filter { !leaks.copies.contains(evaluated.rows[$0]) }
        let before = matchedWords(of: members, model: 0)
        let after = matchedWords(of: members, model: 1)
        var result = TrainingResult()
        result.clips = members.count
        result.leakedClips = evaluated.rows.count - members.count
        let subset: Subset = result.leakedClips > 0 ? .notLeaked : .all
        result.outcome = outcome(in: subset)
        result.onlyTheseRecordings = evaluated.hasTooFewGroups(among: members)
        result.words = before.reduce(0) { $0 + $1.count }
        result.errorsBefore = errorCount(in: members, model: 0)
        result.errorsAfter = errorCount(in: members, model: 1)
        let fixed = zip(after, before).map { $0.gain(over: $1) }
        let spoiled = zip(before, after).map { $0.gain(over: $1) }
        result.fixedWords = fixed.reduce(0, +)
        result.spoiledWords = spoiled.reduce(0, +)
        result.terms = zip(termScores(in: before), termScores(in: after)).map {
            TrainingResult.Term($0.term, count: $0.count, before: $0.right, after: $1.right, heardAs: $0.heardAs)
        }
        let runawayMembers = Set(runaways.joined())
        func clips(rankedBy counts: [Int]) -> [TrainingResult.Clip] {
            let ranked = zip(members, counts).filter { $1 > 0 && !runawayMembers.contains($0) }.sorted { $0.1 > $1.1 }
            return ranked.prefix(settings.exampleLimit).compactMap { member, _ in clip(member, tasks: tasks) }
        }
        // A clip that improves on the whole can still have new errors. Invented words show only in the total.
        let addedErrors = members.map { models[1].scored.errors[$0] - models[0].scored.errors[$0] }
        result.improved = clips(rankedBy: zip(fixed, addedErrors).map { max($0, -$1) })
        result.worsened = clips(rankedBy: zip(spoiled, addedErrors).map { max($0, $1) })
        addRunaways(among: members, tasks: tasks, to: &result)
        return result
    }

    private func addRunaways(among members: [Int], tasks: [String: TaskID], to result: inout TrainingResult) {
        let base = Set(runaways[0]).intersection(members)
        let trained = Set(runaways[1]).intersection(members)
        result.runawaysBefore = base.count
        result.runawaysAfter = trained.count
        let ordered = trained.sorted() + base.subtracting(trained).sorted()
        result.runaways = ordered.prefix(settings.exampleLimit).compactMap { member in
            let model: TrainingResult.Runaway.Model =
                !trained.contains(member) ? .base : base.contains(member) ? .both : .trained
            return clip(member, tasks: tasks).map { TrainingResult.Runaway($0, model: model) }
        }
        let others = self.members(of: .withoutRunaways)
        guard !others.isEmpty else { return }
        result.withoutRunaways = TrainingResult.Part(
            outcome: outcome(in: .withoutRunaways), clips: others.count,
            words: matchedWords(of: others, model: 0).reduce(0) { $0 + $1.count },
            errorsBefore: errorCount(in: others, model: 0), errorsAfter: errorCount(in: others, model: 1))
    }

    private func outcome(in subset: Subset) -> Outcome {
        scores.last { $0.subset == subset && $0.metric == .wer }?.outcome ?? .unclear
    }

    /// The scores of the chosen terms, for each model.
    func scoreTerms() -> [[TermScore]] {
        guard truth.kind == .text, !options.terms.isEmpty else { return models.map { _ in [] } }
        return models.indices.map { termScores(in: matchedWords(of: Array(evaluated.rows.indices), model: $0)) }
    }

    var termConclusion: String? {
        guard truth.kind == .text, !options.terms.isEmpty else { return nil }
        let count = terms[0].reduce(0) { $0 + $1.count }
        guard count > 0 else { return "None of the names and terms occurs in these rows" }
        let counts = zip(models, terms).map { "\($0.name) \($1.map(\.right).reduce(0, +)) of \(count)" }
        return "Names and terms that are right: " + counts.joined(separator: ", ")
    }

    var termTable: FindingTable<TermScore> {
        [
            .text("term") { $0.term }, .count("count") { $0.count }, .count("right") { $0.right },
            .text("heard_as") { $0.heardAs },
        ]
    }

    private func termScores(in transcripts: [MatchedWords]) -> [TermScore] {
        TermScore.scores(of: options.terms, in: transcripts, normalisation: options.normalisation)
    }

    private func matchedWords(of members: [Int], model: Int) -> [MatchedWords] {
        members.map {
            MatchedWords(prediction($0, model: model), truth: trueText($0), normalisation: options.normalisation)
        }
    }

    private func clip(_ member: Int, tasks: [String: TaskID]) -> TrainingResult.Clip? {
        guard let id = evaluated.split.table["id"]?.text(evaluated.rows[member]), let task = tasks[id] else {
            return nil
        }
        return TrainingResult.Clip(
            task: task, truth: trueText(member), before: prediction(member, model: 0),
            after: prediction(member, model: 1))
    }

    func trueText(_ member: Int) -> String { truth.column.text(evaluated.rows[member]) ?? "" }

    func prediction(_ member: Int, model: Int) -> String {
        models[model].match.answers[evaluated.rows[member]].map(truth.value) ?? ""
    }
}
