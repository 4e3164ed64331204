import AudioChunker
import Exporter
import LabelServices
import LabelStore
import MediaStorage
import QuorumCore
import ServiceRecords

/// Deletes the files of erased records, including any that an interrupted erasure left behind.
package struct ErasedFileSweep: MaintenanceTask {
    package let name = "remove erased files"
    private let blobs: BlobStore
    private var store: LabelStore { blobs.store }
    private var media: any MediaStore { blobs.media }

    package init(_ blobs: BlobStore) { self.blobs = blobs }

    package func run() async throws {
        while true {
            let files = try await store.erasure.erasedFiles()
            guard !files.isEmpty else { break }
            for file in files {
                // Another process may have removed it since, and a job may have stored it anew.
                guard try await store.erasure.isScheduled(file) else { continue }
                try await remove(file)
                try await store.erasure.confirmDeletion(file)
            }
        }
        // Only in this data folder. Other data folders are cleaned by their own processes.
        try await UploadSweep(store: store, data: blobs.data).removeOrphanedFiles()
    }

    private func remove(_ file: ErasedFile) async throws {
        switch file {
        case .blob(let sha256):
            try await blobs.removeIfUnused(sha256: sha256)
            if try await !store.sources.isInUse(sha256: sha256) {
                try await media.abortMultipartUploads(MediaKey.blob(sha256), before: .now)
            }
        case .media(let key): try await removeAll(MediaKey.chunk(key) + "/")
        case .chunk(let key):
            for key in [key, AudioSpan.peaksKey(of: key)] { try await media.remove(MediaKey.chunk(key)) }
        case .manifests(let key):
            let names = [ChunkManifest.chunksFile, ChunkManifest.sourceFile]
            var keys: [String] = []
            try await media.list(MediaKey.chunk(key) + "/") { page in
                keys += page.map(\.key).filter { key in names.contains { key.hasSuffix("/" + $0) } }
            }
            for key in keys { try await media.remove(key) }
        case .model(let job): try await removeAll(MediaKey.models + job + "/")
        case .export(let path):
            // Without its manifest, what is left of an export does not pass for a whole one.
            try await media.remove("\(MediaKey.exports)\(path)/\(Manifest.fileName)")
            try await removeAll(MediaKey.exports + path + "/")
        case .result(let digest):
            try await removeAll(MediaKey.report(digest) + "/")
            try await removeAll(MediaKey.exports(digest) + "/")
        }
    }

    private func removeAll(_ prefix: String) async throws {
        try await media.removeAll(prefix)
        try await media.abortMultipartUploads(prefix, before: .now)
    }
}
