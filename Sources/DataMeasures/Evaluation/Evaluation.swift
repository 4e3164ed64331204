internal import Consensus
package import DatasetReader
internal import QuorumCore
internal import Scoring
internal import TableIO

/// Models' scores on one split, and how each differs from the first model.
package struct Evaluation {
    struct Model {
        let name: String
        let path: String
        let column: String
        let match: PredictionMatch
        let scored: ScoredAnswers
    }

    /// With fewer groups, a bootstrap understates the uncertainty.
    private static let minGroups = 20

    let truth: TrueAnswers
    let evaluated: EvaluatedRows
    let models: [Model]
    let leaks: SplitLeaks
    let roles: ColumnRoles
    let options: EvaluationOptions
    let settings: MeasureSettings
    private(set) var scores: [Score] = []
    private(set) var slices: [SliceScore] = []
    private(set) var terms: [[TermScore]] = []

    package init(
        _ data: Dataset, predictions: [ModelPredictions], options: EvaluationOptions, settings: MeasureSettings
    ) throws {
        let question = try data.scoredQuestion(named: options.question)
        let form = data.form
        let data = question.map { data.asking($0) } ?? data
        let index = try Self.split(named: options.split, of: data)
        let split = data.splits[index]
        var truth = try TrueAnswers(
            split, roles: data.roles, options: options, question: question ?? data.votes?.question, of: form)
        let keys = [data.roles.text?.column, "a", "source", "source_sha256"].compactMap { $0 }
            .filter { $0 != truth.column.name }
        let files = try predictions.map {
            var file = try PredictionTable(
                $0.translatingIDs(options.details, unlessItHas: keys), target: truth.column.name)
            if let question, let parent = form?.regions(of: question)?.settings, let column = file.table[parent.name] {
                file.regions = (question.name, column)
            }
            return file
        }
        let matches = try files.map { file in
            let match = try PredictionMatch(file, data, splits: [index], areTexts: truth.kind == .text)
            let missing = truth.rows.filter { match.answers[$0] == nil }
            guard options.missing == .refuse, let first = missing.first else { return match }
            throw DatasetError(
                "missing_predictions", file.path,
                "matched by \(match.method), it has no prediction for \(Wording.count(missing.count)) "
                    + "row\(plural: missing.count), first \(split.place(of: first)); complete it, or add "
                    + "\(option: .missing, "empty") or \(option: .missing, "skip")"
            )
        }
        let rows = truth.rows.filter { row in options.missing != .skip || matches.allSatisfy { $0.answers[row] != nil }
        }
        guard !rows.isEmpty else {
            throw DatasetError("unmatched", files[0].path, "no row has a prediction in every file; complete them")
        }
        let ownNames = files.map { $0.model ?? $0.path.split(separator: "/").suffix(1).joined() }
        let names = [options.names, ownNames].first { Set($0).count == files.count } ?? files.map(\.path)
        models = try files.indices.map { number in
            let file = files[number]
            let match = matches[number]
            return Model(
                name: names[number], path: file.path, column: file.answers.name, match: match,
                scored: try truth.score(rows.map { match.answers[$0] ?? "" }, rows: rows, path: file.path))
        }
        let groups = options.ignoresGroups ? [] : data.roles.groups.map(\.column)
        evaluated = EvaluatedRows(rows, of: split, groupColumns: groups, details: options.details)
        let parts = try evaluated.slices(chosen: options.slices, roles: data.roles)
        leaks = try SplitLeaks(data, split: index, settings: settings)
        self.truth = truth
        roles = data.roles
        self.options = options
        self.settings = settings
        scores = Subset.allCases.flatMap(score)
        slices = score(parts)
        terms = scoreTerms()
    }

    private static func split(named name: String?, of data: Dataset) throws -> Int {
        let names = data.splits.map(\.name)
        let usual = ["test", "val", "dev"].compactMap { start in names.firstIndex { $0.lowercased().hasPrefix(start) } }
        if let index = name.map({ names.firstIndex(of: $0) }) ?? usual.first ?? (names.count == 1 ? 0 : nil) {
            return index
        }
        throw DatasetError(
            "usage", "\(option: .on)",
            "there is no split '\(name ?? "test")'; choose among \(names.joined(separator: ", "))")
    }

    /// The column whose groups intervals and tests draw, or nil if they draw rows.
    var groupColumn: String? { comparesClips(Array(evaluated.rows.indices)) ? nil : evaluated.groupColumn }

    var unitCount: Int { evaluated.units(of: Array(evaluated.rows.indices)).count }

    /// How the inputs were read.
    var notes: [String] {
        let units = groupColumn.map { "the \(Wording.count(unitCount, "group")) of '\($0)'" } ?? "single rows"
        let sources = models.map { model in
            "\(model.name): '\(model.column)', matched by \(model.match.method)"
                + (model.match.elsewhere > 0 ? "; \(Wording.count(model.match.elsewhere)) are for other splits" : "")
        }
        let ignored = options.normalisation.isEmpty ? "nothing" : options.normalisation.names.joined(separator: ", ")
        return sources + (truth.kind == .text ? ["Normalised in the texts: \(ignored)"] : [])
            + ["Intervals (95 %) and tests draw \(units)", leaks.note]
    }

    /// What may make the scores misleading.
    var warnings: [Message] {
        var warnings = [options.testOrigin?.warning?.withoutPeriod].compactMap(\.self) + leaks.warnings
        let unlabeled = evaluated.split.rowCount - truth.rows.count
        if unlabeled > 0 {
            warnings.append("Left out for lack of a true answer: \(Wording.count(unlabeled)) row\(plural: unlabeled)")
        }
        let predicted = evaluated.details.count { $0?.isPredicted == true }
        if predicted > 0 {
            warnings.append("Labels that were accepted from a model, and so favour it: \(Wording.count(predicted))")
        }
        for model in models {
            let missing = truth.rows.count { model.match.answers[$0] == nil }
            if missing > 0 {
                let outcome: Message = options.missing == .skip ? "left out for all models" : "scored as empty answers"
                warnings.append(
                    "\(model.name) has no prediction for \(Wording.count(missing)) row\(plural: missing), \(outcome)")
            }
            if truth.rows.allSatisfy({ model.match.answers[$0].map(truth.value) == "" }) {
                warnings.append("\(model.name) has only empty predictions in '\(model.column)'")
            }
            if let first = model.match.surplus.first {
                let surplus = model.match.surplus.count
                warnings.append(
                    "\(model.name) has \(Wording.count(surplus)) surplus prediction\(plural: surplus), "
                        + "first in its row \(first)")
            }
            if model.column == truth.column.name, model.scored.errors.allSatisfy({ $0 == 0 }) {
                warnings.append(
                    "\(model.name) makes no error; if '\(model.column)' is the truth, use \(option: .prediction)")
            }
        }
        if let column = groupColumn, unitCount < min(Self.minGroups, evaluated.rows.count) {
            warnings.append(
                "'\(column)' has only \(unitCount) groups, so the intervals are too narrow and the tests weak; if only "
                    + "these groups matter, add \(option: .ignoreGroups)")
        }
        return warnings
    }
}
