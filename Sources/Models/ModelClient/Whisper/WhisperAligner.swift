import Foundation
package import ModelRuntime
package import QuorumCore
package import ServiceRecords
import Transcripts

/// Finds when the words of a known transcript are spoken. The model stays loaded for as long as this value lives.
package struct WhisperAligner: Sendable {
    private struct Request: Encodable {
        let wav: Data
        let language: String?
        let passages: [Passage]
    }

    private struct Passage: Encodable {
        let text: String
        let start: Double
        let end: Double
    }

    private let process: WhisperProcess
    private let audio: any ModelAudio

    package init(_ model: LocalWhisper, audio: any ModelAudio) {
        process = .shared(for: model)
        self.audio = audio
    }

    /// - Parameter passages: What is said in the chunk. Like the result, they count seconds of its source.
    package func words(of passages: [TimedText], in chunk: AudioSpan, language: String?) async throws -> [TimedText] {
        let request = Request(
            wav: Data(try await audio.wav(of: [chunk])), language: WhisperLanguage.requestCode(of: language),
            passages: passages.map { Passage(text: $0.text, start: $0.start - chunk.start, end: $0.end - chunk.start) })
        let response: TranscriptionResponse = try await process.withModel { try await $0.reply(to: request) }
        return response.transcript.timing.map { $0.clamped(to: 0...chunk.duration).moved(by: chunk.start) }
    }
}
