internal import Consensus
internal import LabelModels
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// A linear classifier for each of a form's questions that has a single label.
struct FormClassifier {
    /// Labeled tasks as the classifier sees them.
    struct Examples: LinearInputs {
        let dimension: Int
        var inputs: [[LinearInput]] = []
        var answers: [FormAnswer] = []

        func entries(of row: Int) -> [LinearInput] { inputs[row] }
    }

    private let project: Project
    private let question: any Question
    private var parts: [(question: QuestionSettings, classes: [String], model: LinearClassifier)] = []

    /// Learns from the first `count` examples. Fails unless they have two different labels for some question.
    init?(_ examples: Examples, count: Int, in project: Project) {
        (self.project, question) = (project, project.question)
        var generator = SplitMix64(seed: 0)
        let order = (0..<count).shuffled(using: &generator)
        for question in project.form.singleLabelQuestions {
            let values = examples.answers.prefix(count).map { $0[question, 0] }
            let counts = Dictionary(values.compactMap { $0.map { ($0, 1) } }, uniquingKeysWith: +)
            let (classes, rows) = (counts.keys.sorted(), order.filter { values[$0] != nil })
            guard !classes.isEmpty else { continue }
            let numbers = Dictionary(uniqueKeysWithValues: zip(classes, 0...))
            let model = LinearClassifier(
                examples, rows: rows, labels: values.map { $0.flatMap { numbers[$0] } ?? 0 },
                shares: classes.map { Double(counts[$0] ?? 0) / Double(rows.count) })
            parts.append((question, classes, model))
        }
        guard parts.contains(where: { $0.classes.count > 1 }) else { return nil }
    }

    /// Its score is the chance that every question is right, and its uncertainty that of the least certain question.
    func prediction(for task: TaskID, from input: [LinearInput]) -> TaskPrediction? {
        var (answer, score) = (FormAnswer(), 1.0)
        var uncertainty = PredictionUncertainty(entropy: 0, margin: 0)
        for (question, classes, model) in parts where answer.asks(question, about: 0, of: project.form) {
            let scores = model.probabilities(of: input).map(Double.init)
            guard let best = scores.indices.max(by: { scores[$0] < scores[$1] }) else { continue }
            answer[question] = [classes[best]]
            score *= min(1, scores[best])
            let own = PredictionUncertainty(scores: scores)
            if own.margin > uncertainty.margin { uncertainty = own }
        }
        guard !answer.members.isEmpty else { return nil }
        let label = project.form.answer(of: answer)
        return TaskPrediction(
            task: task, label: label, key: question.key(of: label), score: score, uncertainty: uncertainty)
    }
}
