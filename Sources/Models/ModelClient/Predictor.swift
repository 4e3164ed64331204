package import ModelRuntime
import OutboundHTTP
import QuorumCore
package import ServiceRecords

/// A client for one protocol of model servers. `PredictionLoop` adds retries and limits.
package protocol Predictor: Sendable {
    /// Whether a request that the model works on may cost money.
    var isPaid: Bool { get }

    /// Prepares the server for a run. Nothing is billed for this.
    ///
    /// - Returns: The version of the model, if the server reports one.
    func prepare() async throws -> String?

    /// How many items from the start of `items` go into the next request. At least 1.
    func batchLength(of items: ArraySlice<ModelItem>) -> Int

    /// The most that the next request for these items is expected to use.
    func estimatedUsage(of items: [ModelItem]) -> ModelUsage

    /// Gets the answers to a batch, with at most one request that the server bills. If that is not enough, the
    /// response has no outcomes and the caller calls again, so that every billed request is within the limits.
    ///
    /// - Throws: `ModelError`. Any other error ends the run.
    func predict(_ items: [ModelItem]) async throws -> ModelResponse
}

/// Gives models access to the audio of items, and to the pictures in their fields.
package protocol ModelAudio: Sendable {
    /// The audio of adjacent chunks as one file; see `AudioWindow`.
    ///
    /// - Throws: `ModelError` with the code `unreadableAudio` if a chunk is missing or damaged.
    func wav(of chunks: [AudioSpan]) async throws -> [UInt8]

    /// A chunk's waveform file, or nil if it is missing.
    func peaks(of chunk: AudioSpan) async throws -> [UInt8]?

    /// The URL from which a model's server can download an item's FLAC file during a request.
    func url(of item: ModelItem) throws -> String

    /// The file with this key in the media storage, or nil if it is missing.
    func picture(_ key: String) async throws -> [UInt8]?
}

extension ModelSettings {
    /// The host of `url`; nil unless that is an HTTP or HTTPS address without credentials.
    package var host: String? { try? OutboundURL(url, allowsPrivate: true).host }

    /// Creates the client for these settings.
    ///
    /// - Parameters:
    ///   - allowsPrivate: Whether plain HTTP and private addresses are allowed.
    ///   - localModel: The model to run on this machine, in place of a server.
    ///   - onDownload: Takes the share of a local model that `prepare` has downloaded.
    package func predictor(
        for question: ModelQuestion, key: String?, audio: any ModelAudio, allowsPrivate: Bool,
        localModel: LocalWhisper? = nil,
        onDownload: @escaping @Sendable (Double) async throws -> Void = { _ in }
    ) -> any Predictor {
        let draft = question.recogniserDraft
        func answering(with recogniser: any Predictor) -> any Predictor {
            guard draft == nil, let transcription = question.form.mainTranscription else { return recogniser }
            return FormRecogniser(recogniser: recogniser, question: transcription, form: question.form)
        }
        if let localModel {
            return answering(
                with: WhisperPredictor(localModel, settings: self, audio: audio, draft: draft, onDownload: onDownload))
        }
        let server = ModelServer(url: url, key: key, timeout: .seconds(limits.timeout), allowsPrivate: allowsPrivate)
        switch api {
        case .transcriptions:
            return answering(with: TranscriptionClient(self, server: server, audio: audio, draft: draft))
        case .chat: return ChatClient(self, question: question, server: server, audio: audio)
        case .labelStudio: return LabelStudioClient(self, question: question, server: server, audio: audio)
        }
    }
}
