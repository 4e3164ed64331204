import LabelStore
import MediaStorage
import QuorumCore

/// A snapshot of which stored files the database references.
struct MediaReferences {
    /// All files that must exist. Empty unless requested with `keepingKeys`.
    private(set) var files: [(key: String, sha256: String?, chunk: ChunkID?)] = []
    private var blobKeys: Set<String> = []
    /// The sources that may have chunk files.
    private var sources: Set<SourceID> = []
    /// The folders that hold each source's recordings, by source id. Every chunking attempt writes its own folder, so
    /// the other folders are left over from failed attempts.
    private var recordingFolders: [Substring: Set<Substring>] = [:]
    private var versionDigests: Set<Substring> = []
    private var modelFolders: Set<Substring> = []

    private static let pageSize = 10_000

    init(_ store: LabelStore, keepingKeys: Bool = false) async throws {
        let uploads = try await store.sources.uploadsInUse()
        blobKeys = Set(try await (uploads + store.captions.uploads()).map(MediaKey.blob))
        if keepingKeys { files = uploads.map { (MediaKey.blob($0), $0, nil) } }
        var last: ChunkID?
        repeat {
            let page = try await store.sources.recordings(after: last, limit: Self.pageSize)
            for recording in page {
                if keepingKeys { files.append((MediaKey.chunk(recording.key), recording.sha256, recording.chunk)) }
                // The key has the form SOURCE/ATTEMPT/FILE.
                let parts = recording.key.split(separator: "/")
                recordingFolders[parts[0], default: []].insert(Self.folder(parts))
            }
            last = page.last?.chunk
        } while last != nil
        modelFolders = Set(try await store.trainings.withFiles().map { Substring(MediaKey.model(of: $0.job)) })
        sources = try await store.sources.sourcesWithMedia()
        versionDigests = Set(try await store.sources.versionDigests().map { Substring($0) })
    }

    /// Whether the database references a file. The key's second component is a source ID under `media/`, and a version
    /// digest under `reports/` and `exports/`.
    func includes(_ key: String) -> Bool {
        let parts = key.split(separator: "/")
        guard parts.count > 1 else { return false }
        switch "\(parts[0])/" {
        case MediaKey.blobs: return blobKeys.contains(key)
        case MediaKey.media:
            guard let source = SourceID(String(parts[1])), sources.contains(source) else { return false }
            // Texts and sources that are still being chunked have no recordings, so accept any folder.
            guard let folders = recordingFolders[parts[1]] else { return true }
            return folders.contains(Self.folder(parts.dropFirst()))
        case MediaKey.models: return modelFolders.contains(Self.folder(parts))
        default: return versionDigests.contains(parts[1])
        }
    }

    private static func folder(_ parts: some BidirectionalCollection<Substring>) -> Substring {
        Substring(parts.dropLast().joined(separator: "/"))
    }
}
