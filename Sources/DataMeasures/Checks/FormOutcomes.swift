internal import DatasetReader
internal import QuorumCore

/// The outcomes of the checks that need one label or one recording in each row, which a form's tasks lack.
///
/// They run on each question, and on all recordings. A check has the findings of all questions, and the values of
/// the worst.
struct FormOutcomes {
    /// By check.
    private var ofRecordings: [String: CheckOutcome] = [:]
    private var ofQuestions: [String: [(question: String, outcome: CheckOutcome)]] = [:]

    /// Has no outcomes unless the dataset is a form's.
    init(_ input: Dataset, checks: [any Check], settings: MeasureSettings) {
        guard let form = input.form else { return }
        func run(_ traits: Set<CheckTrait>, on facet: @autoclosure () -> Dataset.Facet?) -> [(String, CheckOutcome)] {
            let chosen = checks.filter { !traits.isDisjoint(with: $0.traits) }
            guard !chosen.isEmpty, let facet = facet() else { return [] }
            var settings = settings
            // These are given by row.
            if facet.origins.map(\.rows) != input.splits.map({ Array(0..<$0.rowCount) }) {
                settings.embeddings = nil
                settings.heard = nil
            }
            let data = PartitionedData(PartitionedDataset(facet.dataset), settings: settings)
            return chosen.map { ($0.id, Self.relocating($0.outcomeOrError(on: data), from: facet)) }
        }
        ofRecordings = Dictionary(uniqueKeysWithValues: run([.readsRecordings], on: input.recordingFacet))
        let hasUtterances = form.questions.contains { question in
            question.kind == .transcription && question.each.flatMap { form[question: $0] }?.kind == .segments
        }
        ofRecordings[TranscriptFit().id] = .skipped(
            hasUtterances
                ? "the transcripts are of segments; export them with \(option: .question), and measure that folder"
                : "no question transcribes the main recording")
        for question in form.questions where question.isVoted {
            var traits = Self.traits(suiting: question)
            if input.asking(question).roles.textIsAnswer { traits.insert(.readsTranscripts) }
            // Equal inputs conflict if their whole answers differ, whatever those consist of.
            let whole =
                traits.contains(.readsLabels)
                ? [] : run([.comparesAnswers], on: input.facet(asking: question, isWhole: true))
            for (id, outcome) in run(traits, on: input.facet(asking: question)) + whole {
                ofQuestions[id, default: []].append((question.name, outcome))
            }
        }
    }

    /// nil for a check that runs on the tasks themselves.
    subscript(check: String) -> CheckOutcome? {
        guard let outcomes = ofQuestions[check] else { return ofRecordings[check] }
        for case (let name, .aborted(let error)) in outcomes { return .aborted("question '\(name)': \(error)") }
        var all: [(name: String, result: Measurement)] = []
        for case (let name, .measured(let result)) in outcomes { all.append((name, result)) }
        guard let worst = all.max(by: { $0.result.verdict < $1.result.verdict }) else { return outcomes[0].outcome }
        var merged = worst.result
        merged.gaps = outcomes.flatMap(\.outcome.gaps)
        merged.overview = "question '\(worst.name)': \(merged.overview)"
        let values = all.map { name, result in
            ReportValue.Member(
                name: name,
                value: [
                    "verdict": .text(result.verdict.rawValue), "summary": .text(result.summary),
                    "values": result.values,
                ])
        }
        if case .object(let members) = merged.values {
            merged.values = ReportValue(members, adding: ["question": .text(worst.name), "questions": .object(values)])
        }
        let rows = all.map { [$0.name, $0.result.verdict.rawValue, $0.result.summary] }
        merged.figures.insert(
            .table(title: "By question", columns: ["Question", "Result", "Finding"], rows: rows), at: 0)
        merged.findings = ([worst] + all.filter { $0.name != worst.name }).flatMap { name, result in
            result.findings.merged.map { finding in
                var finding = finding
                finding.column = [name, finding.column == name ? nil : finding.column].compactMap(\.self).joined(
                    separator: ", ")
                finding.statement = Message("question '\(name)': \(finding.statement)")
                return finding
            }
        }
        let lists = all.filter { $0.result.verdict > .pass || $0.name == worst.name }.compactMap(\.result.rows)
        if !lists.isEmpty { merged.rows = { Self.joining(lists.map { $0() }) } }
        return .measured(merged)
    }

    private static func traits(suiting question: QuestionSettings) -> Set<CheckTrait> {
        switch question.kind {
        case _ where question.labelsParts: [.readsVotes, .countsLabels]
        // Speakers and positions mean something else in each task, so they are no classes.
        case .segments, .ranking, .relations: [.readsVotes]
        case _ where question.kind.isChoice && !question.hasLabels: [.readsVotes]
        default: question.each == nil ? [.readsVotes, .countsLabels, .readsLabels] : [.readsVotes, .countsLabels]
        }
    }

    /// Makes an outcome refer to the form's own rows, and releases the data of the facet.
    private static func relocating(_ outcome: CheckOutcome, from facet: Dataset.Facet) -> CheckOutcome {
        guard case .measured(var result) = outcome else { return outcome }
        result.extent = []
        result.possibleCauses = []
        guard let flagged = result.rows?() else { return .measured(result) }
        let rows = flagged.map { own in
            let origin = facet.origins[own.split]
            return FlaggedRow(
                split: origin.split, row: origin.rows[own.row], reason: own.reason, group: own.group,
                isSurplus: own.isSurplus, score: own.score)
        }
        result.rows = { rows }
        return .measured(result)
    }

    /// Keeps the groups of different lists apart.
    private static func joining(_ lists: [[FlaggedRow]]) -> [FlaggedRow] {
        var joined: [FlaggedRow] = []
        for (scope, rows) in lists.enumerated() {
            var groups: [FlaggedRow.Group: FlaggedRow.Group] = [:]
            for var row in rows {
                if let own = row.group {
                    row.group = groups[own] ?? FlaggedRow.Group(Int32(groups.count), scope: scope)
                    groups[own] = row.group
                }
                joined.append(row)
            }
        }
        return joined
    }
}
