internal import Consensus
internal import LabelStore
internal import QuorumCore

/// The votes on the rows of an export, and the number of answers that they come from.
struct ExportedVotes {
    private(set) var coder = VoteCoder()
    /// The number of all answers.
    private(set) var count = 0
    /// The number of answers given without seeing any other.
    private(set) var blind = 0
    /// The answers to the latest task. They count once, however many rows it has.
    private var counted: [AnnotationID] = []
    private var latestTask: TaskID?
    private let minVotes: Int
    private var taskCount: Int32 = 0

    /// - Parameter storesSingleVotes: Whether to store tasks with one vote, which no coefficient compares.
    init(storesSingleVotes: Bool) {
        minVotes = storesSingleVotes ? 1 : 2
    }

    /// - Parameter votes: All votes on one task.
    mutating func add(_ votes: ArraySlice<VersionVote>) {
        for vote in votes {
            countOnce(vote)
            if votes.count >= minVotes {
                coder.add(vote.key, by: vote.author, on: taskCount)
            } else {
                coder.register(vote.author)
            }
        }
        if votes.count >= minVotes { taskCount += 1 }
    }

    private mutating func countOnce(_ vote: VersionVote) {
        if vote.task != latestTask { counted.removeAll(keepingCapacity: true) }
        latestTask = vote.task
        guard !counted.contains(vote.annotation) else { return }
        counted.append(vote.annotation)
        count += 1
        if vote.isBlind { blind += 1 }
    }
}
