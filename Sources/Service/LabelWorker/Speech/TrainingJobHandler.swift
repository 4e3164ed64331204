import DurableFiles
import Foundation
import LabelServices
import LabelStore
import MediaStorage
import ModelClient
import ModelRuntime
import QuorumCore
import ServiceRecords

/// Exports a version, trains Whisper on it, compares the model with its base and stores it.
///
/// The export and the model appear in the job's folder only when they are complete, so a later attempt skips them.
/// A later attempt also continues the training and the test.
struct TrainingJobHandler: Sendable {
    let versions: VersionJobHandler
    let claim: JobClaim
    let onProgress: JobProgressHandler

    private var job: Job { claim.job }
    private var store: LabelStore { versions.store }
    private var data: DataDirectory { versions.data }

    func perform() async throws {
        let training = try await store.trainings.training(job.id, in: job.project)
        let settings = training.settings
        guard let base = LocalWhisper.named(settings.baseModel, in: versions.settings.whisperModels) else {
            throw CommandFailure.permanent(LocalWhisper.absence(of: settings.baseModel))
        }
        guard let request = try job.options.map({ try ExportRequest(storedJSON: $0) }) else {
            throw CommandFailure.permanent("Data in this version has been erased; run the job again.")
        }
        let cost = TrainingCost(
            settings, base: base, trainClips: training.train.clips, testClips: training.test.clips,
            usesGPU: await GPUCheck.shared.hasGPU)
        try await data.withScratchFolder(resuming: job.id) { folder in
            do {
                try await export(request, to: folder, cost: cost)
                let model = try await train(from: base, with: settings, in: folder, cost: cost)
                let test = HeldOutTest(versions: versions, job: job, folder: folder)
                let result = try await test.compare(
                    model, with: base, question: request.question, onProgress: begin(.testing, cost))
                onProgress(.storing, 1)
                try await publish(model, base: base, result: result)
            } catch let failure as CommandFailure where failure.crash == .killed {
                throw CommandFailure.tooLittleMemory
            } catch  where Self.isLackOfSpace(error) {
                throw CommandFailure.tooLittleSpace(for: cost)
            }
        } keepingIf: { error in
            guard !(error is CommandFailure) else { return false }
            // A new task, because a shutdown has cancelled this one.
            return (try? await Task { try await store.jobs.isValid(claim) }.value) ?? true
        }
    }

    private func export(_ request: ExportRequest, to folder: String, cost: TrainingCost) async throws {
        let output = folder + "/export"
        guard !FileManager.default.fileExists(atPath: output) else { return }
        // Filling the disk would stop labeling too.
        let free = try FileManager.default.attributesOfFileSystem(forPath: folder)[.systemFreeSize] as? NSNumber
        guard free?.intValue ?? .max >= cost.diskBytes else { throw CommandFailure.tooLittleSpace(for: cost) }
        try await versions.runExport(
            request, of: claim, to: output, recordedAs: "training \(job.id)",
            onProgress: begin(.writing, cost))
    }

    private func train(from base: LocalWhisper, with settings: Training.Settings, in folder: String, cost: TrainingCost)
        async throws -> LocalWhisper
    {
        let model = folder + "/model"
        if !FileManager.default.fileExists(atPath: model) {
            let step = try await ChildJob<Void>.trainWhisper(
                [folder, base.location] + settings.arguments, on: versions.frozenVersion(of: job),
                interpreter: PythonExtra.training.interpreter(), variables: PythonInterpreters.environment)
            try await data.withScratchFolder(for: "job-\(job.id)") { logs in
                try await versions.runner.run(step, in: logs, onProgress: begin(.training, cost))
            }
        }
        return try await blocking {
            // The log of steps has the names of recordings, and people share their models.
            for name in try FileManager.default.contentsOfDirectory(atPath: model)
            where name.hasPrefix("checkpoint-") || name.hasPrefix("steps-") {
                try FileManager.default.removeItem(atPath: "\(model)/\(name)")
            }
            return try LocalWhisper(folder: model)
        }
    }

    private static func isLackOfSpace(_ error: any Error) -> Bool {
        (error as? CommandFailure)?.blame == .diskFull || (error as? MediaError)?.code == .full
            || SystemError.isDiskFull(error)
    }

    private func publish(_ trained: LocalWhisper, base: LocalWhisper, result: TrainingResult) async throws {
        let model = trained.location
        let version = try await versions.frozenVersion(of: job)
        let origin = try ["base_model": base.name, "version": version.name, "digest": version.digest].storedJSON()
        try await blocking { try Data(origin.utf8).write(to: URL(filePath: model + "/quorum.json")) }
        let local = URL(filePath: model)
        let files = try await FolderMediaStore(path: local.deletingLastPathComponent().path)
            .modelFiles(under: local.lastPathComponent + "/")
        let prefix = MediaKey.model(of: job)
        // A new task: an erasure cancels the current one, and the files must then still be removed.
        try await Task {
            try await versions.media.putFolder(model, as: prefix, last: ModelFile.lastName)
            let isRecorded = try await store.trainings.complete(
                claim, files: files, megabytes: trained.megabytes, result: result.storedJSON(),
                withoutQuotes: result.withoutQuotes.storedJSON(), at: .now)
            if !isRecorded { try await versions.media.removeAll(prefix + "/") }
        }.value
    }

    /// Reports the start of a stage, and returns a handler that reports its progress as a share of the whole time.
    private func begin(_ stage: JobStage, _ cost: TrainingCost) -> @Sendable (Double) -> Void {
        let trained = cost.exportSeconds + cost.trainingSeconds
        let times =
            switch stage {
            case .writing: 0...cost.exportSeconds
            case .training: cost.exportSeconds...trained
            default: trained...cost.seconds
            }
        onProgress(stage, times.lowerBound / cost.seconds)
        return { onProgress(stage, (times.lowerBound + $0 * (times.upperBound - times.lowerBound)) / cost.seconds) }
    }
}

extension Training.Settings {
    /// The options of the `transformers` trainer.
    fileprivate var arguments: [String] {
        [
            "--num_train_epochs=\(epochs)", "--max_steps=\(maxSteps ?? -1)", "--learning_rate=\(learningRate)",
            "--per_device_train_batch_size=\(TrainingCost.clipsPerStep)",
        ]
    }
}
