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
    /// Several people's answers to each task, if a plain file has them.
    let votes: RowVotes?
    /// For each model, its errors by label. It is empty unless each row has one label or rating.
    private(set) var confusions: [ConfusionTable] = []
    private(set) var agreements: [AgreementRow] = []
    /// For each model, its figures over all rows. It is empty unless the labeled rows are a random sample.
    private(set) var figures: [CorrectedFigures] = []
    /// For each model, the members in which its text runs away.
    private(set) var runaways: [[Int]] = []
    private(set) var scores: [Score] = []
    private(set) var slices: [SliceScore] = []
    private(set) var terms: [[TermScore]] = []

    package init(
        _ data: Dataset, predictions: [ModelPredictions], options: EvaluationOptions, settings: MeasureSettings
    ) throws {
        let question = try data.scoredQuestion(named: options.question)
        let form = data.form
        var data = question.map { data.asking($0) } ?? data
        var options = options
        let index = try Self.split(named: options.split, of: data)
        var votes =
            form != nil || !options.details.isEmpty
            ? nil : RowVotes(data.splits[index], roles: data.roles, predictionColumns: predictions.compactMap(\.column))
        if options.isRandomSample || votes?.needsLabels(data, split: index, for: predictions, options: options) == true
        {
            data = votes?.settle(data, split: index, options: &options) ?? data
        }
        let split = data.splits[index]
        var truth = try TrueAnswers(
            split, roles: data.roles, options: options, question: question ?? data.votes?.question, of: form)
        guard truth.hasSingleAnswers || !options.isRandomSample else {
            throw DatasetError(
                "not_supported", split.path ?? split.name,
                "\(option: .randomSample) needs one label or rating for each row, but '\(truth.column.name)' was read as "
                    + "\(truth.kind.rawValue); choose the column with \(option: .label), or add \(option: .kind, "class")"
            )
        }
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
        // Corrected figures can also be sliced by a column that only the predictions have.
        let chosen = options.slices.filter { [evaluated] in !options.isRandomSample || evaluated.cells($0) != nil }
        let parts = try evaluated.slices(chosen: chosen, roles: data.roles)
        leaks = try SplitLeaks(data, split: index, settings: settings)
        self.truth = truth
        roles = data.roles
        self.options = options
        self.settings = settings
        self.votes = votes
        runaways = models.indices.map(findRunaways)
        scores = Subset.allCases.flatMap(score)
        slices = score(parts)
        terms = scoreTerms()
        guard truth.hasSingleAnswers else { return }
        confusions = models.map { ConfusionTable(truth, rows: rows, predictions: $0.match.answers) }
        guard votes != nil || options.isRandomSample else { return }
        let all = EvaluatedRows(Array(0..<split.rowCount), of: split, groupColumns: [], details: options.details)
        agreements = agreementRows(split: all)
        if options.isRandomSample { figures = try correctedFigures(files: files, split: all) }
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
            + ["Intervals (95 %) and tests draw \(units)", leaks.note] + judgeNotes
    }

    /// What may make the scores misleading.
    var warnings: [Message] {
        var warnings = [options.testOrigin?.warning?.withoutPeriod].compactMap(\.self) + leaks.warnings
        let unlabeled = evaluated.split.rowCount - truth.rows.count
        if unlabeled > 0, !options.isRandomSample {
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
            // With a random sample, the predictions for further rows are what the corrected figures are about.
            let used = Set(options.isRandomSample ? model.match.unknown : [])
            let unused = model.match.surplus.filter { !used.contains($0) }
            if let first = unused.first, votes == nil || !options.isRandomSample {
                let surplus = unused.count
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
        for warning in figures.flatMap(\.warnings) where !warnings.contains(warning) { warnings.append(warning) }
        return warnings
    }
}
