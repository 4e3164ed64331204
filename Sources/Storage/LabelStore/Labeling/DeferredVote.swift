internal import Consensus
internal import QuorumCore
internal import ServiceRecords
private import Synchronization

/// Takes the vote on large answers out of a write transaction, for which everybody else would wait.
///
/// The transaction stops where it needs the verdict. That is computed outside, and the transaction runs again. It takes
/// the verdict only if the answers and settings are still the same.
final class DeferredVote: Sendable {
    private struct Ballot: Sendable {
        let history: TaskHistory
        let project: Project
        let policy: QuorumPolicy

        var verdict: TaskVerdict {
            TaskVerdict(history, of: project.question, policy: policy, experts: project.adjudication.experts)
        }

        func isSame(as other: Ballot) -> Bool {
            project == other.project && policy == other.policy && history.settledPart == other.history.settledPart
                && history.answers.elementsEqual(other.history.answers, by: ==)
        }
    }

    private struct State {
        var wanted: Ballot?
        var known: [(ballot: Ballot, verdict: TaskVerdict)] = []
    }

    /// Smaller answers are voted on in a few milliseconds.
    private static let minBytes = 8192
    /// A task that keeps changing is decided in the transaction after all.
    private static let maxAttempts = 4

    private let state = Mutex(State())

    /// Whether the transaction stopped for a verdict.
    var isWanted: Bool { state.withLock { $0.wanted != nil } }

    func compute() {
        guard let ballot = state.withLock({ $0.wanted.take() }) else { return }
        let verdict = ballot.verdict
        state.withLock { $0.known.append((ballot, verdict)) }
    }

    /// Decides a task, or stops a transaction that has a `DeferredVote` if that would take long.
    static func verdict(
        on history: TaskHistory, in project: Project, policy: QuorumPolicy, deferringTo vote: DeferredVote?
    ) throws(StoreError) -> TaskVerdict {
        let ballot = Ballot(history: history, project: project, policy: policy)
        let isVoted =
            history.retainedState == nil && history.gold == nil && history.decisions.isEmpty && history.hasContent
        guard let vote, isVoted, history.answers.reduce(0, { $0 + $1.answer.utf8.count }) >= minBytes else {
            return ballot.verdict
        }
        let known = vote.state.withLock { $0.known }
        if let same = known.first(where: { $0.ballot.isSame(as: ballot) }) { return same.verdict }
        guard known.count < maxAttempts else { return ballot.verdict }
        vote.state.withLock { $0.wanted = ballot }
        throw StoreError(.stale, "The vote has not been counted yet.")
    }
}

extension Store {
    /// Like `write`, for a transaction that decides one task.
    func writeDeferringVotes<Value: Sendable>(
        operation: StaticString = #function, _ body: @escaping @Sendable (Transaction) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        let vote = DeferredVote()
        while true {
            do throws(StoreError) {
                return try await write(operation: operation) { (db) throws(StoreError) in
                    db.open.deferredVote = vote
                    return try body(db)
                }
            } catch {
                guard vote.isWanted else { throw error }
                // A reader's thread may be kept busy, unlike the caller's.
                try await read { _ in vote.compute() }
            }
        }
    }
}
