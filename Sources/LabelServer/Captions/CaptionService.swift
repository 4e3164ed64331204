import LabelServices
import LabelStore
import LabelWorker
import ModelClient
import QuorumCore

/// Receives the files to caption.
struct CaptionService: Sendable {
    let settings: WorkerSettings
    let models: SpeechModels
    let uploads: UploadService

    /// Stores a file and queues its job. If this throws, nothing of the upload is kept.
    func receive(
        _ bytes: ByteStream, filename: String, model: String?, language: String?, from manager: MemberContext
    ) async throws -> JobID {
        let filename = try FieldRules.name(filename, field: "filename", maxLength: UploadMetadata.maxFilenameLength)
        let language = try FieldRules.optionalName(
            language, field: "language", maxLength: UploadMetadata.maxDetailLength)
        let name = if let model { model } else { try await models.preferredName(in: manager.project) }
        guard try await models.names(in: manager.project).contains(name) else {
            throw DomainError.invalid("model", LocalWhisper.absence(of: name))
        }
        if let command = try await PythonExtra.models.missingCommand(forJobsOf: settings) {
            throw DomainError(.conflict, PythonExtra.absence(installedBy: command))
        }
        return try await uploads.keep(bytes) { upload in
            try await uploads.store.captions.enqueue(
                filename: filename, sha256: upload.sha256, model: name, language: language, in: manager.project,
                by: manager.user.id, at: .now)
        }
    }
}
