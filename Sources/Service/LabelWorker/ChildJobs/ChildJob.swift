import Foundation
import QuorumCore

/// Work that a server or a worker does in a child process. `ChildProcessRunner` runs it.
///
/// `ChildJob+Kinds.swift` declares all kinds. A job says which credentials and limits it needs, and the runner supplies
/// them.
package struct ChildJob<Output: Sendable>: Sendable {
    enum Credentials {
        case withheld
        case database
        case databaseAndMedia
    }

    enum Limits {
        case unlimited
        case memoryAndCPU
        case memoryCPUAndFileSize
    }

    /// Which failures are blamed on the input. A full disk never is.
    enum InputFailures {
        /// Those that the process blames on it.
        case reported
        /// Even a crash, because the process does nothing but parse an upload.
        case all
        case codes(Set<String>)
    }

    /// The command and its arguments. Values are attached with `=`, so that none can be mistaken for an option.
    var arguments: [String]
    /// The interpreter and the module that take the arguments, if this program does not.
    var python: (interpreter: String, module: String)?
    var credentials = Credentials.withheld
    var limits = Limits.unlimited
    /// Extra environment variables. Unlike arguments, they are never written to disk.
    var variables: [String: String] = [:]
    /// The upload's file name. The process gets it, and the log does not, because it may identify a person.
    var filename: String?
    /// Whether to resume instead of fail if a shutdown's signal reaches the process before its worker.
    var isResumable = false

    /// What the log says if the job fails.
    var logLine = "Command failed"
    /// What messages call the file or version that the job works on.
    var subject: Message
    /// Paths and options that messages must not show, each with its replacement. The data folder is added.
    var redactions: [(text: String, replacement: String)] = []
    var crashAdvice: Message = "Try again, or ask the operator to check the server log."
    var inputFailures = InputFailures.reported

    /// The exit codes after which there may be a result.
    var exitCodes: Set<Int32> = [0]
    /// Reads the result. If this throws, the job has failed.
    var read: @Sendable (ChildOutput) throws -> Output

    init(_ arguments: [String], subject: Message, read: @escaping @Sendable (ChildOutput) throws -> Output) {
        self.arguments = arguments
        self.subject = subject
        self.read = read
    }
}

/// How a child process ended, and what it printed.
struct ChildOutput: Sendable {
    enum Status: Equatable {
        case exited(Int32)
        case signaled(Int32)
    }

    private static let maxBytes: UInt64 = 1 << 20

    let status: Status
    /// Standard output, or its tail if it is long.
    let text: String
    /// Standard error, or its tail if it is long.
    let errors: String
    private let outputPath: String

    init(_ status: Status, outputPath: String, errorPath: String) throws {
        self.status = status
        self.outputPath = outputPath
        text = try Self.tail(of: outputPath)
        errors = try Self.tail(of: errorPath)
    }

    var lastLine: Data { Data((text.split(separator: "\n").last ?? "").utf8) }

    /// All of standard output.
    func whole() throws -> Data { try Data(contentsOf: URL(filePath: outputPath)) }

    func decoded<Value: Decodable>() throws -> Value { try JSONDecoder().decode(Value.self, from: Data(text.utf8)) }

    private static func tail(of path: String) throws -> String {
        let file = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
        defer { try? file.close() }
        let size = try file.seekToEnd()
        try file.seek(toOffset: size > maxBytes ? size - maxBytes : 0)
        return String(decoding: try file.readToEnd() ?? Data(), as: UTF8.self)
    }
}
