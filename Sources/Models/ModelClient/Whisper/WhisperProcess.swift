import Foundation
import ModelRuntime
import QuorumCore
import Synchronization

/// The child process of one model. Runs share it and take turns, because one request already uses every core. It ends
/// when nobody holds this object.
actor WhisperProcess {
    struct Request: Encodable {
        let wav: Data
        let language: String?
        /// For a model that does not know `language`, and was not tuned for one.
        let detected: String?
        let prompt: String?
    }

    struct LanguageRequest: Encodable {
        let wav: Data
        let task = "detect"
    }

    struct DetectedLanguage: Decodable {
        let language: String
        let probability: Double
    }

    struct ListeningRequest: Encodable {
        let wav: Data
        let task = "listen"
    }

    struct Hearing: Decodable {
        /// That somebody speaks. Nil from a tuned model, which cannot tell.
        let probability: Double?
    }

    private struct Reference {
        weak var process: WhisperProcess?
    }

    private static let inUse = Mutex<[LocalWhisper: Reference]>([:])
    private static let modules = [
        PythonModel.Module("whisper_timing", PackageResources.whisper_timing_py),
        PythonModel.Module("whisper_doubts", PackageResources.whisper_doubts_py),
        PythonModel.Module("whisper_search", PackageResources.whisper_search_py),
        PythonModel.Module("whisper_model", PackageResources.whisper_model_py),
        PythonModel.Module("whisper_folder", PackageResources.whisper_folder_py),
        PythonModel.Module("transcribe", PackageResources.transcribe_py),
    ]

    private let name: String
    private var loaded: PythonModel?
    /// The first has its turn. Each of the others waits for its stream to finish.
    private var callers: [(id: UUID, wait: AsyncStream<Void>.Continuation)] = []

    private init(name: String) { self.name = name }

    static func shared(for model: LocalWhisper) -> WhisperProcess {
        inUse.withLock {
            let process = $0[model]?.process ?? WhisperProcess(name: model.location)
            $0[model] = Reference(process: process)
            return process
        }
    }

    /// Waits for its turn, and loads the model if necessary. After an error, the next call starts a new child.
    func withModel<Value: Sendable>(
        onDownload: PythonModel.DownloadHandler = { _ in }, _ body: @Sendable (PythonModel) async throws -> Value
    ) async throws -> Value {
        let id = UUID()
        let wait = AsyncStream<Void>.makeStream()
        callers.append((id, wait.continuation))
        defer {
            callers.removeAll { $0.id == id }
            callers.first?.wait.finish()
        }
        if callers.count > 1 { for await _ in wait.stream {} }
        try Task.checkCancellation()

        let model =
            if let model = loaded.take() {
                model
            } else {
                try await PythonModel.load(
                    name, with: Self.modules, needing: LocalWhisper.packages, onDownload: onDownload)
            }
        let value = try await body(model)
        loaded = model
        return value
    }
}

extension LocalWhisper {
    /// Returns a token. While the token lives, the model stays loaded from one run to the next.
    package func keepLoaded() -> any Sendable { WhisperProcess.shared(for: self) }
}
