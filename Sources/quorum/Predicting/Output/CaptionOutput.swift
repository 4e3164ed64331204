import DatasetReader
import Exporter
import FileHashing
import Foundation
import ModelClient
import QuorumCore

/// The captions that `quorum predict` writes for one recording.
struct CaptionOutput {
    let path: String
    let limits: CaptionLimits

    /// Keeps the transcripts until all are there, so that an interrupted run can continue.
    var predictions: String { path + ".partial.jsonl" }

    /// Writes nothing unless every chunk was transcribed, because a gap in captions looks like silence.
    func write(_ recording: String, with run: PredictionRun) async throws -> PredictionSummary {
        try check(recording, run)
        var summary = try await run.perform(on: [recording])
        guard summary.isComplete else {
            let message = "\(path) is not written until the whole recording is transcribed."
            summary.stopped = summary.stopped ?? PredictionSummary.Stop(code: "incomplete", message: message)
            return summary
        }
        // An interrupted run may have been given another recording.
        let sha256 = try FileSHA256(path: recording).hexadecimal
        let rows = FilePattern.exists(predictions) ? try PredictedChunk.rows(of: predictions) ?? [] : []
        let chunks = rows.filter { $0.subject.sha256 == sha256 }.sorted { $0.transcript.start < $1.transcript.start }
        let file = CaptionFile(at: path, chunks: chunks.map { ($0.transcript, $0.timing) }, limits: limits)
        try AtomicFile.write(to: path) { append in try append(Array(file.text.utf8)) }
        for leftover in [predictions, predictions + PredictionJournal.suffix] { unlink(leftover) }
        if file.cues.isEmpty { run.status.print("warning: \(recording): the model heard no speech") }
        if file.estimatedChunks > 0 {
            run.status.print(
                "warning: the model gave no word times for \(file.estimatedChunks) of the chunks, so their cues are "
                    + "divided at estimated times")
        }
        (summary.out, summary.cues) = (path, file.cues)
        return summary
    }

    private func check(_ recording: String, _ run: PredictionRun) throws {
        guard run.question.form.kind == .transcription else {
            throw CommandFailure(
                "usage", "captions are made from a plain transcript; leave out the question or project")
        }
        guard !FilePattern.isFolder(recording) else {
            throw CommandFailure("usage", "\(recording): it is a folder; give one recording", path: recording)
        }
        // Somebody may have corrected it.
        guard !FilePattern.exists(path) else {
            throw CommandFailure("output_exists", "\(path): it exists; choose another --out, or remove it", path: path)
        }
    }
}
