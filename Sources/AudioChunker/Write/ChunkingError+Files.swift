import DurableFiles

extension ChunkingError {
    init(_ error: FileError) {
        let code: Code =
            switch error.code {
            case .occupied: .outputExists
            case .nameless: .invalidSettings
            case .unwritable, .full: .unwritable
            }
        self.init(code, path: error.path, error.problem, remedy: error.remedy)
        isDiskFull = error.code == .full
    }
}

/// Runs a file operation and converts its error to a `ChunkingError`.
func writing<Value>(_ body: () throws(FileError) -> Value) throws(ChunkingError) -> Value {
    do {
        return try body()
    } catch {
        throw ChunkingError(error)
    }
}

/// Writes a small file without syncing it. It becomes durable when its folder is published.
func writeFile(_ path: String, _ content: some Collection<UInt8>) throws(ChunkingError) {
    try writing { () throws(FileError) in try OutputFile(creating: path, replacing: true).write(Array(content)) }
}
