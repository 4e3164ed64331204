import LabelServices
import Logging
import QuorumCore
import ServiceRecords
import Synchronization

/// Reports a job's current stage and the fraction completed, from 0 to 1.
typealias JobProgressHandler = @Sendable (JobStage, Double) -> Void

/// Renews a job's lease and publishes its progress while it runs. Cancels the work if the lease is lost, for example
/// because a user cancelled the job.
final class JobLease: Sendable {
    enum Outcome {
        case done
        case failed(CommandFailure)
        /// An unexpected error; a retry may succeed.
        case interrupted(any Error)
        /// This process is stopping.
        case stopped
        /// The job was cancelled, or another worker has it.
        case lost
    }

    private struct Status: Equatable {
        var stage: JobStage?
        var progress = 0.0

        /// Whether the change is large enough to show.
        func differs(from other: Status) -> Bool {
            stage != other.stage || abs(progress - other.progress) >= 0.01
        }
    }

    /// Determines how quickly a cancellation is noticed.
    private static let pollInterval: Duration = .seconds(1)

    private let duration: Duration
    private let logger: Logger
    private let renew: @Sendable (JobStage?, _ progress: Double) async throws -> Bool
    private let isValid: @Sendable () async throws -> Bool
    private let status = Mutex(Status())

    /// Both closures return whether the lease is still held.
    init(
        duration: Duration, logger: Logger,
        renew: @escaping @Sendable (JobStage?, _ progress: Double) async throws -> Bool,
        isValid: @escaping @Sendable () async throws -> Bool
    ) {
        self.duration = duration
        self.logger = logger
        self.renew = renew
        self.isValid = isValid
    }

    /// Runs `work` for as long as the lease is held. Always waits for it to return.
    func hold(_ work: @escaping @Sendable (@escaping JobProgressHandler) async throws -> Void) async -> Outcome {
        await withTaskGroup(of: Outcome.self) { group in
            group.addTask {
                do {
                    try await work { stage, progress in
                        self.status.withLock { $0 = Status(stage: stage, progress: progress) }
                    }
                    return .done
                } catch let failure as CommandFailure {
                    return .failed(failure)
                } catch {
                    return .interrupted(error)
                }
            }
            group.addTask {
                await self.renewUntilLost()
                return .lost
            }
            let first = await group.next() ?? .lost
            group.cancelAll()
            for await other in group {
                // The work's final step releases the lease, so success can arrive just after `lost`.
                if case .done = other { return other }
            }
            if case .done = first { return first }
            return Task.isCancelled ? .stopped : first
        }
    }

    /// Returns when the lease is lost or the task is cancelled. An unreachable database does not count as a loss,
    /// because no other worker can claim the job either.
    private func renewUntilLost() async {
        var published = Status()
        var lastRenewal = ContinuousClock.now
        while true {
            do { try await Task.sleep(for: Self.pollInterval) } catch { return }
            let current = status.withLock { $0 }
            do {
                let isRenewalDue = ContinuousClock.now - lastRenewal >= duration / 4
                if current.differs(from: published) || isRenewalDue {
                    guard try await renew(current.stage, current.progress) else { return }
                    published = current
                    lastRenewal = .now
                } else {
                    guard try await isValid() else { return }
                }
            } catch {
                logger.warning("The lease cannot be renewed", metadata: ["error": "\(error)"])
            }
        }
    }
}

extension JobLease.Outcome {
    /// The value of the span attribute `quorum.job.outcome`.
    var name: String {
        switch self {
        case .done: "done"
        case .failed: "failed"
        case .interrupted: "broke off"
        case .stopped: "stopped"
        case .lost: "lost"
        }
    }

    var isFailure: Bool {
        switch self {
        case .failed, .interrupted: true
        case .done, .stopped, .lost: false
        }
    }
}
