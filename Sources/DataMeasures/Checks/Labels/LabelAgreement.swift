internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// `labels.agreement`: measures how well annotators agree on the same tasks.
///
/// The thresholds follow Krippendorff (2004): labels are reliable at an alpha of 0.8 or more, and support no
/// conclusions below 0.667.
struct LabelAgreement: InMemoryCheck {
    let id = "labels.agreement"
    let title = "Inter-annotator agreement"
    let approach = CheckApproach.estimate
    let problemTitle = "Annotators who disagree"
    let needs: [MissingInput] = [.votes]
    let tier = Tier.observation
    let traits: Set<CheckTrait> = [.readsVotes, .judgesLabels]
    let advice =
        "Add rules for the contested cases to the guidelines, and talk to whoever often differs. The figure rises "
        + "only as people answer more tasks alike."

    private static let maxChartedAnnotators = 12
    private static let reliableAlpha = 0.8
    static let tentativeAlpha = 0.667

    func measure(_ data: MeasuredData) -> CheckOutcome {
        let votes = data.input.votes!
        let outcome = measureAll(votes, limit: data.settings.exampleLimit)
        guard case .measured(var measurement) = outcome, measurement.findings[0].verdict == .fail else {
            return outcome
        }
        if let excuse = AgreementExcuse(votes.onSettledTasks ?? votes) {
            measurement.findings[0].verdict = .warn
            measurement.findings[0].detail = excuse.phrase
            measurement.findings[0].advice = excuse.advice
        } else {
            // Unreviewed labels on which people cannot agree are unusable.
            measurement.findings[0].tier = .defect
        }
        return .measured(measurement)
    }

    /// A measurement has exactly one finding.
    private func measureAll(_ votes: Dataset.Votes, limit: Int) -> CheckOutcome {
        let own = measure(votes, includingUnsettled: false, exampleLimit: limit)
        guard votes.onSettledTasks != nil,
            case .measured(var all) = measure(votes, includingUnsettled: true, exampleLimit: 0)
        else { return own }
        // The figure is that of all tasks, but those that are not in the data cannot make it fail.
        var worst = Verdict.warn
        if case .measured(let own) = own {
            all.examples = own.examples
            worst = max(own.findings[0].verdict, .warn)
        }
        all.findings[0].verdict = min(all.findings[0].verdict, worst)
        all.caveats.append(Message("this includes the tasks that were still contested or open"))
        return .measured(all)
    }

    private func measure(_ votes: Dataset.Votes, includingUnsettled: Bool, exampleLimit: Int) -> CheckOutcome {
        guard let columns = EncodedVoteColumns(votes, includingUnsettled: includingUnsettled) else {
            return .skipped("the answers lack one of '\(votes.task)', '\(votes.worker)' and '\(votes.label)'")
        }
        let coded = columns.votes
        let tasks = columns.tasks
        let workers = columns.workers
        let labels = columns.labels
        guard Agreement(coded).comparedItems > 0 else { return .skipped("no task has two answers") }
        let answers = (0..<Int32(labels.count)).map { labels.value($0) }
        let figure = Self.agreement(of: votes, coded, answers: answers)
        if figure.metric.givesPartialCredit {
            return .measured(measurement(figure, of: votes, coded, tasks, exampleLimit))
        }
        let scale = answers.compactMap { Double($0) }.filter(\.isFinite)
        let isNumeric = !votes.areTranscripts && (votes.question?.options ?? []).isEmpty && scale.count == answers.count
        let findings = AgreementFindings(coded, figure, scale: isNumeric ? scale : nil) { workers.value($0) }
        let verdict = figure.value.map { self.verdict(of: $0, votes) } ?? Verdict(warns: figure.whole.observed != 1)
        var caveats = caveats(on: figure.metric) + contestedCaveats(votes)
        if verdict != .pass, votes.question == nil, isNumeric, figure.metric == .nominal,
            let ordinal = QuestionAgreement(coded, keys: answers, metric: .ordinal).value,
            self.verdict(of: ordinal, votes) < verdict
        {
            caveats.append(
                Message(
                    "if the numbers are a scale and not classes, alpha is \(decimal: ordinal): name the column 'rating'"
                ))
        }
        let pairwise: Message = "pairwise agreement \(percent: figure.whole.observed ?? 0) (\(extent(of: coded)))"
        let finding = makeFinding(verdict, coefficient: figure.value ?? 1, figures: pairwise).with(
            statistic: alpha(figure))
        return .measured(
            Measurement(
                findings: [finding], overview: "\(alpha(figure)); \(pairwise)", caveats: caveats,
                values: findings.value(compared: votes.areTranscripts ? "normalised transcripts" : "labels"),
                examples: examples(coded, tasks, labels, exampleLimit),
                figures: figures(findings, coded)))
    }

