import AudioChunker
import DatasetReader
import Foundation
import QuorumCore
import TextAlignment
import Transcripts

/// Reads the chunks and the timed words that belong to a text.
package struct ReadingFinder {
    /// The text's path. Its name chooses a recording in a file or folder that has several.
    let text: String
    /// A folder to create for chunks, and to remove again.
    let scratch: String
    let status: any PredictionStatus

    package init(text: String, out: String, status: any PredictionStatus) {
        self.text = text
        self.status = status
        scratch = PredictionFile.scratchPath(of: out)
    }

    /// - Parameter recording: nil to take the chunks from the rows of `quorum predict`.
    package func reading(of recording: String?, transcript: String) async throws -> Reading {
        if let predicted = try PredictedChunk.rows(of: transcript) {
            var chunks: [PredictionSubject]?
            if let recording { chunks = try await self.chunks(of: recording) }
            let own = try choose(
                Dictionary(grouping: predicted, by: \.subject.sha256).values.map { ($0[0].subject.source, $0) },
                in: transcript, like: chunks?.first?.source
            ).sorted { $0.subject.time.lowerBound < $1.subject.time.lowerBound }
            return Reading(chunks: chunks ?? own.map(\.subject), heard: own.flatMap(\.heard))
        }
        let file = try TranscriptFile(transcript)
        guard let recording else {
            throw PredictionError(
                "usage", "\(transcript): it has no chunks; give the recording, or its chunk folder, after the text")
        }
        for note in file.notes { status.warn(PredictionWarning(.skipped, "\(note)", about: transcript)) }
        let chunks = try await chunks(of: recording)
        let own = try choose(file.transcripts.map { ($0.recording ?? "", $0) }, in: transcript, like: chunks[0].source)
        let heard = own.segments.flatMap { segment in
            segment.words.isEmpty
                ? [TimedText(segment.text, start: segment.start, end: segment.end, kind: .cue)]
                : segment.words.map { TimedText($0.text, start: $0.start, end: $0.end) }
        }
        return Reading(chunks: chunks, heard: heard)
    }

    private func chunks(of recording: String) async throws -> [PredictionSubject] {
        let items: [InputItem]
        if FilePattern.isFolder(recording) {
            items = try Self.items(in: ChunkFolder(recording))
        } else {
            status.show("Cutting \(recording)", fraction: 0)
            defer { try? FileManager.default.removeItem(atPath: scratch) }
            var chunker = Chunker(settings: .default, language: nil)
            chunker.detector = try SpeechDetector.installed()
            chunker.prefersSpeech = true
            let folder = try await chunker.chunk(recording, .audio, inScratch: scratch, warningTo: status)
            items = try Self.items(in: ChunkFolder(folder))
        }
        let recordings = Dictionary(grouping: items.map(\.subject).filter(\.isRecording), by: \.sha256)
        return try choose(recordings.values.map { ($0[0].source, $0) }, in: recording, like: nil)
            .sorted { $0.time.lowerBound < $1.time.lowerBound }
    }

    private static func items(in folder: ChunkFolder) throws -> [InputItem] {
        var items: [InputItem] = []
        while case let page = try folder.next(), !page.isEmpty { items += page }
        return items
    }

    /// Returns the only candidate, or else the one that is named like the recording or the text.
    private func choose<Value>(_ candidates: [(name: String, value: Value)], in path: String, like recording: String?)
        throws -> Value
    {
        func stem(_ name: String) -> String { URL(filePath: name).deletingPathExtension().lastPathComponent }
        let wanted = stem(recording ?? text)
        let chosen = candidates.filter { candidates.count == 1 || $0.name == wanted || stem($0.name) == wanted }
        if chosen.count == 1 { return chosen[0].value }
        let problem =
            candidates.isEmpty
            ? "it has nothing of a recording; check the path"
            : "it has \(candidates.count) recordings, and \(chosen.count) named \"\(wanted)\"; give a single one"
        throw PredictionError("invalid", "\(path): \(problem)", path: path)
    }
}

extension PredictionSubject {
    /// Of a recording's chunk, in seconds.
    var time: Range<Double> { (start ?? 0)..<max(start ?? 0, end ?? 0) }
}
