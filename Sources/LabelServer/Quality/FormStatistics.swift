import Consensus
import LabelStore
import QuorumCore
import ServiceRecords

/// Accumulates the quality of each question of a form.
struct FormStatistics: Sendable {
    /// What a question is asked about: a task, or one of its elements.
    struct Unit: Hashable, Sendable {
        let task: TaskID
        let element: Int
    }

    struct Counts: Sendable {
        var votes = VoteCoder()
        var units = Codebook<Unit>()
        var settled = MatchCounts()
        var accepted = MatchCounts()
        var labels: [UserID: MatchCounts] = [:]
        var scores: [UserID: MatchCounts] = [:]
        var gold: [UserID: MatchCounts] = [:]
        var models: [String: MatchCounts] = [:]
    }

    private let question: FormQuestion
    private var counts: [String: Counts] = [:]

    /// Fails for a project without a form.
    init?(_ project: Project) {
        guard let question = project.question as? FormQuestion else { return nil }
        self.question = question
    }

    var questions: [QuestionQualityJSON] {
        question.form.questions.filter(\.isVoted).map { QuestionQualityJSON($0, counts[$0.name] ?? Counts()) }
    }

    mutating func add(_ prediction: EvaluatedPrediction) {
        guard let label = prediction.label else { return }
        for compared in question.comparisons(prediction.key, truth: label)
        where !prediction.isGold || compared.countsForGold {
            counts[compared.settings.name, default: Counts()].models[prediction.model, default: MatchCounts()].add(
                compared.isCorrect)
        }
    }

    mutating func add(_ task: VotedTask) {
        let isGold = task.label?.method == ConsensusLabel.gold
        if let label = task.label {
            let accuracy: WritableKeyPath<Counts, [UserID: MatchCounts]> = isGold ? \.gold : \.labels
            for answer in task.answers {
                for compared in question.comparisons(answer.key, truth: label.key)
                where !isGold || compared.countsForGold {
                    counts[compared.settings.name, default: Counts()][keyPath: accuracy][
                        answer.annotator, default: MatchCounts()
                    ].add(compared.isCorrect)
                    guard !isGold else { continue }
                    counts[compared.settings.name, default: Counts()].scores[answer.annotator, default: MatchCounts()]
                        .add(score: compared.score)
                }
            }
        }
        if !isGold { addVotes(task.answers.filter { !$0.isSetAside }, on: task) }
    }

    private mutating func addVotes(_ votes: [Annotation], on task: VotedTask) {
        guard let first = votes.first else { return }
        let keys = votes.map { FormAnswer($0.key) }
        let reference = FormAnswer(task.label?.key ?? first.key)
        // An expert's label would hide that the vote was contested.
        let voted = task.label?.method == QuorumDecision.Method.formQuorum.rawValue ? task.label : nil
        let standings = question.standings(of: votes.map { ($0.answer, $0.key) }, policy: task.policy, label: voted)
        for settings in question.form.questions where settings.isVoted {
            let own = standings.filter { $0.name == settings.name }
            if !own.isEmpty, own.allSatisfy({ $0.state != .open }) {
                counts[settings.name, default: Counts()].settled.add(own.allSatisfy { $0.state == .settled })
            }
            if settings.matching.match == .verify {
                for standing in own where standing.state != .open {
                    let winner = standing.label.map { settings.question.key(of: $0) }
                    let texts = Set(keys.compactMap { $0[settings, standing.element] })
                    for text in texts { counts[settings.name, default: Counts()].accepted.add(text == winner) }
                }
                continue
            }
            for (vote, key) in zip(votes, keys) {
                for (element, own) in question.values(of: settings, in: key, along: reference).enumerated() {
                    guard let value = own?.value else { continue }
                    let unit = Unit(task: vote.task, element: element)
                    let item = counts[settings.name, default: Counts()].units.code(of: unit)
                    counts[settings.name, default: Counts()].votes.add(value, by: vote.annotator, on: item)
                }
            }
        }
    }
}
