internal import Consensus
internal import DatasetReader
internal import QuorumCore

/// Treats the models as judges that stand in for people.
extension Evaluation {
    /// Corrects each model's figures with the labeled rows, which the user has declared to be a random sample.
    ///
    /// - Parameter split: All rows of the split, with or without a label.
    func correctedFigures(files: [PredictionTable], split: EvaluatedRows) throws -> [CorrectedFigures] {
        try checkLabelsArePeoples(in: split)
        let answered = Set(votes?.tasks.filter { !$0.answers.isEmpty }.map(\.row) ?? [])
        return try zip(models, files).map { model, file in
            try CorrectedFigures(
                JudgedRows(truth, split: split, answered: answered, file: file, match: model.match), of: model,
                truth: truth, slices: options.slices,
                groupColumns: options.ignoresGroups ? [] : roles.groups.map(\.column))
        }
    }

    /// A judge that is corrected with its own verdicts would look right, with a narrow interval.
    private func checkLabelsArePeoples(in split: EvaluatedRows) throws(DatasetError) {
        guard let sources = split.cells(RoleNames.labelSource) else { return }
        let count = truth.rows.count { sources[$0] == "model" }
        guard count > 0 else { return }
        throw DatasetError(
            "invalid", split.split.path ?? split.split.name,
            "\(option: .randomSample) needs people's labels, but '\(RoleNames.labelSource)' is 'model' in "
                + "\(Wording.count(count)) of the labeled rows; empty the labels of those rows")
    }

    /// Measures each model against the people who answered the same tasks.
    func agreementRows(split: EvaluatedRows) -> [AgreementRow] {
        let groups = evaluated.groupColumn.flatMap(split.cells)
        return models.compactMap { model in
            votes?.agreement(with: model.match.answers, of: truth, groups: groups).map { (model.name, $0) }
        }
    }

    /// Says how the sample and people's answers were read, or why there is no corrected figure.
    var judgeNotes: [String] {
        guard truth.hasSingleAnswers else { return [] }
        var notes = (votes?.notes ?? []) + figures.map(\.note)
        if truth.kind == .class, let keys = figures.first?.rows.answers.keys, keys.count(where: { Int($0) != nil }) > 2
        {
            notes.append("If the labels are ratings, \(option: .kind, "rating") gives their mean")
        }
        let unlabeled = models.map { $0.match.unknown.count + $0.match.answers.count { $0 != nil } - truth.rows.count }
        guard !options.isRandomSample, options.details.isEmpty, let count = unlabeled.max(), count > 0 else {
            return notes
        }
        return notes + [
            "There is no corrected figure that includes the \(Wording.count(count, "predicted row")) without a label, "
                + "because that takes a random sample; if the labeled rows were drawn at random, add "
                + "\(option: .randomSample)"
        ]
    }
}
