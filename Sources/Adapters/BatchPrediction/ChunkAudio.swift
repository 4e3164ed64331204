import DurableFiles
import Foundation
import LabelWorker
import LoopbackAudio
package import MediaStorage
package import ModelClient
import Publishing
import QuorumCore
package import ServiceRecords

/// Gives a model the audio of chunks, from files or from a project's storage.
package struct ChunkAudio: ModelAudio {
    /// Where a version's chunks are. If nil, a chunk's media key is the path of its file.
    let store: (any MediaStore)?
    /// A folder for downloads.
    let scratch: String
    /// For models that download their audio.
    var server: LoopbackAudioServer?

    package init(store: (any MediaStore)?, scratch: String) {
        self.store = store
        self.scratch = scratch
    }

    package func peaks(of chunk: AudioSpan) async throws -> [UInt8]? {
        guard let store else { return FileManager.default.contents(atPath: chunk.peaksKey).map { [UInt8]($0) } }
        return try await store.bytes(of: MediaKey.chunk(chunk.peaksKey))
    }

    package func wav(of chunks: [AudioSpan]) async throws -> [UInt8] {
        try await withFiles(of: chunks) { try AudioWindow.wav(joining: $0) }
    }

    package func url(of item: ModelItem) throws -> String {
        guard let server, let chunk = item.audio else { throw ModelError(.unreadableAudio, detail: "it has no URL") }
        return server.offer(item.id) {
            try await withFiles(of: [chunk]) { try [UInt8](Data(contentsOf: URL(filePath: $0[0]))) }
        }
    }

    package func picture(_ key: String) async throws -> [UInt8]? {
        let downloads = try ScratchFolder(in: scratch, purpose: "picture")
        defer { withExtendedLifetime(downloads) {} }
        return try await store?.bytes(of: key, downloadingTo: downloads.path + "/file")
    }

    private func withFiles(of chunks: [AudioSpan], _ read: ([String]) throws -> [UInt8]) async throws -> [UInt8] {
        guard let store else { return try read(chunks.map(\.mediaKey)) }
        let downloads = try ScratchFolder(in: scratch, purpose: "audio")
        defer { withExtendedLifetime(downloads) {} }
        var paths: [String] = []
        for (index, chunk) in chunks.enumerated() {
            do {
                paths.append(try await store.localPath(of: chunk, downloadingTo: "\(downloads.path)/\(index).flac"))
            } catch let error as MediaError where error.code == .missing {
                throw ModelError(.unreadableAudio, detail: "its file is missing")
            }
        }
        return try read(paths)
    }
}
