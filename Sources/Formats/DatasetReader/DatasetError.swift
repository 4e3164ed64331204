public import QuorumCore

/// Why data cannot be read.
public struct DatasetError: Error, Explained, Equatable, Sendable, CustomStringConvertible {
    public let code: String
    public let path: String
    /// What is wrong and what to do about it.
    public var message: String { reason.text }
    package let reason: Message
    package let isDiskFull: Bool

    @_disfavoredOverload
    public init(_ code: String, _ path: String, _ message: some StringProtocol) {
        self.init(code, path, Message(verbatim: String(message)))
    }

    package init(_ code: String, _ path: String, _ reason: Message, isDiskFull: Bool = false) {
        self.code = code
        self.path = path
        self.reason = reason
        self.isDiskFull = isDiskFull
    }

    public var description: String { explanation.text }

    package var explanation: Message { "\(path): \(reason)" }
}

extension DatasetError {
    static func noRows(in path: String) -> DatasetError {
        DatasetError("empty", path, "there are no rows in it; check the program that wrote it")
    }

    static func noFiles(in path: String, split: String) -> DatasetError {
        DatasetError("empty", path, "no file is named for split '\(split)'; name one")
    }
}
