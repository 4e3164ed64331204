internal import DurableFiles
internal import Glibc
internal import QuorumCore

/// Recordings in a local data folder.
package struct MediaFolder: RecordingFiles {
    package let path: String
    package var name: String { "media folder \(path)" }

    /// The folder that holds this one, and the files of fields.
    package var storageRoot: String { path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "." }

    package init(path: String) {
        self.path = path
    }

    package func size(of key: String, chunk: String) throws(ExportError) -> Int64 {
        let file = try location(of: key, chunk: chunk)
        var status = stat()
        guard stat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
            throw ExportError(
                .missingMedia, chunk, "its recording \(file) is missing",
                remedy: "restore the file from a backup of the data folder, then export again")
        }
        guard status.st_size > 0 else {
            throw ExportError(
                .badMedia, chunk, "its recording \(file) is empty",
                remedy: "restore the file from a backup of the data folder, then export again")
        }
        return Int64(status.st_size)
    }

    package func read(_ key: String, size: Int64, chunk: String) throws(ExportError) -> MediaFile {
        let file = try location(of: key, chunk: chunk)
        return try MediaFile(content(of: file, size: size, chunk: chunk), name: file, chunk: chunk)
    }

    package func bytes(of key: String, size: Int64, chunk: String) throws(ExportError) -> [UInt8] {
        try content(of: MediaFolder(path: storageRoot).location(of: key, chunk: chunk), size: size, chunk: chunk)
    }

    private func content(of file: String, size: Int64, chunk: String) throws(ExportError) -> [UInt8] {
        let descriptor = open(file, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            throw ExportError(
                .missingMedia, chunk, "its recording \(file) cannot be opened: \(SystemError.last)",
                remedy: "make the file readable or restore it, then export again")
        }
        defer { close(descriptor) }
        // Read one extra byte to detect a file that has grown.
        guard let bytes = readBytes(from: descriptor, upTo: Int(size) + 1) else {
            throw ExportError(
                .badMedia, chunk, "its recording \(file) cannot be read: \(SystemError.last)",
                remedy: "check the disk, then export again")
        }
        guard bytes.count == Int(size) else {
            throw ExportError(
                .badMedia, chunk, "its recording \(file) changed while it was exported",
                remedy: "stop whatever modifies the data folder's media, then export again")
        }
        return bytes
    }

    /// - Throws: `ExportError` if the key could escape the folder.
    private func location(of key: String, chunk: String) throws(ExportError) -> String {
        let parts = key.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
        // The prefixes of ".." are "", "." and "..".
        func isUnsafe(_ part: Substring.UTF8View) -> Bool { "..".utf8.starts(with: part) || part.contains(0) }
        guard !parts.contains(where: isUnsafe) else {
            throw ExportError(
                .badMedia, chunk, "its recording has the unsafe storage key \"\(key)\"",
                remedy: "repair the chunk's record; a key is a relative path without \"..\"")
        }
        return path + "/" + key
    }
}
