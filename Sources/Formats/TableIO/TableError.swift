internal import DurableFiles
internal import Glibc
public import QuorumCore

/// Why a table could not be read or written.
public struct TableError: Error, Explained, Equatable, Sendable, CustomStringConvertible {
    public enum Code: String, Sendable {
        case missingFile = "missing_file"
        case unreadable
        case empty
        case unknownFormat = "unknown_format"
        case malformed
        case encoding
        case ragged
        case duplicateColumn = "duplicate_column"
        /// A batch does not fit the schema of the file it is written to.
        case schema
        case unwritable
    }

    public let code: Code
    public let path: String
    /// What is wrong, where in the file, and what to do about it.
    public var message: String { reason.text }
    package let reason: Message
    package let isDiskFull: Bool
    /// The one-based row, not counting the header; nil if the error is about the whole file.
    public let row: Int?

    @_disfavoredOverload
    public init(_ code: Code, _ path: String, _ message: some StringProtocol, row: Int? = nil) {
        self.init(code, path, Message(verbatim: String(message)), row: row)
    }

    package init(_ code: Code, _ path: String, _ reason: Message, row: Int? = nil, isDiskFull: Bool = false) {
        self.code = code
        self.path = path
        self.reason = reason
        self.row = row
        self.isDiskFull = isDiskFull
    }

    /// The error for a file whose content does not fit in the memory that this process may use.
    static func outOfMemory(_ path: String) -> TableError {
        var limit = rlimit()
        let isLimited = getrlimit(__rlimit_resource_t(RLIMIT_DATA.rawValue), &limit) == 0 && limit.rlim_cur != .max
        let memory: Message =
            isLimited ? "the memory limit of \(limit.rlim_cur / 1_000_000) MB" : "the available memory"
        return TableError(.unreadable, path, "it expands beyond \(memory); split it into smaller files")
    }

    /// The error for a write that has just failed. Arrow returns only a text, but leaves `errno` as the system set it.
    static func unwritable(_ path: String, _ cause: String, errno code: CInt = errno) -> TableError {
        TableError(
            .unwritable, path, "cannot be written: \(cause); check the folder and the space on its disk",
            isDiskFull: SystemError.isDiskFull(code))
    }

    public var description: String { explanation.text }

    package var explanation: Message { "\(path): \(reason)" }
}
