internal import Glibc

/// A failure to create, write or move a file or folder. `description` gives the path, the problem and the remedy.
package struct FileError: Error, Equatable, Sendable, CustomStringConvertible {
    package enum Code: Sendable {
        /// The destination already exists.
        case occupied
        /// The path is empty or the root.
        case nameless
        case unwritable
        /// The disk or the quota is full.
        case full
    }

    package let code: Code
    package let path: String
    package let problem: String
    /// What the user can do about it.
    package let remedy: String

    init(_ code: Code, _ path: String, _ problem: String, remedy: String) {
        self.code = code
        self.path = path
        self.problem = problem
        self.remedy = remedy
    }

    /// The error for a system call on `path` that has just failed and set `errno`.
    ///
    /// - Parameter action: What was attempted, such as "create the folder".
    package static func unwritable(_ path: String, _ action: String) -> FileError {
        let code = errno
        let isFull = SystemError.isDiskFull(code)
        let remedy =
            switch code {
            case ENOSPC, EDQUOT: "free some space or choose another folder"
            case EACCES, EPERM, EROFS: "choose a folder you may write to"
            default: "check the disk or choose another folder"
            }
        return FileError(
            isFull ? .full : .unwritable, path, "could not \(action): \(SystemError.describe(code))", remedy: remedy)
    }

    package var description: String { "\(path): \(problem); \(remedy)" }
}
