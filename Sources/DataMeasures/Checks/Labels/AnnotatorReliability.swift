internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// `labels.workers`: estimates each annotator's reliability, with the Dawid–Skene model for labels and the word error
/// rate against the consensus for transcripts.
struct AnnotatorReliability: InMemoryCheck {
    let id = "labels.workers"
    let title = "Annotator reliability"
    let approach = CheckApproach.estimate
    let problemTitle = "Annotators who seem to guess"
    let needs: [MissingInput] = [.votes]
    let tier = Tier.observation
    let traits: Set<CheckTrait> = [.readsVotes, .judgesLabels]
    let advice = "Review these annotators' answers, and exclude them if they are spam."

    /// The number of answers to shared tasks that an annotator needs before being assessed.
    private static let minAnswers = 20
    /// Below this spammer score, answers are almost independent of the task.
    private static let minSpammerScore = 0.05
    /// Below this word accuracy, transcripts are almost independent of the recording.
    private static let minWordAccuracy = 0.5

    func measure(_ data: MeasuredData) -> CheckOutcome {
        let votes = data.input.votes!
        guard let coded = EncodedVoteColumns(votes) else {
            return .skipped("the answers lack one of '\(votes.task)', '\(votes.worker)' and '\(votes.label)'")
        }
        guard (0..<coded.votes.itemCount).contains(where: { coded.votes.votes(of: $0).count > 1 }) else {
            return .skipped("no task has two answers")
        }
        guard votes.question?.matching.hasSimilarity != true else {
            return .skipped("these answers are no classes; see the annotators on the project's Quality page")
        }
        if votes.areTranscripts {
            let texts = (0..<Int32(coded.labels.count)).map { coded.labels.value($0) }
            var findings = WorkerFindings(transcripts: texts, coded.votes, worker: coded.workers.value)
            findings.add(VoteDetails(votes, coded))
            return .measured(measurement(findings, method: TranscriptMethod.weightedRover.rawValue))
        }
        let aggregate: Aggregate
        do {
            aggregate = try DawidSkene().aggregate(coded.votes)
        } catch {
            return .skipped("\(error)")
        }
        var findings = WorkerFindings(
            coded.votes, aggregate, worker: coded.workers.value, label: coded.labels.value)
        findings.add(VoteDetails(votes, coded))
        return .measured(measurement(findings, method: VotingMethod.dawidSkene.rawValue, aggregate))
    }

    private func measurement(_ findings: WorkerFindings, method: String, _ aggregate: Aggregate? = nil) -> Measurement {
        let assessed = findings.workers.filter { ($0.compared ?? 0) >= Self.minAnswers }
        // Only transcribers have word `errors`, and their reliability is their word accuracy.
        let spammers = assessed.filter { worker in
            worker.errors == nil
                ? (worker.measure?.spammerScore ?? 1) < Self.minSpammerScore
                : (worker.reliability ?? 1) < Self.minWordAccuracy
        }
        let (count, total) = (spammers.count, findings.workers.count)
        let guessing: Message =
            "\(count: count) of \(count: total) annotators \(count == 1 ? "appears" : "appear") to be guessing"
        var finding = Finding(
            verdict: Verdict(warns: count > 0), size: .init(Double(count), unit: "annotators"),
            statement: count == 0 ? guessing : "\(guessing): \(subjects: spammers.map(\.name))")
        if let leastReliable = assessed.min(by: { ($0.reliability ?? 1) < ($1.reliability ?? 1) }) {
            let (minimum, lowest) = (Self.minAnswers, leastReliable.reliability ?? 0)
            finding.detail =
                aggregate == nil
                ? "the lowest word accuracy among those with at least \(count: minimum) answers is \(percent: lowest)"
                : "the lowest accuracy among those with at least \(count: minimum) answers is \(percent: lowest)"
        }
        var values: [ReportValue.Member] = [.init(name: "method", value: .text(method))]
        if let aggregate {
            values.append(.init(name: "rounds", value: .integer(aggregate.rounds)))
            values.append(.init(name: "converged", value: .bool(aggregate.hasConverged)))
        }
        values.append(.init(name: "workers", value: findings.value))
        return Measurement(
            findings: [finding], overview: [finding].summary,
            values: .object(values),
            examples: spammers.map { ["worker": .text($0.name), "answers": .integer($0.answers)] },
            figures: [figure(findings)])
    }

    private func figure(_ findings: WorkerFindings) -> Figure {
        let workers = findings.workers.sorted { ($0.reliability ?? .infinity) < ($1.reliability ?? .infinity) }
        return findings.table.figure("Annotators, least reliable first", workers.prefix(30))
    }
}
