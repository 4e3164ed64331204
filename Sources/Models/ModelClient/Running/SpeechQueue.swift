import Foundation
import QuorumCore
package import ServiceRecords
import TextAlignment

extension PredictionQueue {
    /// This queue as a `SpeechQueue` if the model transcribes. Other questions may well be about music or silence.
    package func preparingSpeech(
        for question: ModelQuestion, api: ModelAPI, audio: any ModelAudio, withoutSpeech: SpeechlessAudio
    ) -> any PredictionQueue {
        guard api == .transcriptions || question.form.kind == .transcription else { return self }
        return SpeechQueue(self, form: question.form, audio: audio, withoutSpeech: withoutSpeech)
    }
}

/// What becomes of audio in which the chunker found no speech.
package enum SpeechlessAudio: Sendable {
    /// Whisper invents words for music and noise, and a tuned Whisper invents whole sentences. In a recording that has
    /// speech, the model listens for a faint voice, and transcribes only if it hears one. Other recordings are not sent.
    case withheld
    /// The sounds of a recording without any speech are sent, because a server's model may know a voice that the chunker
    /// does not. Its words are kept only if they fill those sounds.
    case tried
    case transcribed

    package init(sendsAllChunks: Bool, isBuiltInModel: Bool) {
        self = sendsAllChunks ? .transcribed : isBuiltInModel ? .withheld : .tried
    }
}

/// Tells an ASR model where the chunker heard speech, and withholds chunks without any, for which it would invent words.
/// Every outcome is compared with that speech before the base queue gets it.
private actor SpeechQueue: PredictionQueue {
    /// A chunk with this much speech shows that the chunker recognises the voice of its recording.
    private static let minSpeechSeconds = 0.5
    /// In a recording without such a chunk, less speech than this is a note or a noise that resembles a voice.
    private static let minLoneWordSeconds = 0.2
    private static let maxSilenceDBFS = -60.0
    /// As much as Whisper hears at once.
    private static let languageSampleSeconds = 30.0

    private let base: any PredictionQueue
    private let form: Form
    private let audio: any ModelAudio
    private let withoutSpeech: SpeechlessAudio
    private var recordingsWithSpeech: Set<Int64> = []

    init(_ base: any PredictionQueue, form: Form, audio: any ModelAudio, withoutSpeech: SpeechlessAudio) {
        self.base = base
        self.form = form
        self.audio = audio
        self.withoutSpeech = withoutSpeech
    }

    func nextItems() async throws -> [ModelItem] {
        while case var items = try await base.nextItems(), !items.isEmpty {
            for index in items.indices { items[index].activity = try await activity(of: items[index]) }
            recordingsWithSpeech.formUnion(
                items.filter { $0.speechSeconds >= Self.minSpeechSeconds }.compactMap(\.recording))
            for index in items.indices { items[index].lacksSpeech = lacksSpeech(items[index]) }
            try await skip(items.filter { isSilent($0) })
            items.removeAll { isSilent($0) }
            let spoken = items.filter { withoutSpeech != .withheld || !$0.lacksSpeech }
            let samples = Dictionary(grouping: spoken, by: \.recording).mapValues(Self.languageSample)
            for index in items.indices { items[index].languageSample = samples[items[index].recording] ?? [] }
            if !items.isEmpty { return items }
        }
        return []
    }

    func willSend(_ items: [ModelItem], charging estimate: ModelUsage) async throws -> Set<Int64> {
        try await base.willSend(items, charging: estimate)
    }

    func didSend(_ items: [ModelItem], outcomes: [ModelOutcome]?, correction: ModelUsage) async throws {
        guard let outcomes else { return try await base.didSend(items, outcomes: nil, correction: correction) }
        let checked = CheckedChunk.all(of: items, outcomes: outcomes, form: form)
        try await base.didSend(checked.map(\.item), outcomes: checked.map(\.outcome), correction: correction)
    }

    func didDetect(_ language: String, in item: ModelItem) async throws { try await base.didDetect(language, in: item) }

    func isRetrying(after problem: ModelProblem, in delay: Duration) async throws {
        try await base.isRetrying(after: problem, in: delay)
    }

    private func activity(of item: ModelItem) async throws -> SpeechActivity? {
        guard let chunk = item.audio, let json = try await audio.peaks(of: chunk),
            let peaks = try? JSONDecoder().decode(ChunkPeaks.self, from: Data(json))
        else { return nil }
        return SpeechActivity(peaks, duration: chunk.duration)
    }

    private func lacksSpeech(_ item: ModelItem) -> Bool {
        guard withoutSpeech != .transcribed, let recording = item.recording, let seconds = item.activity?.speechSeconds
        else { return false }
        return recordingsWithSpeech.contains(recording) ? seconds == 0 : seconds < Self.minLoneWordSeconds
    }

    private func isSilent(_ item: ModelItem) -> Bool {
        guard item.lacksSpeech, case .audio(let chunk, let recording) = item.content else { return false }
        let hasSpeech = recordingsWithSpeech.contains(recording)
        return chunk.peakDBFS < Self.maxSilenceDBFS || (withoutSpeech == .withheld ? !hasSpeech : hasSpeech)
    }

    private func skip(_ items: [ModelItem]) async throws {
        guard !items.isEmpty else { return }
        let obsolete = try await base.willSend(items, charging: .zero)
        guard obsolete.isEmpty else { return try await skip(items.filter { !obsolete.contains($0.id) }) }
        try await base.didSend(items, outcomes: items.map { _ in .silent }, correction: .zero)
    }

    /// The chunks with the most speech, in order of time.
    private static func languageSample(of items: [ModelItem]) -> [AudioSpan] {
        var sample: [AudioSpan] = []
        var seconds = 0.0
        for chunk in items.sorted(by: { $0.speechSeconds > $1.speechSeconds }).compactMap(\.audio)
        where sample.isEmpty || seconds + chunk.duration <= languageSampleSeconds {
            sample.append(chunk)
            seconds += chunk.duration
        }
        return sample.sorted { $0.start < $1.start }
    }
}

extension ModelItem {
    fileprivate var speechSeconds: Double { activity?.speechSeconds ?? 0 }
}
