internal import FoundationEssentials
internal import MediaStorage
internal import QuorumCore
internal import ServiceRecords
internal import TextAlignment

/// Enough to hide the latency of remote storage.
private let maxConcurrentReads = 16

extension RecordingFiles {
    /// When somebody speaks in each chunk, in seconds of its source. Chunks without a waveform file are left out.
    func speechActivity(in chunks: [Chunk]) async throws(ExportError) -> [ChunkID: SpeechActivity] {
        var activities: [ChunkID: SpeechActivity] = [:]
        do {
            try await withThrowingTaskGroup(of: (ChunkID, SpeechActivity?).self) { group in
                for (index, chunk) in chunks.enumerated() {
                    if index >= maxConcurrentReads, let (id, activity) = try await group.next() {
                        activities[id] = activity
                    }
                    group.addTask { (chunk.id, try await speechActivity(in: chunk)) }
                }
                for try await (id, activity) in group { activities[id] = activity }
            }
        } catch {
            throw error as? ExportError
                ?? ExportError(.cancelled, name, "the export was stopped", remedy: "export again")
        }
        return activities
    }

    private func speechActivity(in chunk: Chunk) async throws(ExportError) -> SpeechActivity? {
        guard case .audio(let span) = chunk.content else { return nil }
        let subject = "chunk \(chunk.id)"
        do {
            let size = try await size(of: span.peaksKey, chunk: subject)
            let json = try await bytes(of: MediaKey.chunk(span.peaksKey), size: size, chunk: subject)
            let peaks = try? JSONDecoder().decode(ChunkPeaks.self, from: Data(json))
            return peaks.map { SpeechActivity($0, duration: span.duration).moved(by: span.start) }
        } catch {
            guard error.code == .missingMedia else { throw error }
            return nil
        }
    }
}
