import AudioChunker
import DurableFiles
import Exporter
import Foundation
import LabelServices
import LabelStore
import MediaStorage
import ModelClient
import ModelRuntime
import QuorumCore
import ServiceRecords

/// Cuts an uploaded file, runs `quorum predict` on its chunks, and stores the words, the cues and all warnings.
struct CaptionJobHandler: Sendable {
    let blobs: BlobStore
    let runner: ChildProcessRunner
    let settings: WorkerSettings
    let slot: CaptionModelSlot

    func perform(_ claim: JobClaim, onProgress: @escaping JobProgressHandler) async throws {
        let job = claim.job
        onProgress(.cutting, 0)
        let file = try await blobs.store.captions.file(job.id, in: job.project)
        guard let sha256 = file.sha256 else { return }
        let models = SpeechModels(settings, store: blobs.store, media: blobs.media)
        // The model is looked up for each file, because it may have been erased since the last one.
        let origin = try await models.origin(of: file.model, in: job.project)
        let model = try await slot.occupant(from: origin, of: models, data: blobs.data)
        // The decoded audio is only in this folder, so that it does not outlive the job.
        let result = try await blobs.data.withScratchFolder(resuming: job.id) { folder in
            let chunks = folder + "/chunks"
            let input = "\(chunks)/\(ChunkManifest.chunksFile)"
            if !FileManager.default.fileExists(atPath: input) { try await cut(sha256, track: file.track, into: chunks) }
            onProgress(.transcribing, 0)
            let summary = try await transcribe(input, as: file, with: model, in: folder) {
                onProgress(.transcribing, $0)
            }
            return try await blocking { try CaptionResult(summary, of: ChunkManifest.read(directory: chunks).source) }
        }
        try await blobs.store.captions.complete(claim, with: result, at: .now)
        try await blobs.removeIfUnused(sha256: sha256)
    }

    /// The decoder runs apart from the model, so that it has the usual limits and no network.
    private func cut(_ sha256: String, track: Int?, into output: String) async throws {
        try await blobs.data.withScratchFolder(for: "captions") { folder in
            let input = try await blobs.media.localPath(of: MediaKey.blob(sha256), downloadingTo: folder + "/upload")
            try await runner.run(.chunkForCaptions(input, track: track, to: output), in: folder)
        }
    }

    private func transcribe(
        _ input: String, as file: CaptionJob, with occupant: CaptionModelSlot.Occupant, in folder: String,
        onProgress: @escaping @Sendable (Double) -> Void
    ) async throws -> CaptionSummary {
        let output = folder + "/captions.vtt"
        // A killed attempt may have finished writing, and the command does not overwrite a file.
        await removeLink(output)
        let glossary = try await blobs.store.projects.transcriptionAids(of: file.job.project).glossary
        var environment = PythonInterpreters.environment
        environment["QUORUM_PYTHON"] = try await PythonExtra.models.interpreter()
        environment["TMPDIR"] = occupant.folder.path
        let job = ChildJob<CaptionSummary>.caption(
            input, of: file, to: output, model: occupant.model.location,
            prompt: occupant.model.prompt(forGlossary: glossary), variables: environment)
        return try await blobs.data.withScratchFolder(for: "captions") { logs in
            try await runner.run(job, in: logs, by: occupant.process, onProgress: onProgress)
        }
    }
}

extension CaptionResult {
    fileprivate init(_ summary: CaptionSummary, of source: SourceReport) throws {
        guard let cues = summary.cues, var transcript = summary.transcript.flatMap(CaptionTranscript.init(stored:))
        else { throw CocoaError(.fileReadCorruptFile) }
        transcript.places = summary.places
        self.init(
            cues: try cues.storedJSON(), cueCount: cues.count, transcript: transcript,
            detectedLanguage: summary.languageMismatches?.first?.detected, track: source.stream,
            tracks: source.tracks ?? [], warnings: source.problems + summary.warnings.map(\.message))
    }
}
