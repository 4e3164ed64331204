internal import DatasetReader
internal import QuorumCore
internal import Scoring
internal import TableIO

/// Runaways are predictions that loop or go on far beyond their true text. A single runaway can multiply an error rate,
/// and no test of significance sees a single row, so runaways are named apart from the verdict.
extension Evaluation {
    private static let runawayLengthFactor = 2
    /// In Unicode scalars: about 15 words, so that a filler in a short clip does not count.
    private static let minRunawaySurplus = 80

    /// Returns the members in which a model's text runs away, in order.
    func findRunaways(of model: Int) -> [Int] {
        guard truth.kind == .text else { return [] }
        return evaluated.rows.indices.filter { member in
            models[model].scored.errors[member] > 0
                && isRunaway(prediction(member, model: model), truth: trueText(member))
        }
    }

    /// A sentence for each model that has runaways.
    var runawayConclusions: [String] {
        zip(models, runaways).compactMap { model, members in
            guard let first = members.first else { return nil }
            return "\(model.name) repeats itself or writes far too much in \(Wording.count(members.count, "row")), "
                + "\(members.count > 1 ? "first " : "")\(evaluated.split.place(of: evaluated.rows[first]))"
        }
    }

    private func isRunaway(_ prediction: String, truth: String) -> Bool {
        let (length, trueLength) = (prediction.unicodeScalars.count, truth.unicodeScalars.count)
        let isFarLonger =
            length > Self.runawayLengthFactor * trueLength && length - trueLength >= Self.minRunawaySurplus
        // An answer to a question may well be longer than the true one.
        guard Repetition.isRunaway(prediction) else { return isFarLonger && areTranscripts }
        // People repeat themselves too.
        return isFarLonger || !Repetition.isRunaway(truth)
    }
}
