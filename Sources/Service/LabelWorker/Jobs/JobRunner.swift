import Foundation
import LabelServices
import LabelStore
import Logging
import MediaStorage
import QuorumCore
import ServiceLifecycle
import ServiceRecords
import Tracing

/// Claims jobs from the database and runs each in a child process, so that a crashing decoder fails only its own job.
///
/// Any number of runners can share a database. Shutdown returns the running jobs to the queue. If a runner dies,
/// another takes over its jobs when their leases expire.
struct JobRunner: Service {
    private let kinds: [JobKind]
    private let settings: WorkerSettings
    private let blobs: BlobStore
    private let logger: Logger
    private let poller: WorkPoller
    private let captionModel = CaptionModelSlot()
    private var store: LabelStore { blobs.store }

    init(_ kinds: [JobKind], slots: Int, settings: WorkerSettings, blobs: BlobStore, logger: Logger) {
        self.kinds = kinds
        self.settings = settings
        self.blobs = blobs
        self.logger = logger
        poller = WorkPoller(maxConcurrent: slots)
    }

    /// Looks for queued jobs now.
    @Sendable func wake() { poller.wake() }

    func run() async throws {
        await poller.run(logger: logger) {
            let claim = try await store.jobs.claimJob(of: kinds, by: Self.name, for: settings.jobLease, at: .now)
            // The runner of captions has one slot, so none of its jobs is running now.
            if claim == nil { await captionModel.clear() }
            return claim
        } perform: {
            await perform($0)
        }
        await captionModel.clear()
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
        let lease = JobLease(duration: settings.jobLease, logger: logger) { stage, progress in
            try await store.jobs.renew(claim, stage: stage, progress: progress, for: settings.jobLease, at: .now)
        } isValid: {
            try await store.jobs.isValid(claim)
        }
        var outcome = await lease.hold { [logger] in try await dispatch(claim, onProgress: $0, logger: logger) }
        // Whatever ended the job may also have deleted its input, before the lease could notice.
        if outcome.isFailure, (try? await store.jobs.isValid(claim)) == false { outcome = .lost }
        do {
            try await record(outcome, of: claim, logger: logger)
        } catch {
            // The lease will expire and the job will be retried.
            logger.error("The outcome of a job cannot be recorded", metadata: ["error": "\(error)"])
        }
        return outcome
    }

    /// - Throws: `CommandFailure` for a permanent failure. Any other error leads to a retry.
    private func dispatch(_ claim: JobClaim, onProgress: @escaping JobProgressHandler, logger: Logger) async throws {
        let data = blobs.data
        let media = blobs.media
        let runner = ChildProcessRunner(settings, data: data, logger: logger)
        let chunkHandler = ChunkJobHandler(store: store, data: data, media: media, runner: runner)
        let versionHandler = VersionJobHandler(
            store: store, data: data, media: media, runner: runner, settings: settings)
        switch claim.job.kind {
        case .chunk: try await chunkHandler.perform(claim, onProgress: onProgress, logger: logger)
        case .measure: try await versionHandler.measure(claim, onProgress: onProgress)
        case .export: try await versionHandler.export(claim, onProgress: onProgress, logger: logger)
        case .train:
            try await TrainingJobHandler(versions: versionHandler, claim: claim, onProgress: onProgress).perform()
        case .caption:
            try await CaptionJobHandler(blobs: blobs, runner: runner, settings: settings, slot: captionModel)
                .perform(claim, onProgress: onProgress)
        }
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
                retryDelay: settings.jobRetryDelay, at: .now)
        }
        try await removeUnusedUpload(claim.job)
    }

    /// Deletes the upload of a failed job unless something still references it.
    private func removeUnusedUpload(_ job: Job) async throws {
        guard let id = job.source else { return }
        do {
            try await blobs.removeIfUnused(sha256: store.sources.source(id).sha256)
        } catch let error as StoreError {
            // The source may have been removed in the meantime.
            guard error.code == .notFound else { throw error }
        }
    }
}
