import Foundation
import QuorumCore

/// A response of the transcription API, in the formats `json` and `verbose_json`.
///
/// Servers differ: OpenAI lists words at the top, without punctuation or probability, whereas servers built on Whisper
/// or faster-whisper list them in each segment, with both.
struct TranscriptionResponse: Decodable {
    struct Word: Decodable {
        let word: String
        let start: Double?
        let end: Double?
        let probability: Double?
    }

    struct Segment: Decodable {
        let end: Double?
        let avgLogprob: Double?
        let words: [Word]?
    }

    struct Token: Decodable {
        let token: String?
        let logprob: Double?
    }

    struct Usage: Decodable {
        let seconds: Double?
        let inputTokens: Int32?
        let outputTokens: Int32?
    }

    let text: String
    let words: [Word]?
    let segments: [Segment]?
    let logprobs: [Token]?
    let usage: Usage?

    var transcript: Transcript {
        let wordsOfSegments = (segments ?? []).flatMap { $0.words ?? [] }
        let listed = [words ?? [], wordsOfSegments]
        // Prefer the list that has probabilities.
        let words = listed.first { $0.first?.probability != nil } ?? listed.first { !$0.isEmpty } ?? []
        guard !words.isEmpty else {
            let tokens = (logprobs ?? []).map {
                Transcript.Piece(text: $0.token ?? "", confidence: $0.logprob.map(exp))
            }
            return Transcript(text, pieces: tokens, confidence: segments?.compactMap(\.avgLogprob).min().map(exp))
        }
        var remainingSegments = (segments ?? [])[...]
        let pieces = words.map { word in
            let time = word.start.map { ($0 + (word.end ?? $0)) / 2 }
            while remainingSegments.count > 1, let end = remainingSegments.first?.end, end <= time ?? 0 {
                remainingSegments.removeFirst()
            }
            let confidence = word.probability ?? remainingSegments.first?.avgLogprob.map(exp)
            return Transcript.Piece(text: word.word, time: time, confidence: confidence)
        }
        return Transcript(text, pieces: pieces)
    }

    /// - Parameter estimate: Stands for what the server does not report, so that the spending limit still holds.
    func usage(estimate: ModelUsage) -> ModelUsage {
        var used = estimate
        // Providers round the length up, but not by minutes.
        if let seconds = usage?.seconds { used.audioSeconds = min(max(seconds, 0), estimate.audioSeconds + 60) }
        if let usage, usage.inputTokens != nil || usage.outputTokens != nil {
            used.inputTokens = Int(max(usage.inputTokens ?? 0, 0))
            used.outputTokens = Int(max(usage.outputTokens ?? 0, 0))
        }
        return used
    }
}
