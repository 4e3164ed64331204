import DatasetReader
import LabelServices
import LabelStore
import Logging
import MediaStorage
import ModelClient
import ModelRuntime
import OutboundHTTP
import QuorumCore
import ServiceLifecycle
import ServiceRecords
import Tracing

/// Claims model runs from the database and performs them. Any number of runners can share a database.
///
/// Runs mostly wait for the network, for hours at times, so they do not take the slots of `JobRunner`.
struct ModelRunner: Service {
    private static let maxConcurrentRuns = 16
    /// How long a run waits for a server that is unreachable or busy.
    private static let retryPolicy = RetryPolicy(patience: .seconds(3600))

    let settings: WorkerSettings
    let store: LabelStore
    let media: any MediaStore
    let logger: Logger
    private let poller = WorkPoller(maxConcurrent: ModelRunner.maxConcurrentRuns)

    /// Looks for queued runs now.
    @Sendable func wake() { poller.wake() }

    func run() async throws {
        await poller.run(logger: logger) {
            let token = Secret()
            let claim = try await self.store.models.claimModelRun(
                audioTokenHash: token.hash, for: self.settings.jobLease, at: .now)
            return claim.map { ($0, token) }
        } perform: { claim, token in
            await withSpan("model run", context: .topLevel, ofKind: .consumer) { _ in
                await withTaskExecutorPreference(WorkThreads.shared) { await self.hold(claim, token: token) }
            }
        }
    }

    private func hold(_ claim: ModelRunClaim, token: Secret) async {
        var logger = logger
        logger[metadataKey: "run"] = "\(claim.run.id)"
        let lease = JobLease(duration: settings.jobLease, logger: logger) { [store, settings] _, _ in
            try await store.models.renew(claim, for: settings.jobLease, at: .now)
        } isValid: { [store] in
            try await store.models.holdsLease(claim)
        }
        let outcome = await lease.hold { [logger] _ in
            let problem: ModelProblem?
            do {
                problem = try await self.perform(claim, token: token)
            } catch let error as ModelError {
                problem = error.problem
            } catch let error as DatasetError {
                logger.error("A local model failed", metadata: ["error": "\(error)"])
                problem = ModelProblem(.internalError, detail: error.description)
            }
            try await self.store.models.finish(claim, problem: problem, at: .now)
        }
        var retryDelay: Duration?
        if case .interrupted(let error) = outcome, !(error is CancellationError) {
            logger.error("Model run interrupted by an error", metadata: ["error": "\(error)"])
            retryDelay = settings.jobRetryDelay
        }
        do {
            try await store.models.release(claim, retryDelay: retryDelay, at: .now)
        } catch {
            // The lease will expire and the run will be resumed.
            logger.error("A model run cannot be released", metadata: ["error": "\(error)"])
        }
    }

    /// - Returns: The problem that stopped the run, or nil if it is done.
    private func perform(_ claim: ModelRunClaim, token: Secret) async throws -> ModelProblem? {
        guard claim.model.settings.url.isEmpty else { return try await perform(claim, token: token, localModel: nil) }
        do {
            return try await SpeechModels(settings, store: store, media: media)
                .withModel(claim.model.settings.name, of: claim.project.id) {
                    try await perform(claim, token: token, localModel: $0)
                }
        } catch let failure as CommandFailure {
            throw ModelError(.internalError, detail: failure.description)
        }
    }

    private func perform(_ claim: ModelRunClaim, token: Secret, localModel: LocalWhisper?) async throws -> ModelProblem?
    {
        let model = claim.model
        let project = claim.project
        var key: String?
        if let stored = model.key {
            let origin = try OutboundURL(model.settings.url, allowsPrivate: true).origin
            key = try await ModelKeys(settings).open(stored, for: project.id, origin: origin)
        }
        let question = ModelQuestion(of: project, guidelines: try await store.projects.instructions(for: project))
        // The form may have changed since the model was connected.
        if let objection = question.objection(to: model.settings.api) {
            throw ModelError(.rejected, detail: objection.text)
        }
        let data = DataDirectory(path: settings.data)
        let runner = ChildProcessRunner(settings, data: data, logger: logger)
        let audio = StoredAudio(runner, data: data, media: media, quorumURL: model.quorumURL, token: token)
        var prompted = model.settings
        if let localModel, prompted.prompt == nil {
            prompted.prompt = localModel.prompt(
                forGlossary: try await store.projects.transcriptionAids(of: project.id).glossary)
        }
        let predictor = prompted.predictor(
            for: question,
            key: key, audio: audio,
            allowsPrivate: settings.allowsPrivateModels, localModel: localModel,
            onDownload: { try await store.models.report(downloaded: $0, of: claim) })
        let version = try await PredictionLoop.prepare(predictor, policy: Self.retryPolicy) { problem, delay in
            try await store.models.report(problem, of: claim, retryAt: Timestamp.now.advanced(by: delay))
        }
        let queue = try await WaitingTasks(
            of: claim, model: model.settings.predictionName(reportedVersion: version),
            instructions: question.judgeInstructions(for: prompted), store: store)
        return try await PredictionLoop(
            predictor, settings: model.settings, policy: Self.retryPolicy,
            queue: queue.preparingSpeech(
                for: question, api: model.settings.api, audio: audio,
                withoutSpeech: SpeechlessAudio(sendsAllChunks: model.sendsAllChunks, isBuiltInModel: localModel != nil)),
            spent: store.models.modelSpending(in: project.id).cost
        ).run()
    }
}
