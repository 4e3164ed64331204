import Foundation
import LabelServices
import LabelStore
import Logging
import QuorumCore
import ServiceLifecycle

/// Trains the built-in models that are due, one at a time, each in a child process.
struct ClassifierTrainer: Service {
    let settings: WorkerSettings
    let store: ModelStore
    let logger: Logger
    private let poller = WorkPoller(maxConcurrent: 1)

    func run() async throws {
        await poller.run(logger: logger) {
            try await self.store.claimTraining(for: self.settings.jobLease, at: .now)
        } perform: { claim in
            await self.hold(claim)
        }
    }

    private func hold(_ claim: TrainingClaim) async {
        var logger = logger
        logger[metadataKey: "project"] = "\(claim.project)"
        let lease = JobLease(duration: settings.jobLease, logger: logger) { [store, settings] _, _ in
            try await store.renew(claim, for: settings.jobLease, at: .now)
        } isValid: { [store] in
            try await store.holdsLease(claim)
        }
        let outcome = await lease.hold { [logger] _ in
            try await self.store.release(claim, failure: self.train(claim, logger: logger))
        }
        // If releasing fails, the lease expires and another attempt follows.
        switch outcome {
        case .done, .failed, .lost: break
        case .stopped, .interrupted(is CancellationError): try? await store.release(claim, isInterrupted: true)
        case .interrupted(let error):
            logger.error("Training was interrupted by an error", metadata: ["error": "\(error)"])
            try? await store.release(claim, failure: .crashed)
        }
    }

    private func train(_ claim: TrainingClaim, logger: Logger) async throws -> BuiltInModel.Failure? {
        let data = DataDirectory(path: settings.data)
        // The embedding model needs the operator's Python, caches and proxies.
        let inherited = ProcessInfo.processInfo.environment.filter { name, _ in
            ["QUORUM_PYTHON", "QUORUM_INSTALL_COMMAND", "QUORUM_MAX_BATCH"].contains(name)
                || !["QUORUM_", "AWS_"].contains(where: name.hasPrefix)
        }
        let result = try await data.withScratchFolder(for: "learn") { folder in
            try await ChildProcessRunner(executable: settings.executable, data: data).run(
                ["learn", "\(claim.project)", "\(claim.attempt)", "--data=\(data.path)"], in: folder,
                secrets: inherited.merging(settings.databaseVariables) { $1 })
        }
        guard !result.isSuccess else { return nil }
        logger.error("Training failed", metadata: result.metadata())
        return ["no_runtime", "model_failed"].contains(result.reportedError?.code) ? .embeddings : .crashed
    }
}
