internal import Glibc

/// A file without a name. It disappears when it is closed, or when the process ends.
package enum NamelessFile {
    /// TMPDIR, or else /var/tmp, because /tmp is often in memory.
    package static var temporaryFolder: String {
        let folder = getenv("TMPDIR").map { String(cString: $0) } ?? ""
        return folder.isEmpty ? "/var/tmp" : folder
    }

    /// Creates a file on the disk of `folder`.
    ///
    /// - Returns: A descriptor that child processes do not inherit, or -1 with `errno` set.
    package static func create(in folder: String = temporaryFolder) -> CInt {
        var path = Array("\(folder)/.quorum-XXXXXX".utf8CString)
        let descriptor = mkstemp(&path)
        guard descriptor >= 0 else { return descriptor }
        _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
        unlink(path)
        return descriptor
    }
}
