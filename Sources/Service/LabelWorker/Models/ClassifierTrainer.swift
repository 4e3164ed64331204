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
        let runner = ChildProcessRunner(settings, data: data, logger: logger)
        do {
            try await data.withScratchFolder(for: "learn") { try await runner.run(.learn(claim), in: $0) }
            return nil
        } catch let failure as CommandFailure {
            return ["no_runtime", "model_failed"].contains(failure.code) ? .embeddings : .crashed
        }
    }
}
