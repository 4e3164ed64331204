import Foundation
import LabelServices
import LabelStore
import Logging
import MediaStorage
import QuorumCore
import ServiceLifecycle
import Tracing

/// Claims jobs from the database and runs each in a child process, so that a crashing decoder fails only its own job.
///
/// Any number of runners can share a database. Shutdown returns the running jobs to the queue. If a runner dies,
/// another takes over its jobs when their leases expire.
final class JobRunner: Service {
    private let store: LabelStore
    private let dispatcher: JobDispatcher
    private let lease: Duration
    private let retryDelay: Duration
    private let logger: Logger
    private let poller: WorkPoller

    init(
        settings: WorkerSettings, data: DataDirectory, media: any MediaStore, blobs: BlobStore, store: LabelStore,
        logger: Logger
    ) {
        self.store = store
        self.logger = logger
        lease = settings.jobLease
        retryDelay = settings.jobRetryDelay
        dispatcher = JobDispatcher(settings: settings, data: data, media: media, blobs: blobs, store: store)
        poller = WorkPoller(maxConcurrent: settings.workers)
    }

    /// Looks for queued jobs now.
    @Sendable func wake() { poller.wake() }

    func run() async throws {
        await poller.run(logger: logger) {
            try await self.store.jobs.claimJob(by: Self.name, for: self.lease, at: .now)
        } perform: {
            await self.perform($0)
        }
    }

    /// Identifies this worker to operators.
    private static let name = "\(ProcessInfo.processInfo.hostName)-\(ProcessInfo.processInfo.processIdentifier)"

    private func perform(_ claim: JobClaim) async {
        await withSpan("job \(claim.job.kind)", context: .topLevel, ofKind: .consumer) { span in
            span.updateAttributes {
                $0["quorum.job.id"] = claim.job.id.value
                $0["quorum.job.kind"] = "\(claim.job.kind)"
                $0["quorum.job.attempt"] = claim.job.attempt
            }
            let outcome = await runAndRecord(claim)
            span.attributes["quorum.job.outcome"] = outcome.name
            if outcome.isFailure { span.setStatus(SpanStatus(code: .error)) }
        }
    }

    /// Runs a job and records its outcome.
    private func runAndRecord(_ claim: JobClaim) async -> JobLease.Outcome {
        var logger = logger
        logger[metadataKey: "job"] = "\(claim.job.id)"
        let jobLease = JobLease(duration: lease, logger: logger) { [store, lease] stage, progress in
            try await store.jobs.renew(claim, stage: stage, progress: progress, for: lease, at: .now)
        } isValid: { [store] in
            try await store.jobs.isValid(claim)
        }
        let outcome = await jobLease.hold { [dispatcher, logger] onProgress in
            try await dispatcher.perform(claim, onProgress: onProgress, logger: logger)
        }
        do {
            try await record(outcome, of: claim, logger: logger)
        } catch {
            // The lease will expire and the job will be retried.
            logger.error("The outcome of a job cannot be recorded", metadata: ["error": "\(error)"])
        }
        return outcome
    }

    private func record(_ outcome: JobLease.Outcome, of claim: JobClaim, logger: Logger) async throws {
        let metadata: Logger.Metadata = ["kind": "\(claim.job.kind)"]
        switch outcome {
        case .done:
            try await store.jobs.finish(claim, failure: nil, at: .now)
            return
        case .stopped:
            try await store.jobs.release(claim)
            return
        case .lost:
            logger.notice("Job cancelled or taken over", metadata: metadata)
        case .failed(let failure):
            // The message may contain a file name that identifies a person, so it is stored with the job, not logged.
            logger.warning("Job failed", metadata: metadata)
            try await store.jobs.finish(claim, failure: failure.message, at: .now)
        case .interrupted(let error):
            logger.error("Job interrupted by an error", metadata: metadata.merging(["error": "\(error)"]) { $1 })
            try await store.jobs.failAttempt(
                claim, reason: "The job failed on the server; see its log for job \(claim.job.id). Try again.",
                retryDelay: retryDelay, at: .now)
        }
        try await dispatcher.removeUnusedUpload(claim.job)
    }
}