    static func agreement(of votes: Dataset.Votes, _ coded: CodedVotes, answers: [String]) -> QuestionAgreement {
        if let question = votes.question { return QuestionAgreement(coded, keys: answers, to: question) }
        if votes.areTranscripts { return QuestionAgreement(coded, keys: answers, metric: .wordError) }
        if let cells = votes.table[votes.label], let tasks = votes.table[votes.task],
            let rule = VoteStructure(detectedIn: cells, tasks: tasks)?.rule(for: cells),
            case let read = answers.compactMap({ rule.answer(in: $0) { $0 } }), read.count == answers.count
        {
            return rule.agreement(coded, answers: read)
        }
        return QuestionAgreement(coded, keys: answers, metric: .init(ofColumn: votes.label, answers))
    }

    /// Leaving out contested tasks raises the figure, so it passes only if it would with chance agreement on those.
    private func verdict(of coefficient: Double, _ votes: Dataset.Votes) -> Verdict {
        if coefficient * (1 - votes.contestedShare) >= Self.reliableAlpha { return .pass }
        return coefficient >= Self.tentativeAlpha ? .warn : .fail
    }

    /// - Parameter figures: The agreement in plain words.
    private func makeFinding(_ verdict: Verdict, coefficient: Double, figures: Message) -> Finding {
        Finding(
            verdict: verdict, size: .init(1 - coefficient, unit: "1 - alpha"),
            statement: verdict == .pass
                ? figures : "the annotators agree too little once chance is allowed for: \(figures)")
    }

    private func extent(of coded: CodedVotes) -> Message {
        "\(count: coded.voteCount) answers on \(count: coded.itemCount) task\(plural: coded.itemCount)"
    }

    private func contestedCaveats(_ votes: Dataset.Votes) -> [Message] {
        guard votes.contestedShare > 0 else { return [] }
        return [
            "this may be too high, because the \(percent: votes.contestedShare) of tasks that were still contested "
                + "are left out"
        ]
    }

    private func measurement(
        _ found: QuestionAgreement, of votes: Dataset.Votes, _ coded: CodedVotes, _ tasks: ValueCodes, _ limit: Int
    ) -> Measurement {
        let alpha = found.metric == .similarity ? found.value : nil
        let mean = found.meanSimilarity ?? 1
        let statistic = alpha.map { "alpha \(Wording.decimal($0)) by similarity" }
        let similarity: Message = "two answers have a mean similarity of \(decimal: mean) (\(extent(of: coded)))"
        let finding = makeFinding(verdict(of: alpha ?? mean, votes), coefficient: alpha ?? mean, figures: similarity)
        let worst = found.tasks.filter { $0.similarity < 1 }.sorted { $0.similarity < $1.similarity }.prefix(limit)
        return Measurement(
            findings: [finding.with(statistic: statistic)],
            overview: [statistic, similarity.text].compactMap(\.self).joined(separator: "; "),
            caveats: contestedCaveats(votes),
            values: [
                "items": .integer(coded.itemCount), "annotations": .integer(coded.voteCount),
                "workers": .integer(coded.workerCount), "compared": "similarity", "similarity": .number(mean),
                "metric": .text(found.metric.rawValue), "value": ReportValue(found.value),
                "krippendorff_alpha": ["similarity": ReportValue(alpha)],
            ],
            examples: worst.map { ["task": .text(tasks.value(Int32($0.item))), "similarity": .number($0.similarity)] })
    }

