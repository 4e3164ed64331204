import Foundation
import QuorumCore
import ServiceRecords
import TextAlignment

/// A response of the transcription API, in the formats `json`, `verbose_json` and `diarized_json`.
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
        let text: String?
        let speaker: Speaker?
        let start: Double?
        let end: Double?
        let avgLogprob: Double?
        let words: [Word]?
    }

    /// A name or a number.
    struct Speaker: Decodable {
        let name: String?

        init(from decoder: any Decoder) {
            let given = (try? String(from: decoder)) ?? (try? Int(from: decoder))?.description
            name = given == "" ? nil : given
        }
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

    struct Loop: Decodable {
        let start: Double
        let end: Double
    }

    private struct Language: Decodable {
        let code: String
    }

    private enum CodingKeys: CodingKey {
        case text, words, segments, logprobs, usage, language, languages, repeats
    }

    /// What whisper.cpp writes for silence.
    static let blankAudio = "[BLANK_AUDIO]"

    let text: String
    let words: [Word]?
    let segments: [Segment]?
    let logprobs: [Token]?
    let usage: Usage?
    /// In words, such as "english".
    let language: String?
    /// Whether there is a list of languages, as from `gpt-transcribe`.
    let listsLanguages: Bool
    /// Where the built-in Whisper has cut a loop.
    let loops: [Loop]
    /// When somebody speaks in the audio that was sent. The caller sets it to correct the word times.
    var activity: SpeechActivity?
    /// The words after the caller has added to them. They take the place of the response's own.
    var amendedTranscript: Transcript?

    init(from decoder: any Decoder) throws {
        let response = try decoder.container(keyedBy: CodingKeys.self)
        words = try response.decodeIfPresent([Word].self, forKey: .words)
        segments = try response.decodeIfPresent([Segment].self, forKey: .segments)
        logprobs = try response.decodeIfPresent([Token].self, forKey: .logprobs)
        usage = try response.decodeIfPresent(Usage.self, forKey: .usage)
        language = try? response.decode(String.self, forKey: .language)
        loops = (try? response.decode([Loop].self, forKey: .repeats)) ?? []
        listsLanguages = (try? response.decode([Language].self, forKey: .languages)) != nil
        text = Self.unwrapped(try response.decode(String.self, forKey: .text), segments: segments ?? [])
            .replacing(Self.blankAudio, with: "")
    }

    /// whisper.cpp puts each segment on a line, and ends segments within words. Whisper starts a new word with a space,
    /// so the line breaks mean nothing, unless a server has trimmed those spaces.
    private static func unwrapped(_ text: String, segments: [Segment]) -> String {
        let lines = segments.compactMap(\.text)
        let isWrapped =
            lines.joined(separator: "\n").trimmingCharacters(in: .whitespacesAndNewlines)
            == text.trimmingCharacters(in: .whitespacesAndNewlines)
        let keepsSpaces = lines.contains {
            $0.unicodeScalars.first.map { $0 == " " || UnspacedScripts.isLetter($0) } == true
        }
        return isWrapped && keepsSpaces ? lines.joined() : text
    }

    var transcript: Transcript {
        if let amendedTranscript { return amendedTranscript }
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
            let extent = word.start.map { $0...max($0, word.end ?? $0) }
            return Transcript.Piece(text: word.word, time: time, confidence: confidence, extent: extent)
        }
        return Transcript(text, pieces: pieces).placed(on: activity)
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
