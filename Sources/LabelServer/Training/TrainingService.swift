import LabelServices
import LabelStore
import LabelWorker
import ModelClient
import ModelRuntime
import QuorumCore
import ServiceRecords

/// Plans and starts the training of a speech model.
struct TrainingService: Sendable {
    private static let minClips = 5
    private static let maxReasonLength = 500

    let settings: WorkerSettings
    let store: LabelStore
    let models: SpeechModels
    let onJobQueued: @Sendable () -> Void

    func plan(for project: Project, from name: String?) async throws -> TrainingPlanJSON {
        let base = try await base(named: name, in: project.id)
        let speech = try await store.trainings.labeledSpeech(in: project.id)
        let testClips = Int(Double(speech.clips) * TrainingSplits.defaultTestShare)
        let usesGPU = await GPUCheck.shared.hasGPU
        let cost = try TrainingCost(
            TrainingDraft().settings(for: base), base: base, trainClips: speech.clips - testClips, testClips: testClips,
            usesGPU: usesGPU)
        var plan = TrainingPlanJSON(
            obstacle: nil, installCommand: nil, baseModel: base.name, clips: speech.clips, seconds: speech.seconds,
            minClips: Self.minClips, estimatedSeconds: Int(cost.seconds), usesGpu: usesGPU)
        if !settings.allowsTraining {
            plan.obstacle = .turnedOff
        } else if project.form.mainTranscription == nil {
            plan.obstacle = .notSpeech
        } else {
            plan.installCommand = try await PythonExtra.training.missingCommand(forJobsOf: settings)
            if plan.installCommand != nil { plan.obstacle = .notInstalled }
            if speech.clips < Self.minClips { plan.obstacle = .tooLittle }
        }
        return plan
    }

    /// Freezes a snapshot and queues the job.
    func start(_ draft: TrainingDraft, in project: Project, by manager: User) async throws -> Training {
        let base = try await base(named: draft.baseModel, in: project.id)
        let options = try draft.settings(for: base)
        let export = ExportRequest(
            forWhisperWith: base.shape.melBins,
            question: project.kind == .form ? project.form.mainTranscription?.name : nil,
            reason: try FieldRules.optionalName(draft.reason, field: "reason", maxLength: Self.maxReasonLength))
        let plan = try await plan(for: project, from: base.name)
        if let obstacle = plan.obstacle { throw Self.refusal(obstacle, in: plan) }
        try await store.trainings.requireIdle(project.id)

        let version = try await store.versions.freezeSnapshot(of: project.id, by: manager.id, at: .now)
        let train = try await store.trainings.speech(in: .train, of: version.id)
        let test = try await store.trainings.speech(in: .test, of: version.id)
        let validation = try await store.trainings.speech(in: .validation, of: version.id)
        guard train.clips > 0 else {
            throw DomainError(
                .conflict,
                "All clips of up to 30 seconds are in validation or test, so there is nothing to learn from; "
                    + "transcribe more, or freeze a version with a larger training split.")
        }
        guard test.clips > 0 else { throw Self.refusal(.tooLittle, in: plan) }
        let cost = TrainingCost(
            options, base: base, trainClips: train.clips, testClips: test.clips, usesGPU: plan.usesGpu)
        let training = try await store.trainings.enqueue(
            options, on: version, export: export.storedJSON(), train: train, test: test,
            validationClips: validation.clips,
            estimatedSeconds: Int(cost.seconds), by: manager.id, at: .now)
        onJobQueued()
        return training
    }

    /// Training never goes on from a trained model, which may have learned what is now held out or later erased.
    private func base(named chosen: String?, in project: ProjectID) async throws -> LocalWhisper {
        let wanted = if let chosen { chosen } else { try await models.preferredName(in: project) }
        let name = try await models.trained(in: project).first { $0.model == wanted }?.settings.baseModel ?? wanted
        if let base = models.shared.first(where: { $0.name == name }) { return base }
        guard chosen == nil else { throw DomainError.invalid("base_model", LocalWhisper.absence(of: name)) }
        return LocalWhisper.all[0]
    }

    private static func refusal(_ obstacle: TrainingPlanJSON.Obstacle, in plan: TrainingPlanJSON) -> DomainError {
        switch obstacle {
        case .turnedOff: DomainError(.conflict, "The server's operator has turned training off.")
        case .notSpeech: DomainError(.conflict, "Only a project that transcribes recordings can train a speech model.")
        case .tooLittle:
            DomainError(
                .conflict,
                "There is too little speech to learn from and test on; transcribe more clips of up to 30 seconds.")
        case .notInstalled: DomainError(.conflict, PythonExtra.absence(installedBy: plan.installCommand ?? ""))
        }
    }
}
