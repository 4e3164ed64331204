package import Exporter
package import LabelStore
package import ModelClient
import QuorumCore
package import ServiceRecords

extension WhisperAligner {
    /// Finds and stores the word times that an export lacks. After an interruption, it goes on where it ended.
    ///
    /// - Parameter onProgress: Takes the share that is done.
    /// - Throws: `ExportError` if a recording cannot be read, and `DatasetError` if the model cannot run.
    package func addWordTimes(
        to version: DatasetVersion, format: ExportFormat, question: String?, in store: LabelStore,
        onProgress: @Sendable (Double) -> Void
    ) async throws {
        let chunks = try await UntimedChunk.all(in: version, format: format, question: question, from: store)
        for (index, chunk) in chunks.enumerated() {
            onProgress(Double(index) / Double(chunks.count))
            do {
                let words = try await words(of: chunk.transcripts, in: chunk.audio, language: chunk.language)
                try await store.sources.add(Timing(words, from: .model), to: chunk.task, in: version.project)
            } catch is ModelError {
                throw ExportError(
                    .badMedia, "task \(chunk.task)", "its recording is missing or damaged",
                    remedy: "restore the file from a backup, or export without Whisper's word times (align)")
            }
        }
    }
}
