import Foundation
import QuorumCore
import Synchronization

/// Calls OpenAI's transcription API with windows of adjacent chunks, so that the model hears each word in context.
///
/// Dividing a window's transcript among its chunks takes word times. A model without them gets one chunk at a time.
final class TranscriptionClient: Predictor {
    /// What a request asks for, from the most to the least useful. No model supports all of them.
    private enum Style: CaseIterable {
        /// Word times, as Whisper gives them.
        case timed
        /// Token probabilities, as OpenAI's later models give them.
        case scored
        /// The text alone, without optional fields.
        case plain
    }

    /// What the server's responses have shown so far.
    private struct Capabilities {
        var style: Style?
        var hasWordTimes: Bool?
    }

    /// Generous rates for the spending limit, for models that bill audio by the token.
    private static let maxTokensPerSecond = (input: 50.0, output: 15.0)

    let isPaid: Bool
    private let settings: ModelSettings
    private let server: ModelServer
    private let audio: any ModelAudio
    /// By language, because a language that the server rejects must not cost the others their word times.
    private let capabilities = Mutex<[String?: Capabilities]>([:])

    init(_ settings: ModelSettings, server: ModelServer, audio: any ModelAudio) {
        self.settings = settings
        self.server = server
        self.audio = audio
        isPaid = settings.isPaid(hasKey: server.key != nil)
    }

    func prepare() -> String? { nil }

    func batchLength(of items: ArraySlice<ModelItem>) -> Int {
        // A window that comes back without word times must be sent again, so only a free model is tried with one.
        let hasWordTimes = capabilities.withLock { $0[items.first?.language]?.hasWordTimes }
        guard hasWordTimes ?? !isPaid else { return 1 }
        var (length, lengthAtPause, seconds) = (0, 0, 0.0)
        for index in items.indices {
            guard let span = items[index].audio else { break }
            guard length == 0 || items[index].follows(items[index - 1]) else { break }
            seconds += span.duration
            // End at a pause if there is one, because a forced cut may split a word.
            if seconds > Double(settings.limits.window) { return max(1, lengthAtPause > 0 ? lengthAtPause : length) }
            length += 1
            if span.cut != .forced { lengthAtPause = length }
        }
        return max(1, length)
    }

    func estimatedUsage(of items: [ModelItem]) -> ModelUsage {
        let seconds = items.audioSeconds
        guard settings.prices.millionInputTokens + settings.prices.millionOutputTokens > 0 else {
            return ModelUsage(requests: 1, audioSeconds: seconds)
        }
        return ModelUsage(
            requests: 1, audioSeconds: seconds,
            inputTokens: Int(seconds * Self.maxTokensPerSecond.input) + (settings.prompt?.utf8.count ?? 0),
            outputTokens: Int(seconds * Self.maxTokensPerSecond.output))
    }

    func predict(_ items: [ModelItem]) async throws -> ModelResponse {
        let chunks = items.compactMap(\.audio)
        guard chunks.count == items.count else { throw ModelError(.unreadableAudio, detail: "the item is a text") }
        let language = items[0].language
        let (response, style) = try await transcribe(
            audio.wav(of: chunks), language: language, isWindow: items.count > 1)
        let transcript = response.transcript
        let usage = response.usage(estimate: estimatedUsage(of: items))
        capabilities.withLock {
            $0[language, default: Capabilities()].style = style
            if transcript.hasSpeech { $0[language]?.hasWordTimes = transcript.isTimed }
        }
        guard items.count == 1 || transcript.isTimed else {
            throw ModelError(.incompleteResponse, detail: "it has no word times", usage: usage)
        }
        return ModelResponse(
            outcomes: transcript.divided(amongChunksOf: chunks.map(\.duration)).map(\.outcome), usage: usage)
    }

    /// Falls back to the next style while the server rejects the request, which it does not bill.
    private func transcribe(
        _ wav: [UInt8], language: String?, isWindow: Bool
    ) async throws -> (TranscriptionResponse, Style) {
        var styles = isWindow ? [.timed] : capabilities.withLock { $0[language]?.style.map { [$0] } } ?? Style.allCases
        while true {
            let style = styles.removeFirst()
            let form = form(wav, language: language, style: style)
            do {
                let data = try await server.post(
                    form.body, as: form.contentType, to: server.url(of: "audio/transcriptions", defaultBase: "/v1"))
                return (try JSONDecoder.response(TranscriptionResponse.self, from: data), style)
            } catch let error as ModelError where error.problem.code == .rejected && !styles.isEmpty {
                continue
            }
        }
    }

    private func form(_ wav: [UInt8], language: String?, style: Style) -> MultipartForm {
        var form = MultipartForm()
        form.add("model", settings.name)
        form.add("response_format", style == .timed ? "verbose_json" : "json")
        switch style {
        case .timed: for granularity in ["word", "segment"] { form.add("timestamp_granularities[]", granularity) }
        case .scored: form.add("include[]", "logprobs")
        case .plain: break
        }
        // The API takes ISO 639-1 codes, which have two letters.
        if style != .plain, let code = language?.prefix(while: \.isLetter), code.count == 2 {
            form.add("language", code.lowercased())
        }
        if let prompt = settings.prompt { form.add("prompt", prompt) }
        form.add("file", file: wav, named: "audio.wav", type: "audio/wav")
        return form
    }
}
