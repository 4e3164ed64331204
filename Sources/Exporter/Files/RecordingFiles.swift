internal import Crypto
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Read access to the audio files of chunks, in a local folder or in remote storage.
package protocol RecordingFiles: Sendable {
    /// The location, for error messages.
    var name: String { get }

    /// The size of a recording in bytes.
    ///
    /// - Parameter chunk: A description of the chunk, for error messages.
    func size(of key: String, chunk: String) async throws(ExportError) -> Int64

    /// Reads a whole recording, which must still have the given size. Several reads run at a time.
    func read(_ key: String, size: Int64, chunk: String) async throws(ExportError) -> MediaFile

    /// Likewise reads the file of a field, whose key starts at the root of the storage.
    func bytes(of key: String, size: Int64, chunk: String) async throws(ExportError) -> [UInt8]
}

extension RecordingFiles {
    /// Reads a chunk's recording, which must be the one that was labeled.
    func read(_ span: AudioSpan, size: Int64, chunk: String) async throws(ExportError) -> MediaFile {
        let file = try await read(span.mediaKey, size: size, chunk: chunk)
        if let sha256 = span.sha256 { try verify(file.bytes, of: span.mediaKey, against: sha256, chunk: chunk) }
        return file
    }

    func bytes(of file: FieldFile, chunk: String) async throws(ExportError) -> [UInt8] {
        let bytes = try await bytes(of: file.storageKey, size: Int64(file.bytes), chunk: chunk)
        try verify(bytes, of: file.storageKey, against: file.sha256, chunk: chunk)
        return bytes
    }

    private func verify(_ bytes: [UInt8], of key: String, against sha256: String, chunk: String) throws(ExportError) {
        var hash = SHA256()
        bytes.withUnsafeBytes { hash.update(bufferPointer: $0) }
        guard hash.finalize().hexadecimal != sha256 else { return }
        throw ExportError(
            .badMedia, chunk, "its file \(key) has changed since it was stored",
            remedy: "restore the file from a backup, then export again; quorum media verify lists all such files")
    }
}
