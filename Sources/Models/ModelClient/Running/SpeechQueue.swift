import Foundation
package import QuorumCore
import TextAlignment

extension PredictionQueue {
    /// This queue as a `SpeechQueue` if the model transcribes. Other questions may well be about music or silence.
    package func preparingSpeech(
        for question: ModelQuestion, api: ModelAPI, audio: any ModelAudio, sendsAllChunks: Bool = false
    ) -> any PredictionQueue {
        guard api == .transcriptions || question.form.kind == .transcription else { return self }
        return SpeechQueue(self, audio: audio, sendsAllChunks: sendsAllChunks)
    }
}

/// Tells an ASR model where the chunker heard speech, and withholds chunks without any, for which it would invent words.
private actor SpeechQueue: PredictionQueue {
    /// A chunk with this much speech shows that the chunker recognises the voice of its recording.
    private static let minSpeechSeconds = 0.5
    private static let maxSilenceDBFS = -60.0
    /// As much as Whisper hears at once.
    private static let languageSampleSeconds = 30.0

    private let base: any PredictionQueue
    private let audio: any ModelAudio
    private let sendsAllChunks: Bool
    private var recordingsWithSpeech: Set<Int64> = []

    init(_ base: any PredictionQueue, audio: any ModelAudio, sendsAllChunks: Bool) {
        self.base = base
        self.audio = audio
        self.sendsAllChunks = sendsAllChunks
    }

    func nextItems() async throws -> [ModelItem] {
        while case var items = try await base.nextItems(), !items.isEmpty {
            for index in items.indices { items[index].activity = try await activity(of: items[index]) }
            recordingsWithSpeech.formUnion(
                items.filter { $0.speechSeconds >= Self.minSpeechSeconds }.compactMap(\.recording))
            try await skip(items.filter { isSilent($0) })
            items.removeAll { isSilent($0) }
            let samples = Dictionary(grouping: items, by: \.recording).mapValues(Self.languageSample)
            for index in items.indices { items[index].languageSample = samples[items[index].recording] ?? [] }
            if !items.isEmpty { return items }
        }
        return []
    }

    func willSend(_ items: [ModelItem], charging estimate: ModelUsage) async throws -> Set<Int64> {
        try await base.willSend(items, charging: estimate)
    }

    func didSend(_ items: [ModelItem], outcomes: [ModelOutcome]?, correction: ModelUsage) async throws {
        try await base.didSend(items, outcomes: outcomes, correction: correction)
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

    /// A recording in which the chunker heard no speech at all may be a song, so the model judges its sounds.
    private func isSilent(_ item: ModelItem) -> Bool {
        guard !sendsAllChunks, case .audio(let chunk, let recording) = item.content, item.activity?.speechSeconds == 0
        else { return false }
        return recordingsWithSpeech.contains(recording) || chunk.peakDBFS < Self.maxSilenceDBFS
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
