import LabelServices
import LabelStore
import LabelWorker
import ModelClient
import ModelRuntime
import QuorumCore
import ServiceRecords

/// Receives the files to caption.
struct CaptionService: Sendable {
    let settings: WorkerSettings
    let models: SpeechModels
    let uploads: UploadService

    /// Stores a file and queues its job. If this throws, nothing of the upload is kept.
    func receive(
        _ bytes: ByteStream, _ metadata: UploadMetadata, model: String?, keepsRecording: Bool, sendsAllChunks: Bool,
        from manager: MemberContext
    ) async throws -> JobID {
        let name = if let model { model } else { try await models.preferredName(in: manager.project) }
        guard try await models.names(in: manager.project).contains(name) else {
            throw DomainError.invalid("model", LocalWhisper.absence(of: name))
        }
        if let command = try await PythonExtra.models.missingCommand(forJobsOf: settings) {
            throw DomainError(.conflict, PythonExtra.absence(installedBy: command))
        }
        let choices = CaptionChoices(
            model: name, track: metadata.cutting.stream, keepsRecording: keepsRecording, sendsAllChunks: sendsAllChunks)
        return try await uploads.keep(bytes, metadata, in: manager.project) { upload in
            try await uploads.store.captions.enqueue(
                filename: metadata.filename, sha256: upload.sha256, bytes: upload.bytes, details: metadata.details,
                choices: choices, in: manager.project, by: manager.user.id, at: .now)
        }
    }
}
