internal import Consensus
internal import DatasetReader
package import QuorumCore

/// The outcome of each task under a quorum policy, the rule for how many votes must agree to settle a task.
///
/// Votes are replayed in file order.
package struct QuorumVerdicts: Sendable {
    /// The settled tasks, each with the most common spelling of its answer (or of each of its words).
    package private(set) var settled: [(item: Int, answer: String)] = []
    package private(set) var contested: [Int] = []
    /// Tasks that more votes could still settle.
    package private(set) var open: [Int] = []

    /// - Parameter transcripts: Whether labels are transcripts, which are matched with the policy's normalisation.
    ///   Other labels must match exactly.
    package init(_ votes: VoteTable, policy: QuorumPolicy, transcripts: Bool) {
        let answers = votes.answers
        let keys = transcripts ? votes.keys(policy.normalisation) : answers
        var order = VoteOrder(votes)
        for item in 0..<votes.coded.itemCount {
            let taskVotes = order.labels(of: item).map { (answer: answers[Int($0)], key: keys[Int($0)]) }
            let (outcome, label) = Self.decide(
                taskVotes, by: votes.structure?.match == policy.match ? votes.rule : nil, policy: policy)
            switch outcome {
            case .settled(let key, _): settled.append((item, label ?? key))
            case .contested: contested.append(item)
            case .open: open.append(item)
            }
        }
    }

    private static func decide(
        _ votes: [KeyedAnswer], by rule: (any StructureRule)?, policy: QuorumPolicy
    ) -> (QuorumOutcome, label: String?) {
        if let rule { return (rule.outcome(of: votes.map(\.key), policy: policy), nil) }
        let decision = QuorumDecision(votes, policy: policy)
        return (decision.outcome, decision.label)
    }
}

/// Each worker's last vote on each task, in file order.
private struct VoteOrder {
    private let offsets: [Int]
    /// The row indices, grouped by task.
    private let rows: [Int32]
    private let workers: [Int32]
    private let labels: [Int32]
    /// The task on which each worker was last seen, used to skip their earlier votes.
    private var lastTask: [Int]

    init(_ votes: VoteTable) {
        let tasks = votes.tasks.codes[0]
        workers = votes.workers.codes[0]
        labels = votes.labels.codes[0]
        lastTask = [Int](repeating: -1, count: votes.coded.workerCount)
        // A counting sort by task, which keeps the file order within each task.
        var starts = [Int](repeating: 0, count: votes.coded.itemCount + 1)
        for task in tasks { starts[Int(task) + 1] += 1 }
        for task in 0..<votes.coded.itemCount { starts[task + 1] += starts[task] }
        offsets = starts
        var placed = [Int32](repeating: 0, count: tasks.count)
        for (row, task) in tasks.enumerated() {
            placed[starts[Int(task)]] = Int32(row)
            starts[Int(task)] += 1
        }
        rows = placed
    }

    /// Returns the labels of a task's votes. It marks their workers as seen, so call it only once per task.
    mutating func labels(of item: Int) -> [Int32] {
        var kept: [Int32] = []
        for row in rows[offsets[item]..<offsets[item + 1]].reversed() where lastTask[Int(workers[Int(row)])] != item {
            lastTask[Int(workers[Int(row)])] = item
            kept.append(labels[Int(row)])
        }
        return kept.reversed()
    }
}
