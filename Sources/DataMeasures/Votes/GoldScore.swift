internal import Consensus
internal import QuorumCore
internal import Statistics

/// The accuracy of labels, or the error rates of transcripts, against gold.
enum GoldScore {
    /// A tie between *k* labels that includes the gold label counts as 1/*k* correct.
    case labels(correct: Double, tasks: Int)
    case transcripts(TranscriptErrors)

    init(labels pairs: [(tied: [String], gold: String)]) {
        let correct = pairs.reduce(0.0) { $0 + ($1.tied.contains($1.gold) ? 1 / Double($1.tied.count) : 0) }
        self = .labels(correct: correct, tasks: pairs.count)
    }

    var members: [ReportValue.Member] {
        switch self {
        case .labels(let correct, let tasks):
            let interval = ProportionInterval(successes: correct, trials: tasks)
            return [
                .init(name: "tasks", value: .integer(tasks)),
                .init(name: "accuracy", value: ReportValue(tasks > 0 ? correct / Double(tasks) : nil)),
                .init(name: "low", value: ReportValue(interval?.low)),
                .init(name: "high", value: ReportValue(interval?.high)),
            ]
        case .transcripts(let errors):
            return [
                .init(name: "tasks", value: .integer(errors.tasks)),
                .init(name: "wer_corpus", value: ReportValue(errors.words.rate)),
                .init(name: "wer_mean", value: ReportValue(errors.meanWordRate)),
                .init(name: "cer_corpus", value: ReportValue(errors.characters.rate)),
                .init(name: "cer_mean", value: ReportValue(errors.meanCharacterRate)),
            ]
        }
    }

    /// A one-line summary, or nil if no task was scored.
    var line: String? {
        switch self {
        case .labels(let correct, let tasks):
            guard let interval = ProportionInterval(successes: correct, trials: tasks) else { return nil }
            return "accuracy \(Wording.decimal(correct / Double(tasks))) (95 % interval "
                + "\(Wording.decimal(interval.low)) to \(Wording.decimal(interval.high))) on "
                + Wording.count(tasks, "task")
        case .transcripts(let errors):
            guard errors.tasks > 0 else { return nil }
            return "word error rate \(Wording.decimal(errors.words.rate, 4)) over all words, "
                + "\(Wording.decimal(errors.meanWordRate, 4)) per transcript; character error rate "
                + "\(Wording.decimal(errors.characters.rate, 4)), on \(Wording.count(errors.tasks, "task"))"
        }
    }
}
