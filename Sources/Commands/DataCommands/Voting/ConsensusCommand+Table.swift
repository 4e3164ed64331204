import CommandSupport
import Consensus
import DataMeasures
import DatasetReader
import Foundation
import QuorumCore

/// Voting on a table of labels, transcripts, rankings or paths.
extension ConsensusCommand {
    func voteOnTable() throws {
        let normalisation = try parsedNormalisation()
        let match = try parsedMatch()
        try checkOptions()
        let start = ContinuousClock.now
        let mayBeRankings =
            method == .copeland || chosenMethod == nil && match == nil && columns.label == nil && kind == nil
        let votes = try VoteTable(
            reading: inputs[0], columns: columns.names,
            options: ReadingOptions(tables: files.tables, exactLabels: columns.exactLabels || method.isForTranscripts),
            structure: method == .copeland ? .rankings : match == .path ? .paths : kind?.structure,
            detectsLists: kind == nil && match == nil && method == .voting(.majority),
            ranks: mayBeRankings ? columns.ranks : nil)
        let usualMatch: QuorumMatch = votes.structure?.match ?? (method.isForTranscripts ? .word : .answer)
        let policy = try parsedPolicy(match: match ?? usualMatch, normalisation: normalisation)
        let gold = try gold.map { try GoldLabels(reading: $0, for: votes, ranks: columns.ranks) }
        let readingEnd = ContinuousClock.now
        var (report, workers) = try aggregateLabels(votes, normalisation, policy)
        let timing = Self.timing(from: start, readingEnd: readingEnd)
        report.policy = policy.map { policy in
            (policy, QuorumVerdicts(votes, policy: policy, transcripts: method.isForTranscripts))
        }
        if let gold { try report.score(with: gold) }
        try write(report.table.csv(), summary: report.text + timing, notes: votes.notes) {
            report.value(workers: workers(gold))
        }
    }

    private var method: ConsensusMethod {
        chosenMethod
            ?? (match == QuorumMatch.pair.rawValue || columns.ranks.areSpecified ? .copeland : .voting(.majority))
    }

    /// Returns the labels and a closure for the worker statistics, which are slow to compute and not always needed.
    private func aggregateLabels(
        _ votes: VoteTable, _ normalisation: TextNormalisation?, _ policy: QuorumPolicy?
    ) throws -> (ConsensusReport, (GoldLabels?) -> WorkerFindings) {
        switch (method, votes.structure) {
        case (.copeland, _), (_, .some):
            let labels = try StructuredLabels(votes)
            let name = (votes.structure == .rankings ? .copeland : method).name
            let report = ConsensusReport(method: name, table: ConsensusTable(votes, labels), votes: votes)
            return (report, { _ in WorkerFindings(votes, skills: labels.skills) })
        case (.voting(let voting), nil):
            let aggregate = try aggregate(votes, voting)
            let table = ConsensusTable(
                votes, aggregate.posteriors, threads: Processors.count)
            var report = ConsensusReport(method: method.name, table: table, votes: votes)
            if aggregate.rounds > 0 { report.rounds = (aggregate.rounds, aggregate.hasConverged) }
            return (report, { WorkerFindings(votes, aggregate, gold: $0) })
        case (.transcripts(let transcripts), nil):
            let matched = normalisation ?? policy?.normalisation ?? .default
            let aggregate = transcripts.aggregate(votes.coded, texts: votes.answers, normalisation: matched)
            let table = ConsensusTable(votes, aggregate.consensus)
            var report = ConsensusReport(method: method.name, table: table, votes: votes)
            report.transcripts = (matched, normalisation ?? .ignoresCase)
            return (report, { _ in WorkerFindings(votes, skills: aggregate.workerWeights) })
        }
    }

    private func aggregate(_ votes: VoteTable, _ voting: VotingMethod) throws -> Aggregate {
        do {
            return try voting.aggregate(
                votes.coded, weights: try weights.map { try WorkerWeights.read($0, for: votes) } ?? [])
        } catch let error as AggregationError {
            throw CommandFailure("too_large", "\(votes.path): \(error)", path: votes.path)
        }
    }

    private func parsedMatch() throws -> QuorumMatch? {
        guard let match else { return nil }
        if let parts = QuorumMatch(rawValue: match), parts == .pair || parts == .path {
            guard method == (parts == .pair ? .copeland : .voting(.majority)) else {
                throw CommandFailure("usage", "--match \(match) does not work with \(method.name); leave out --method")
            }
            return parts
        }
        guard policy != nil else {
            throw CommandFailure(
                "usage", "--match requires --policy; leave it out, or add a policy such as 4/7")
        }
        switch QuorumMatch(rawValue: match) {
        case .answer: return .answer
        case .word where method.isForTranscripts: return .word
        case .word:
            throw CommandFailure(
                "usage",
                "--match word is for methods that compare words; leave it out, or name one of "
                    + Self.transcriptMethods)
        default: throw CommandFailure("usage", "--match: '\(match)' is neither answer nor word, pair or path")
        }
    }

    private static let transcriptMethods = TranscriptMethod.allCases.map(\.rawValue).joined(separator: ", ")

    private func parsedNormalisation() throws -> TextNormalisation? {
        guard let normalise else { return nil }
        guard let normalisation = TextNormalisation(names: normalise) else {
            throw CommandFailure(
                "usage",
                "--normalise: '\(normalise)' is neither none nor a list of "
                    + TextNormalisation.allNames.joined(separator: ", "))
        }
        return normalisation
    }

    /// Validates the options that apply only to some methods.
    private func checkOptions() throws {
        guard kind?.structure == nil || method == .voting(.majority) else {
            throw CommandFailure("usage", "--kind works only with the method majority; leave out --method")
        }
        guard tolerance == nil || kind == .rating && policy != nil else {
            throw CommandFailure("usage", "--tolerance requires --kind rating and --policy; add them, or leave it out")
        }
        guard method == .copeland || !columns.ranks.areSpecified else {
            throw CommandFailure("usage", "--option and --rank are for rankings; leave them out, or leave out --method")
        }
        guard normalise == nil || method.isForTranscripts else {
            throw CommandFailure(
                "usage",
                "--normalise is for methods that compare words; leave it out, or name one of "
                    + Self.transcriptMethods)
        }
        guard (weights != nil) == (method == .voting(.weightedMajority)) else {
            throw CommandFailure(
                "usage",
                weights == nil
                    ? "--method weighted-majority needs --weights: a file with the columns worker and weight; wawa "
                        + "finds weights by itself"
                    : "--weights requires --method weighted-majority; leave it out, or choose that method")
        }
    }
}
