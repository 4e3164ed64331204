import AudioChunker
import Exporter
import Foundation
import LabelServices
import LabelStore
import Logging
import MediaStorage
import ModelClient
import ModelRuntime
import QuorumCore

/// Cuts an uploaded file, runs `quorum predict` on its chunks, and stores the cues.
struct CaptionJobHandler: Sendable {
    /// The part of the command's output that is needed here.
    private struct Summary: Decodable {
        struct Mismatch: Decodable { let detected: String }
        struct Problem: Decodable { let message: String }

        let cues: [CaptionFile.Entry]?
        let languageMismatches: [Mismatch]?
        let failures: [Problem]?
        let stopped: Problem?
    }

    /// What messages call the upload. They outlive it, so they do not have its name.
    private static let inputName = "recording"

    let blobs: BlobStore
    let runner: ChildProcessRunner
    let settings: WorkerSettings

    func perform(_ claim: JobClaim, onProgress: @escaping JobProgressHandler, logger: Logger) async throws {
        let job = claim.job
        onProgress(.cutting, 0)
        let file = try await blobs.store.captions.file(job.id, in: job.project)
        guard let sha256 = file.sha256 else { return }
        let models = SpeechModels(settings, store: blobs.store, media: blobs.media)
        let summary = try await models.withModel(file.model, of: job.project) { model in
            try await blobs.data.withScratchFolder(resuming: job.id) { folder in
                let input = "\(folder)/chunks/\(ChunkManifest.chunksFile)"
                if !FileManager.default.fileExists(atPath: input) {
                    try await cut(sha256, into: folder + "/chunks", logger: logger)
                }
                onProgress(.transcribing, 0)
                return try await transcribe(input, as: file, with: model, in: folder, logger: logger) {
                    onProgress(.transcribing, $0)
                }
            }
        }
        let cues = summary.cues ?? []
        try await blobs.store.captions.complete(
            claim, cues: cues.storedJSON(), count: cues.count,
            detectedLanguage: summary.languageMismatches?.first?.detected, at: .now)
        try await blobs.removeIfUnused(sha256: sha256)
    }

    /// The decoder runs apart from the model, so that it has the usual limits and no network.
    private func cut(_ sha256: String, into output: String, logger: Logger) async throws {
        try await blobs.data.withScratchFolder(for: "captions") { folder in
            let input = try await blobs.media.localPath(of: MediaKey.blob(sha256), downloadingTo: folder + "/upload")
            let arguments = [
                "chunk", input, "--out=\(output)", "--kind=audio", "--json", "--jobs=1",
                "--limit-file-size=\(settings.jobFileSize)",
            ]
            let result = try await runner.run(arguments + settings.childLimits, in: folder)
            try await result.checkShutdown()
            guard !result.isSuccess else { return }
            logger.warning("Chunking failed", metadata: result.metadata())
            throw JobFailure(result, subject: Message(verbatim: Self.inputName), redacting: hiddenPaths(input))
        }
    }

    private func hiddenPaths(_ input: String) -> [(path: String, name: String)] {
        [(input, Self.inputName), (blobs.data.path, "the data folder")]
    }

    private func transcribe(
        _ input: String, as file: CaptionJob, with model: LocalWhisper, in folder: String, logger: Logger,
        onProgress: @escaping @Sendable (Double) -> Void
    ) async throws -> Summary {
        let output = folder + "/captions.vtt"
        // A killed attempt may have finished writing, and the command does not overwrite a file.
        await removeLink(output)
        var arguments = ["predict", input, "--model=\(model.location)", "--out=\(output)", "--progress", "--json"]
        if let language = file.language { arguments.append("--language=\(language)") }
        let glossary = try await blobs.store.projects.transcriptionAids(of: file.job.project).glossary
        if let prompt = model.prompt(forGlossary: glossary) { arguments.append("--prompt=\(prompt)") }
        var environment = PythonInterpreters.environment
        environment["QUORUM_PYTHON"] = try await PythonExtra.models.interpreter()
        let paths = hiddenPaths(input)
        return try await blobs.data.withScratchFolder(for: "captions") { logs in
            // The decoded audio must not outlive the job.
            environment["TMPDIR"] = logs
            let result = try await runner.run(arguments, in: logs, secrets: environment, onProgress: onProgress)
            try await result.checkShutdown()
            let summary = try? await blocking {
                let decoder = JSONDecoder()
                decoder.keyDecodingStrategy = .convertFromSnakeCase
                return try decoder.decode(Summary.self, from: ChildProcessRunner.wholeOutput(in: logs))
            }
            if result.isSuccess, let summary, summary.cues != nil { return summary }
            logger.warning("Command failed", metadata: result.metadata())
            guard let problem = summary?.failures?.first ?? summary?.stopped else {
                throw JobFailure(result, subject: Message(verbatim: Self.inputName), redacting: paths)
            }
            throw JobFailure(paths.reduce(Message(verbatim: problem.message)) { $0.replacing($1.path, with: $1.name) })
        }
    }
}
