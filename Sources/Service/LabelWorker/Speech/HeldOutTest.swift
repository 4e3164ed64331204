import Foundation
import LabelServices
import LabelStore
import MediaStorage
import ModelClient
import ModelRuntime
import QuorumCore
import ServiceRecords

/// The test of a training. It runs `quorum predict`, as captions do, so that it measures what the project's users get.
struct HeldOutTest: Sendable {
    let versions: VersionJobHandler
    let job: Job
    /// The job's folder. The transcripts stay there after a crash.
    let folder: String

    /// Transcribes the held-out clips with both models, each with the prompt that it gets for captions, and scores them.
    func compare(
        _ trained: LocalWhisper, with base: LocalWhisper, question: String?,
        onProgress: @escaping @Sendable (Double) -> Void
    ) async throws -> TrainingResult {
        let version = try await versions.frozenVersion(of: job)
        let glossary = try await versions.store.projects.transcriptionAids(of: job.project).glossary
        let (before, after) = (folder + "/base.jsonl", folder + "/trained.jsonl")
        try await transcribe(version, with: base, glossary: glossary, to: before) { onProgress($0 / 2) }
        try await transcribe(version, with: trained, glossary: glossary, to: after) { onProgress((1 + $0) / 2) }
        var result = try await versions.data.withScratchFolder(for: "job-\(job.id)") { logs in
            try await versions.runner.run(
                .scoreTraining(before: before, after: after, on: version, question: question), in: logs)
        }
        result.baseHadGlossary = base.prompt(forGlossary: glossary) != nil
        return result
    }

    private func transcribe(
        _ version: DatasetVersion, with model: LocalWhisper, glossary: [String], to output: String,
        onProgress: @escaping @Sendable (Double) -> Void
    ) async throws {
        // A project of songs has its model transcribe the chunks in which no speech was detected.
        let sendsAllChunks = try await versions.store.models.model(of: job.project)?.sendsAllChunks == true
        var environment = PythonInterpreters.environment
        environment["QUORUM_PYTHON"] = try await PythonExtra.models.interpreter()
        try await versions.data.withScratchFolder(for: "job-\(job.id)") { logs in
            // The decoded audio must not outlive the job.
            environment["TMPDIR"] = logs
            let step = ChildJob<Void>.transcribeHeldOut(
                of: version, to: output, model: model.location, prompt: model.prompt(forGlossary: glossary),
                sendsAllChunks: sendsAllChunks, variables: environment)
            do {
                try await versions.runner.run(step, in: logs, onProgress: onProgress)
            } catch let failure as CommandFailure where failure.code == "output_exists" {
                // The glossary or the choice of chunks has changed since an earlier attempt, so the model starts over.
                await removeLink(output)
                try await versions.runner.run(step, in: logs, onProgress: onProgress)
            }
        }
    }
}
