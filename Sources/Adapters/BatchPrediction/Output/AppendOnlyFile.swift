import DurableFiles
import Foundation

/// A file of lines that are on disk once they are appended. It is locked against other processes while it is open.
final class AppendOnlyFile {
    let path: String
    /// Whether it did not exist before.
    let isNew: Bool
    private(set) var length: Int
    private let descriptor: Int32

    init(_ path: String) throws {
        var status = stat()
        let isNew = stat(path, &status) != 0
        guard isNew || status.st_mode & S_IFMT == S_IFREG else {
            throw PredictionError("unwritable", "\(path): it is not a regular file; choose another --out", path: path)
        }
        let descriptor = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o666)
        guard descriptor >= 0 else { throw PredictionError.unwritable(path) }
        // Some network file systems have no locks, which is no reason to refuse.
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK else {
            close(descriptor)
            throw PredictionError("locked", "\(path): another run is writing it; wait for it to end", path: path)
        }
        self.path = path
        self.isNew = isNew
        self.descriptor = descriptor
        length = Int(lseek(descriptor, 0, SEEK_END))
        if isNew { try FolderTree.syncEntry(URL(filePath: path).deletingLastPathComponent().path) }
    }

    deinit { close(descriptor) }

    /// Appends all of the lines or, if it throws, none.
    func append(_ lines: [String]) throws {
        guard !lines.isEmpty else { return }
        let data = Data((lines.joined(separator: "\n") + "\n").utf8)
        guard (try? FileHandle(fileDescriptor: descriptor).write(contentsOf: data)) != nil, fdatasync(descriptor) == 0
        else {
            let failure = PredictionError.unwritable(path)
            try? truncate(to: length)
            throw failure
        }
        length += data.count
    }

    func truncate(to length: Int) throws {
        guard ftruncate(descriptor, off_t(length)) == 0 else { throw PredictionError.unwritable(path) }
        self.length = length
    }
}
