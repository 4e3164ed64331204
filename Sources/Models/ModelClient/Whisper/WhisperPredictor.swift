import AudioFeatures
import Foundation
import ModelRuntime
import QuorumCore
import ServiceRecords
import Synchronization
import TextAlignment
import Transcripts

/// Transcribes windows of adjacent chunks with a model on this machine.
final class WhisperPredictor: Predictor {
    /// How long the model stays loaded after a run. Each of a series of uploads starts a run of its own.
    private static let idleTime: Duration = .seconds(30)
    /// A less certain language is used for its recording, but is not reported.
    private static let minLanguageProbability = 0.8
    private static let minLanguageSeconds = 3.0

    let isPaid: Bool
    private let settings: ModelSettings
    private let audio: any ModelAudio
    /// Set if segments are wanted. Each chunk is then sent alone.
    private let draft: SegmentDraft?
    private let version: String?
    private let isEnglishOnly: Bool
    /// By recording.
    private let languages = Mutex<[Int64?: WhisperProcess.DetectedLanguage]>([:])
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
        isEnglishOnly = model.isEnglishOnly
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
        guard draft == nil else { return 1 }
        // A chunk without speech stays out of its neighbours' windows, where the model would invent words for it.
        return AudioWindow.length(atStartOf: items.prefix { !$0.lacksSpeech }, maxSeconds: settings.limits.window)
    }

    func estimatedUsage(of items: [ModelItem]) -> ModelUsage {
        ModelUsage(requests: 1, audioSeconds: items.audioSeconds)
    }

    func predict(_ items: [ModelItem]) async throws -> ModelResponse {
        let chunks = try AudioWindow.chunks(of: items)
        let wav = Data(try await audio.wav(of: chunks))
        let sample = items[0].languageSample.isEmpty ? chunks : items[0].languageSample
        let detected = try await detectLanguage(of: items[0]) {
            sample == chunks ? wav : Data(try await audio.wav(of: sample))
        }
        func transcribe(_ wav: Data) async throws -> TranscriptionResponse {
            try await reply(
                to: WhisperProcess.Request(
                    wav: wav, language: WhisperLanguage.requestCode(of: items[0].language),
                    detected: items[0].detectedLanguage ?? detected?.language, prompt: settings.prompt))
        }
        let missed = try items.activity.map {
            MissedSpeech(
                waveform: try Waveform(decoding: [UInt8](wav)), activity: $0, transcribe: transcribe, listen: listen)
        }
        let voices = try await missed?.unnoticedVoices() ?? []
        if items[0].lacksSpeech, voices.isEmpty { return ModelResponse(outcomes: items.map { _ in .silent }) }
        var response = try await transcribe(wav)
        let found = try await missed?.filling(response, with: voices)
        response.amendedTranscript = found?.transcript
        let outcomes =
            draft.map { [$0.outcome(of: response, for: chunks[0])] }
            ?? response.transcript.divided(amongChunksOf: chunks.map(\.duration)).map(\.outcome)
        var result = ModelResponse(outcomes: Self.adding(response.loops, to: outcomes, of: chunks))
        result.revisedItems = found.map { Self.revising(items, with: $0) }
        if let detected, detected.probability >= Self.minLanguageProbability,
            sample.map(\.duration).reduce(0, +) >= Self.minLanguageSeconds
        {
            result.detectedLanguage = detected.language
        }
        return result
    }

    private func listen(to wav: Data) async throws -> Double? {
        let hearing: WhisperProcess.Hearing = try await reply(to: WhisperProcess.ListeningRequest(wav: wav))
        return hearing.probability
    }

    /// Gives each chunk its part of what the model has found in the window.
    private static func revising(_ items: [ModelItem], with found: MissedSpeech.Result) -> [ModelItem] {
        var start = 0.0
        return items.map { item in
            let time = 0...(item.audio?.duration ?? 0)
            defer { start += time.upperBound }
            var revised = item
            revised.lacksSpeech = false
            revised.activity = found.activity.moved(by: -start).clamped(to: time)
            revised.places = found.places.compactMap { $0.moved(by: -start).part(within: time) }
            return revised
        }
    }

    /// Gives each answer the parts of the window's loops that lie in its chunk.
    private static func adding(
        _ loops: [TranscriptionResponse.Loop], to outcomes: [ModelOutcome], of chunks: [AudioSpan]
    ) -> [ModelOutcome] {
        var start = 0.0
        return zip(outcomes, chunks).map { outcome, chunk in
            defer { start += chunk.duration }
            guard case .answer(var answer) = outcome else { return outcome }
            answer.cutLoops = loops.compactMap {
                PlaceToCheck(kind: .repeats, start: $0.start - start, end: $0.end - start)
                    .part(within: 0...chunk.duration)
            }
            return .answer(answer)
        }
    }

    /// Asks the model once for each recording, even if a language is stated, because that may be wrong.
    ///
    /// - Returns: Nil if an earlier run has detected it, or if the model cannot.
    private func detectLanguage(of item: ModelItem, in wav: () async throws -> Data) async throws -> WhisperProcess
        .DetectedLanguage?
    {
        guard !isEnglishOnly, item.detectedLanguage == nil else { return nil }
        if let known = languages.withLock({ $0[item.recording] }) { return known }
        // A damaged chunk in the sample must not fail the others. It is reported when its own turn comes.
        guard let sample = try? await wav() else { return nil }
        let detected: WhisperProcess.DetectedLanguage = try await reply(to: WhisperProcess.LanguageRequest(wav: sample))
        languages.withLock { $0[item.recording] = detected }
        return detected
    }

    private func reply<Reply: Decodable & Sendable>(to request: some Encodable & Sendable) async throws -> Reply {
        try await process.withModel { model in
            try await withTimeout(.seconds(settings.limits.timeout), throwing: ModelError(.timeout)) {
                try await model.reply(to: request)
            }
        }
    }
}
