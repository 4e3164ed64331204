import AudioChunker
import DatasetReader
import DurableFiles
package import Exporter
import FileHashing
import Foundation
import LabelStore
import ModelClient
import QuorumCore

/// The caption file of one recording.
package struct CaptionOutput {
    /// A longer name leaves no room for the suffixes of the temporary files.
    private static let maxNameBytes = 220

    private let path: String
    private let limits: CaptionLimits
    private let overwrites: Bool

    package init(path: String, limits: CaptionLimits, overwrites: Bool) {
        self.path = path
        self.limits = limits
        self.overwrites = overwrites
    }

    /// Whether there is a file that must stay. Somebody may have corrected it.
    var isOccupied: Bool { !overwrites && FilePattern.exists(path) }

    /// Keeps the transcripts until all are there, so that an interrupted run can continue.
    private var predictions: String {
        let name = URL(filePath: path).lastPathComponent
        let stem = name.utf8.count > Self.maxNameBytes ? "\(path.dropLast(name.count))\([name].stableHash)" : path
        return stem + ".partial.jsonl"
    }

    /// Captions the only recording of a run, which counts as stopped if a chunk fails.
    package func write(_ recording: String, with run: PredictionRun) async throws -> PredictionSummary {
        guard !FilePattern.isFolder(recording) else {
            throw PredictionError(
                "usage", "\(recording): it is a folder; give one recording, or --captions srt for a file each",
                path: recording)
        }
        var summary = try await writeIfComplete(recording, with: run)
        if summary.failed > 0, summary.stopped == nil {
            let message = "\(path) is not written until the whole recording is transcribed."
            summary.stopped = PredictionSummary.Stop(code: "incomplete", message: message)
        }
        return summary
    }

    /// Writes nothing unless every chunk was transcribed, because a gap in captions looks like silence.
    func writeIfComplete(_ recording: String, with run: PredictionRun) async throws -> PredictionSummary {
        guard run.question.form.kind == .transcription else {
            throw PredictionError(
                "usage", "captions are made from a plain transcript; leave out the question or project")
        }
        try checkIsFree()
        var run = run
        run.out = predictions
        run.writesPauses = true
        var summary = try await run.perform(on: [recording])
        guard summary.isComplete else { return summary }
        let transcript = CaptionTranscript(
            chunks: try chunks(of: recording), language: run.reading.language ?? summary.detectedLanguages.keys.first)
        let file = CaptionFile(at: path, of: transcript, limits: limits)
        try save(file.text)
        for leftover in [predictions, predictions + PredictionJournal.suffix] { unlink(leftover) }
        if file.cues.isEmpty, summary.silent < summary.empty {
            run.status.warn(PredictionWarning(.noWords, "the model heard no speech", about: recording))
        }
        if file.estimatedChunks > 0 {
            let estimate: Message =
                "the model gave no word times for \(file.estimatedChunks) of the chunks, so their cues are divided at "
                + "estimated times"
            run.status.warn(PredictionWarning(.estimatedTimes, estimate, about: recording))
        }
        if Surface.current == .server { summary.transcript = transcript.stored }
        summary.out = path
        summary.cues = file.cues
        return summary
    }

    private func chunks(of recording: String) throws -> [CaptionTranscript.Chunk] {
        // An interrupted run may have been given another recording.
        let sha256 = try Self.sha256(of: recording)
        let rows = FilePattern.exists(predictions) ? try PredictedChunk.rows(of: predictions) ?? [] : []
        return rows.filter { $0.subject.sha256 == sha256 }.sorted { $0.transcript.start < $1.transcript.start }
            .map { .init($0.transcript, words: $0.timing, pauses: $0.subject.pauses ?? [], score: $0.score) }
    }

    /// The list that `quorum chunk` wrote stands for its recording.
    private static func sha256(of recording: String) throws -> String {
        let url = URL(filePath: recording)
        guard url.lastPathComponent == ChunkManifest.chunksFile else {
            return try FileSHA256(path: recording).hexadecimal
        }
        return try ChunkManifest.read(directory: url.deletingLastPathComponent().path).source.sha256
    }

    private func save(_ text: String) throws {
        let scratch = try ScratchFolder(at: PredictionFile.scratchPath(of: predictions))
        defer { scratch.remove() }
        let staged = scratch.path + "/captions"
        try OutputFile(creating: staged, replacing: true).write(Array(text.utf8))
        try FolderTree.syncEntry(staged)
        // The file may have appeared while the model was running.
        try checkIsFree()
        try DurableMove.move(staged, to: path)
    }

    private func checkIsFree() throws {
        guard isOccupied else { return }
        throw PredictionError(
            "output_exists", "\(path): it exists; choose another --out, or give --overwrite", path: path)
    }
}
