import CommandSupport
import CoreAlgorithms
import DataMeasures
import Foundation
import QuorumCore
import TableIO
import TurnVoting

/// Voting on the speaker turns of RTTM files.
extension ConsensusCommand {
    var hasTurns: Bool { inputs.count > 1 || TableFormat.extension(of: inputs[0]) == "rttm" }

    func voteOnTurns() throws {
        try checkTurnOptions()
        let policy = try parsedPolicy(match: .frame, normalisation: nil)
        let start = ContinuousClock.now
        let paths = inputs
        let encoding = files.encoding
        let answers = try parallelMap(paths.count, threads: Processors.count) { index in
            Result { try TurnFile(reading: paths[index], encoding: encoding) }
        }.map { try $0.get() }
        let reference = try gold.map { try TurnFile(reading: $0, encoding: encoding) }
        let readingEnd = ContinuousClock.now
        var consensus = try TurnConsensus(answers, policy: policy, out: out)
        let timing = Self.timing(from: start, readingEnd: readingEnd)
        if let reference { try consensus.score(with: reference, collar: Int(((collar ?? 0) * 1000).rounded())) }
        try write(Array(consensus.result.rttm.utf8), summary: consensus.text + timing, notes: consensus.notes) {
            consensus.report(collar: collar ?? 0)
        }
    }

    private func checkTurnOptions() throws {
        if let table = inputs.first(where: { (try? TableFormat(path: $0)) != nil }) {
            throw CommandFailure("usage", "\(table) is a table; give one table with all votes, or several RTTM files")
        }
        guard (2...QuorumPolicy.answerLimit).contains(inputs.count) else {
            throw CommandFailure(
                "usage", "give 2 to \(QuorumPolicy.answerLimit) RTTM files, one for each annotator or system")
        }
        let tableOptions: KeyValuePairs<String, String?> = [
            "--method": chosenMethod?.name, "--match": match, "--weights": weights, "--normalise": normalise,
            "--task": columns.task, "--worker": columns.worker, "--label": columns.label, "--option": columns.option,
            "--rank": columns.rank,
        ]
        if let option = tableOptions.first(where: { $0.value != nil }) {
            throw CommandFailure("usage", "\(option.key) is for tables of votes, not for RTTM; leave it out")
        }
        guard (0...60).contains(collar ?? 0) else {
            throw CommandFailure("usage", "--collar: give seconds from 0 to 60, such as 0.5")
        }
    }
}