    private func alpha(_ figure: QuestionAgreement) -> String {
        guard let value = figure.value else { return "alpha undefined, one label only" }
        let interval = figure.interval.map {
            ", 95 % interval \(Wording.decimal($0.low)) to \(Wording.decimal($0.high))"
        }
        return "alpha \(Wording.decimal(value))\(interval ?? "")"
    }

    private func caveats(on metric: QuestionAgreement.Metric) -> [Message] {
        switch metric {
        case .wordError: ["alpha uses word errors, pairwise agreement uses whole transcripts"]
        case .ordinal: ["alpha uses the order of the scale, pairwise agreement uses equal ratings"]
        default: []
        }
    }

    private func figures(_ findings: AgreementFindings, _ coded: CodedVotes) -> [Figure] {
        var figures = [findings.coefficientFigure]
        var tasksByVoteCount: [Int: Int] = [:]
        for item in 0..<coded.itemCount {
            tasksByVoteCount[coded.itemOffsets[item + 1] - coded.itemOffsets[item], default: 0] += 1
        }
        figures.append(
            .bars(
                title: "Tasks by number of answers",
                tasksByVoteCount.sorted { $0.key < $1.key }.map { (Wording.count($0.key, "answer"), $0.value) }))
        if let pairs = findings.pairs, !pairs.isEmpty {
            figures.append(AgreementFindings.pairTable.figure("Pairs of annotators", pairs.prefix(30)))
            figures.append(heatMap(pairs))
        }
        return figures
    }

    /// Charts Cohen's kappa for the annotators who share the most tasks.
    private func heatMap(_ pairs: [AgreementFindings.Pair]) -> Figure {
        var names: [String] = []
        for name in pairs.flatMap({ [$0.a, $0.b] })
        where names.count < Self.maxChartedAnnotators && !names.contains(name) {
            names.append(name)
        }
        names.sort()
        let kappas = names.map { a in
            names.map { b in
                pairs.first { $0.a == a && $0.b == b || $0.a == b && $0.b == a }?.agreement.cohenKappa
            }
        }
        return .heatMap(
            HeatMap(
                title: "Agreement between annotators (Cohen's kappa)", rows: names, columns: names, values: kappas,
                words: kappas.map { $0.map { Wording.decimal($0, 2) } }))
    }

    /// The tasks with the least agreement.
    private func examples(
        _ coded: CodedVotes, _ tasks: ValueCodes, _ labels: ValueCodes, _ limit: Int
    ) -> [ReportValue] {
        var worst: [(item: Int, observed: Double)] = []
        for item in 0..<coded.itemCount {
            let range = coded.itemOffsets[item]..<coded.itemOffsets[item + 1]
            guard range.count > 1 else { continue }
            let votes = coded.labels[range].sorted()
            var agreeingPairs = 0
            var run = 1
            for index in 1..<votes.count {
                run = votes[index] == votes[index - 1] ? run + 1 : 1
                agreeingPairs += run - 1
            }
            let observed = Double(agreeingPairs * 2) / Double(votes.count * (votes.count - 1))
            if observed < 1 { worst.append((item, observed)) }
        }
        return worst.sorted { ($0.observed, $0.item) < ($1.observed, $1.item) }.prefix(limit).map { entry in
            let range = coded.itemOffsets[entry.item]..<coded.itemOffsets[entry.item + 1]
            return [
                "task": .text(tasks.value(Int32(entry.item))), "percent": .number(entry.observed),
                "labels": .list(coded.labels[range].sorted().map { .text(Excerpt.of(labels.value($0))) }),
            ]
        }
    }
}
