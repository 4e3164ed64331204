import Foundation
import ModelRuntime
import QuorumCore

/// Transcribes windows of adjacent chunks with a model on this machine.
final class WhisperPredictor: Predictor {
    /// How long the model stays loaded after a run. Each of a series of uploads starts a run of its own.
    private static let idleTime: Duration = .seconds(30)

    let isPaid: Bool
    private let settings: ModelSettings
    private let audio: any ModelAudio
    /// Set if segments are wanted. Each chunk is then sent alone.
    private let draft: SegmentDraft?
    private let version: String?
    private let process: WhisperProcess
    private let onDownload: PythonModel.DownloadHandler

    init(
        _ model: LocalWhisper, settings: ModelSettings, audio: any ModelAudio, draft: SegmentDraft?,
        onDownload: @escaping PythonModel.DownloadHandler
    ) {
        self.settings = settings
        self.audio = audio
        self.draft = draft
        self.onDownload = onDownload
        isPaid = settings.isPaid(hasKey: false)
        version = model.version
        process = .shared(for: model)
    }

    deinit {
        Task.detached { [process] in
            try? await Task.sleep(for: WhisperPredictor.idleTime)
            withExtendedLifetime(process) {}
        }
    }

    func prepare() async throws -> String? {
        try await process.withModel(onDownload: onDownload) { [version] _ in version }
    }

    func batchLength(of items: ArraySlice<ModelItem>) -> Int {
        draft != nil ? 1 : AudioWindow.length(atStartOf: items, maxSeconds: settings.limits.window)
    }

    func estimatedUsage(of items: [ModelItem]) -> ModelUsage {
        ModelUsage(requests: 1, audioSeconds: items.audioSeconds)
    }

    func predict(_ items: [ModelItem]) async throws -> ModelResponse {
        let chunks = try AudioWindow.chunks(of: items)
        let request = WhisperProcess.Request(
            wav: Data(try await audio.wav(of: chunks)), language: TranscriptionRequest.code(of: items[0].language),
            prompt: settings.prompt)
        let response: TranscriptionResponse = try await process.withModel { model in
            try await withTimeout(.seconds(settings.limits.timeout), throwing: ModelError(.timeout)) {
                try await model.reply(to: request)
            }
        }
        if let draft { return ModelResponse(outcomes: [draft.outcome(of: response, for: chunks[0])]) }
        return ModelResponse(
            outcomes: response.transcript.divided(amongChunksOf: chunks.map(\.duration)).map(\.outcome))
    }
}
