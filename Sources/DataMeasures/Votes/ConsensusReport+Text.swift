internal import Consensus
internal import QuorumCore

extension ConsensusReport {
    /// The maximum number of names in one line of the summary.
    private static let maxListed = 5

    /// A short summary for a terminal.
    package var text: String {
        var lines = [
            "\(Wording.count(votes.coded.itemCount, "task")), \(Wording.count(votes.coded.voteCount, "vote")) from "
                + "\(Wording.count(votes.coded.workerCount, "worker")), by \(method)"
        ]
        if let rounds, !rounds.converged { lines.append("not converged after \(rounds.done) rounds") }
        if votes.coded.repeatVotes > 0 {
            lines.append(
                "\(Wording.count(votes.coded.repeatVotes, "repeat vote")): the last vote of a worker on a task counts")
        }
        let ties = table.ties
        if !ties.isEmpty {
            let rule = transcripts == nil && votes.structure == nil ? ", broken by the byte order of the labels" : ""
            lines.append(
                "\(Wording.count(ties.count, "tie"))\(rule): "
                    + ties.prefix(Self.maxListed).map(Self.described).joined(separator: ", ")
                    + (ties.count > Self.maxListed ? ", …" : ""))
        }
        if let policy {
            lines.append(
                "quorum \(policy.policy)\(policy.policy.match == .word ? ", word by word" : ""): "
                    + "\(Wording.count(policy.verdicts.settled.count)) settled, "
                    + "\(Wording.count(policy.verdicts.contested.count)) contested, "
                    + "\(Wording.count(policy.verdicts.open.count)) open")
        }
        if let gold { lines += gold.lines }
        lines += votes.notes
        return lines.map { TerminalText.plain($0) + "\n" }.joined()
    }

    /// A tied task, with its labels if they are short.
    private static func described(_ row: ConsensusTable.Row) -> String {
        let task = Excerpt.prefix(of: row.task)
        let isShort = !row.tied.isEmpty && row.tied.count <= maxListed && row.tied.allSatisfy { $0.utf8.count <= 40 }
        return isShort ? "\(task) (\(row.tied.joined(separator: " | ")))" : task
    }
}
