package import Consensus
internal import QuorumCore
internal import Statistics

/// Per-worker quality statistics for reports.
package struct WorkerFindings {
    package struct Worker {
        package let name: String
        package let answers: Int
        /// The reliability on class labels, or nil for transcripts.
        package let measure: WorkerReliability?
        /// The word errors against the consensus transcripts, or nil for class labels.
        var errors: ErrorRate?
        let code: Int32
        /// The aggregation method's skill estimate, if it has one.
        package let skill: Double?
        /// The numbers of gold answers and of correct ones.
        package var gold: (answers: Int, right: Int)?
        /// The median seconds per answer, if the votes record time.
        var seconds: Double?

        /// The number of answers to tasks that another worker also answered, if it was computed.
        var compared: Int? { measure?.compared ?? errors?.transcripts }

        /// The estimated fraction of correct answers or words, or `skill` if neither was measured.
        var reliability: Double? {
            measure.map(\.reliability) ?? errors?.rate.map { max(0, 1 - $0) } ?? (errors == nil ? skill : nil)
        }

        /// The 95 % interval of `reliability`.
        var interval: ClosedRange<Double>? {
            measure?.interval.map { $0.low...$0.high }
                ?? errors?.interval.map { max(0, 1 - $0.upperBound)...max(0, 1 - $0.lowerBound) }
        }
    }

    /// Sorted by name, in byte order.
    package internal(set) var workers: [Worker]

    private let label: (Int32) -> String

    init(
        _ coded: CodedVotes, _ aggregate: Aggregate, worker: (Int32) -> String, label: @escaping (Int32) -> String
    ) {
        self.label = label
        workers = WorkerReliability.all(coded, aggregate.posteriors).map { measure in
            Worker(
                name: worker(measure.worker), answers: measure.answers, measure: measure, code: measure.worker,
                skill: aggregate.skills.isEmpty ? nil : aggregate.skills[Int(measure.worker)])
        }
    }

    /// Reports the weights that a method for transcripts, rankings or paths assigned, by worker code.
    package init(_ votes: VoteTable, skills: [Double]) {
        label = votes.label
        let byWorker = VotesByWorker(votes.coded)
        workers = (0..<Int32(votes.coded.workerCount)).map { code in
            Worker(
                name: votes.worker(code), answers: byWorker[Int(code)].count, measure: nil, code: code,
                skill: skills[Int(code)])
        }
    }

    /// Scores transcribers by their word error rate against the consensus.
    init(transcripts texts: [String], _ coded: CodedVotes, worker: (Int32) -> String) {
        label = { texts[Int($0)] }
        let found = TranscriptMethod.weightedRover.aggregate(coded, texts: texts)
        var errors = [ErrorRate](repeating: ErrorRate(), count: coded.workerCount)
        let words = texts.map(WordBreaks.words)
        for item in 0..<coded.itemCount where coded.votes(of: item).count > 1 {
            let reference = WordBreaks.words(in: found.consensus[item].key)
            for vote in coded.votes(of: item) {
                let difference = WordErrors(reference: reference, hypothesis: words[Int(coded.labels[vote])])
                errors[Int(coded.workers[vote])].add(errors: difference.errors, words: reference.count)
            }
        }
        let byWorker = VotesByWorker(coded)
        workers = (0..<Int32(coded.workerCount)).map { code in
            Worker(
                name: worker(code), answers: byWorker[Int(code)].count, measure: nil, errors: errors[Int(code)],
                code: code, skill: found.workerWeights[Int(code)])
        }
    }

    package init(_ votes: VoteTable, _ aggregate: Aggregate, gold: GoldLabels? = nil) {
        self.init(votes.coded, aggregate, worker: votes.worker, label: votes.label)
        guard let gold = gold?.spelled(as: votes) else { return }
        var answers = [Int](repeating: 0, count: votes.coded.workerCount)
        var right = answers
        for item in 0..<votes.coded.itemCount {
            guard let expected = gold.labels[votes.task(item)] else { continue }
            for vote in votes.coded.votes(of: item) {
                let worker = Int(votes.coded.workers[vote])
                answers[worker] += 1
                if votes.label(votes.coded.labels[vote]) == expected { right[worker] += 1 }
            }
        }
        for index in workers.indices {
            let code = Int(workers[index].code)
            workers[index].gold = (answers[code], right[code])
        }
    }

    package var value: ReportValue { table.values(workers) }

    var table: FindingTable<Worker> {
        let hasLabels = workers.contains { $0.measure != nil }
        return [
            .text("worker", heading: "Annotator") { $0.name },
            .count("answers", heading: "Answers") { $0.answers },
            .count("compared") { $0.compared },
            .number("reliability", heading: hasLabels ? "Accuracy" : "Word accuracy") { $0.reliability },
            .number("low", heading: "Lower bound (95 %)") { $0.interval?.lowerBound },
            .number("high", heading: "Upper bound (95 %)") { $0.interval?.upperBound },
            .number("spammer", heading: hasLabels ? "Spammer score (0 is a spammer)" : nil) {
                $0.measure?.spammerScore
            },
            .json("confusion") { confusion($0.measure) },
            .number("seconds") { $0.seconds }.omittingNull(),
            .number("skill") { $0.skill }.omittingNull(),
            .json("gold") { $0.gold.map { Self.value(answers: $0.answers, right: $0.right) } }.omittingNull(),
        ]
    }

    private func confusion(_ measure: WorkerReliability?) -> ReportValue {
        .list(
            (measure?.confusion ?? []).map {
                [
                    "label": .text(Excerpt.of(label($0.truth))), "given": .text(Excerpt.of(label($0.answer))),
                    "answers": .number($0.count), "share": .number($0.share),
                ]
            })
    }

    private static func value(answers: Int, right: Int) -> ReportValue {
        let interval = ProportionInterval(successes: Double(right), trials: answers)
        return [
            "tasks": .integer(answers),
            "accuracy": ReportValue(answers > 0 ? Double(right) / Double(answers) : nil),
            "low": ReportValue(interval?.low), "high": ReportValue(interval?.high),
        ]
    }
}
