import Foundation
import QuorumCore
import ServiceRecords
import Synchronization
import Transcripts

/// Calls OpenAI's transcription API with windows of adjacent chunks, so that the model hears each word in context.
///
/// Dividing a window's transcript among its chunks takes word times. A model without them gets one chunk at a time.
final class TranscriptionClient: Predictor {
    /// What the server's responses have shown so far.
    private struct Capabilities {
        var accepted: Set<TranscriptionRequest> = []
        var rejected: Set<TranscriptionRequest> = []
        /// Whether the latest response with speech had word times.
        var hasWordTimes: Bool?
        var hasEverHadWordTimes = false
        /// vLLM has no word times, and its `verbose_json` leaves out speech after the last complete segment, which may be
        /// all of it.
        var avoidsVerboseJSON = false
    }

    /// Generous rates for the spending limit, for models that bill audio by the token.
    private static let maxTokensPerSecond = (input: 50.0, output: 15.0)
    /// A language that was detected in fewer words is too often wrong to apply to the rest of a recording.
    private static let minWordsForLanguage = 8

    let isPaid: Bool
    private let settings: ModelSettings
    private let server: ModelServer
    private let audio: any ModelAudio
    /// Set if segments are wanted. Each chunk is then sent alone.
    private let draft: SegmentDraft?
    /// By language, because a language that the server rejects must not cost the others their word times.
    private let capabilities = Mutex<[String?: Capabilities]>([:])
    private let dialect: Mutex<TranscriptionDialect>
    /// The IDs of the items whose `verbose_json` was empty or without word times, and which are sent again for `json`.
    private let doubtfulItems = Mutex<Set<Int64>>([])
    /// By recording, for those without a stated language.
    private let detectedLanguages = Mutex<[Int64?: String]>([:])

    init(_ settings: ModelSettings, server: ModelServer, audio: any ModelAudio, draft: SegmentDraft?) {
        self.settings = settings
        self.server = server
        self.audio = audio
        self.draft = draft
        isPaid = settings.isPaid(hasKey: server.key != nil)
        dialect = Mutex(TranscriptionDialect(model: settings.name))
    }

    func prepare() -> String? { nil }

    func batchLength(of items: ArraySlice<ModelItem>) -> Int {
        // A window that comes back without word times must be sent again, so only a free model is tried with one.
        let hasWordTimes = capabilities.withLock { $0[items.first?.language]?.hasWordTimes }
        guard draft == nil, hasWordTimes ?? !isPaid else { return 1 }
        return AudioWindow.length(atStartOf: items, maxSeconds: settings.limits.window)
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
        let chunks = try AudioWindow.chunks(of: items)
        let item = items[0]
        let isWindow = items.count > 1
        let known = capabilities.withLock { $0[item.language] } ?? Capabilities()
        let avoidsVerboseJSON = known.avoidsVerboseJSON || doubtfulItems.withLock { $0.contains(item.id) }
        let styles = styles(isWindow: isWindow, avoidsVerboseJSON: avoidsVerboseJSON)
        let language = item.language ?? item.detectedLanguage ?? detectedLanguages.withLock { $0[item.recording] }
        let candidates = TranscriptionRequest.candidates(styles, forLanguage: language).filter {
            !known.rejected.contains($0)
        }
        var dialect = dialect.withLock { $0 }
        let (reply, request) = try await send(
            audio.wav(of: chunks), trying: candidates, accepted: known.accepted, in: &dialect)
        var response = try JSONDecoder.response(TranscriptionResponse.self, from: reply.body)
        response.activity = items.activity
        let usage = response.usage(estimate: estimatedUsage(of: items))
        let missedLanguage = dialect.learn(from: response, software: reply.software, to: request)
        self.dialect.withLock { $0.merge(dialect) }

        let transcript = response.transcript
        let isDoubtful = capabilities.withLock {
            var learned = $0[item.language] ?? Capabilities()
            learned.accepted.insert(request)
            learned.rejected.formUnion(candidates.prefix { $0 != request })
            if request.style == .timed, transcript.hasSpeech {
                learned.hasWordTimes = transcript.isTimed
                learned.hasEverHadWordTimes = learned.hasEverHadWordTimes || transcript.isTimed
                learned.avoidsVerboseJSON = !learned.hasEverHadWordTimes && response.segments != nil
            } else if request.style != .timed, !avoidsVerboseJSON {
                learned.hasWordTimes = false
            }
            $0[item.language] = learned
            return request.style == .timed && !learned.hasEverHadWordTimes
        }
        guard !missedLanguage else { return ModelResponse(outcomes: nil, usage: usage) }
        if language == nil, transcript.words.count >= Self.minWordsForLanguage {
            detectedLanguages.withLock {
                $0[item.recording] = $0[item.recording] ?? WhisperLanguage.requestCode(of: response.language)
            }
        }
        if let draft { return ModelResponse(outcomes: [draft.outcome(of: response, for: chunks[0])], usage: usage) }
        guard !isWindow || transcript.isTimed && !isDoubtful else {
            throw ModelError(.incompleteResponse, detail: "it has no word times", usage: usage)
        }
        // Without segments, the server has already responded as it would for `json`.
        guard !isDoubtful || response.segments == nil else {
            doubtfulItems.withLock { _ = $0.insert(item.id) }
            return ModelResponse(outcomes: nil, usage: usage)
        }
        doubtfulItems.withLock { _ = $0.remove(item.id) }
        var result = ModelResponse(
            outcomes: transcript.divided(amongChunksOf: chunks.map(\.duration)).map(\.outcome), usage: usage)
        result.detectedLanguage = detectedLanguages.withLock { $0[item.recording] }
        return result
    }

    /// The most useful first.
    private func styles(isWindow: Bool, avoidsVerboseJSON: Bool) -> [TranscriptionRequest.Style] {
        guard draft == nil else {
            return settings.name.contains("diariz") ? [.diarised, .timed] : [.timed, .diarised]
        }
        return isWindow ? [.timed] : avoidsVerboseJSON ? [.scored, .plain] : [.timed, .scored, .plain]
    }

    /// Tries the next candidate while the server rejects the request, which it does not bill.
    ///
    /// - Parameter accepted: Requests that have worked before. If one is rejected, the audio is the cause.
    private func send(
        _ wav: [UInt8], trying candidates: [TranscriptionRequest], accepted: Set<TranscriptionRequest>,
        in dialect: inout TranscriptionDialect
    ) async throws -> (ModelServer.Reply, TranscriptionRequest) {
        var remaining = candidates[...]
        while let request = remaining.first {
            let form = request.form(of: wav, model: settings.name, prompt: settings.prompt, in: dialect)
            do {
                return (try await server.post(form.body, as: form.contentType, to: dialect.url(at: server)), request)
            } catch let error as ModelError {
                if let fallback = dialect.fallback(after: error, at: server) {
                    dialect = fallback
                    continue
                }
                guard error.problem.code == .rejected, remaining.count > 1, !accepted.contains(request) else {
                    throw error
                }
                remaining.removeFirst()
            }
        }
        throw ModelError(.rejected, detail: "the model does not respond in the format that this request needs")
    }
}
