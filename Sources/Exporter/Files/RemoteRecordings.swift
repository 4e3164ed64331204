package import MediaStorage
internal import QuorumCore

/// Recordings in remote storage. To hide latency, it lists sizes one source at a time.
package actor RemoteRecordings: RecordingFiles {
    private static let maxCachedSources = 64

    package nonisolated let name: String
    private let media: any MediaStore
    /// File sizes by key, cached per source folder.
    private var sizes: [String: [String: Int64]] = [:]

    package init(_ media: any MediaStore) {
        self.media = media
        name = "media in \(media.name)"
    }

    package func size(of key: String, chunk: String) async throws(ExportError) -> Int64 {
        let folder = key.lastIndex(of: "/").map { String(key[...$0]) } ?? key
        let folderSizes: [String: Int64]
        do {
            folderSizes = try await sizes(in: folder)
        } catch {
            throw failure(error, chunk)
        }
        guard let size = folderSizes[MediaKey.chunk(key)] else {
            throw ExportError(
                .missingMedia, chunk, "its recording \(key) is not in \(media.name)",
                remedy: "restore the file there, then export again")
        }
        guard size > 0 else {
            throw ExportError(
                .badMedia, chunk, "its recording \(key) in \(media.name) is empty",
                remedy: "restore the file there, then export again")
        }
        return size
    }

    package nonisolated func read(_ key: String, size: Int64, chunk: String) async throws(ExportError) -> MediaFile {
        try await MediaFile(bytes(of: MediaKey.chunk(key), size: size, chunk: chunk), name: key, chunk: chunk)
    }

    package nonisolated func bytes(of key: String, size: Int64, chunk: String) async throws(ExportError) -> [UInt8] {
        let bytes: [UInt8]
        do {
            bytes = try await fetch(key)
        } catch {
            throw failure(error, chunk)
        }
        guard bytes.count == Int(size) else {
            throw ExportError(
                .badMedia, chunk, "its recording \(key) in \(media.name) changed while it was exported",
                remedy: "stop whatever else writes there, then export again")
        }
        return bytes
    }

    private nonisolated func fetch(_ key: String) async throws -> [UInt8] {
        switch try await media.content(of: key) {
        case .stream(let stream): try await stream.collect()
        case .file(let path): throw MediaError(.failed, "\(path) is not in remote storage.")
        }
    }

    private func sizes(in folder: String) async throws -> [String: Int64] {
        if let folderSizes = sizes[folder] { return folderSizes }
        var listed: [String: Int64] = [:]
        try await media.list(MediaKey.chunk(folder)) { page in
            for entry in page { listed[entry.key] = entry.bytes }
        }
        if sizes.count >= Self.maxCachedSources { sizes = [:] }
        sizes[folder] = listed
        return listed
    }

    private nonisolated func failure(_ error: any Error, _ chunk: String) -> ExportError {
        if error is CancellationError {
            return ExportError(.cancelled, chunk, "the export was stopped", remedy: "export again")
        }
        return ExportError(
            .badMedia, chunk, "its recording cannot be read: \(error)", remedy: "check the storage, then export again")
    }
}
