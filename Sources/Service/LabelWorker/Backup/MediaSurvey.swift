import Crypto
import FileHashing
import LabelServices
package import LabelStore
package import MediaStorage
import NIOCore
package import QuorumCore

/// A comparison of the stored files with the database's references.
///
/// - Complexity: O(*n*) memory for *n* stored files.
package struct MediaSurvey: Sendable {
    package let files: Int
    package let bytes: Int64
    /// Referenced keys that have no file.
    package let missing: [String]
    /// Unreferenced files, left by a process that was killed before recording them or by work still in progress.
    package let orphans: [MediaEntry]
    /// Unreferenced files whose keys Quorum would never write, so they belong to someone else.
    package let unknown: [String]

    /// Referenced files whose content is not what was stored. Empty unless contents are read.
    package private(set) var damaged: [String] = []
    /// The chunks that were stored without a hash, with the one that they have now. Empty unless contents are read.
    package private(set) var unrecorded: [(chunk: ChunkID, sha256: String)] = []

    /// Lists the files before reading the database, so that a file recorded in between does not look orphaned.
    package init(_ store: LabelStore, _ media: any MediaStore, readsContents: Bool = false) async throws {
        var stored: [String: MediaEntry] = [:]
        for prefix in MediaKey.dataPrefixes {
            try await media.list(prefix) { page in
                for entry in page { stored[entry.key] = entry }
            }
        }
        let references = try await MediaReferences(store, keepingKeys: true)
        files = stored.count
        bytes = stored.values.reduce(0) { $0 + $1.bytes }
        let unreferenced = stored.values.filter { !references.includes($0.key) }.sorted { $0.key < $1.key }
        orphans = unreferenced.filter { MediaKey.isManaged($0.key) }
        unknown = unreferenced.map(\.key).filter { !MediaKey.isManaged($0) }
        var missing: [String] = []
        for (key, expected, chunk) in references.files {
            // The file may have been stored after the listing.
            if stored[key] == nil, try await media.entry(key) == nil {
                missing.append(key)
            } else if readsContents, let found = try await Self.sha256(of: key, in: media), found != expected {
                if expected == nil, let chunk { unrecorded.append((chunk, found)) } else { damaged.append(key) }
            }
        }
        self.missing = missing
    }

    /// Nil if the file has been erased since it was listed.
    private static func sha256(of key: String, in media: any MediaStore) async throws -> String? {
        do {
            switch try await media.content(of: key) {
            case .file(let path): return try await blocking { try FileSHA256(path: path).hexadecimal }
            case .stream(let stream):
                var hash = SHA256()
                for try await piece in stream { piece.withUnsafeReadableBytes { hash.update(bufferPointer: $0) } }
                return hash.finalize().hexadecimal
            }
        } catch {
            guard try await media.entry(key) != nil else { return nil }
            if error is MediaError { throw error }
            throw ServerError(.dataFolder, "\(key) cannot be read: \(error)")
        }
    }
}
