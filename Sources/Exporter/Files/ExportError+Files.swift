internal import DurableFiles
internal import QuorumCore

extension ExportError {
    init(_ error: FileError) {
        let code: Code =
            switch error.code {
            case .occupied: .outputExists
            case .nameless: .invalidSettings
            case .unwritable, .full: .unwritable
            }
        self.init(code, error.path, Message(verbatim: error.problem), remedy: Message(verbatim: error.remedy))
        isDiskFull = error.code == .full
    }

    /// The error for a system call on `path` that has just failed and set `errno`.
    static func unwritable(_ path: String, _ action: String) -> ExportError {
        ExportError(FileError.unwritable(path, action))
    }
}

/// Runs `body` and converts a `FileError` to an `ExportError`.
func writing<Value>(_ body: () throws(FileError) -> Value) throws(ExportError) -> Value {
    do {
        return try body()
    } catch {
        throw ExportError(error)
    }
}
