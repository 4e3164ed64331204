import Foundation
import LabelServices
import LabelStore
import LabelWorker
import MediaStorage
import QuorumCore
package import ServiceRecords
import TextAlignment

extension RecordingImporter {
    package func sounds(in chunks: [AudioSpan]) async throws -> [[Range<Double>]] {
        try await store.withMedia(dataFolder: data.path, environment: environment) { media in
            try await data.withScratchFolder(for: "peaks") { folder in
                var sounds: [[Range<Double>]] = []
                for (index, chunk) in chunks.enumerated() {
                    let path = try? await media.localPath(
                        of: MediaKey.chunk(chunk.peaksKey), downloadingTo: "\(folder)/\(index)")
                    let json = path.flatMap(FileManager.default.contents)
                    let peaks = json.flatMap { try? JSONDecoder().decode(ChunkPeaks.self, from: $0) }
                    // Audio that is gone cannot be shown to be silent.
                    sounds.append(peaks?.sounds(from: chunk.start) ?? [chunk.start..<max(chunk.start, chunk.end)])
                }
                return sounds
            }
        }
    }
}
