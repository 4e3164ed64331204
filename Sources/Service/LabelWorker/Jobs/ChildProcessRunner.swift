import Foundation
import LabelServices
import Logging
import QuorumCore
import Subprocess
import _NIOFileSystem

/// The names of environment variables that are passed to child processes.
package enum ChildEnvironment {
    /// The parent's process id. The child exits when that process is gone.
    package static let parent = "QUORUM_PARENT"
    /// The upload's file name.
    package static let filename = "QUORUM_FILENAME"
}

/// Hands a child process its arguments in a file. They may name people, and a command line is visible to all users of
/// the machine.
package enum ChildArguments {
    private static let option = "--arguments-from="

    /// Writes all arguments but the command's name to a file in `folder`.
    ///
    /// - Returns: The command line that stands for them.
    fileprivate static func hide(_ arguments: [String], in folder: String) throws -> [String] {
        let path = "\(folder)/arguments.json"
        let encoder = JSONEncoder()
        encoder.outputFormatting = .withoutEscapingSlashes
        try encoder.encode(Array(arguments.dropFirst())).write(to: URL(fileURLWithPath: path))
        return arguments.prefix(1) + [option + path]
    }

    /// Returns the arguments that a command line stands for. Any other command line is returned unchanged.
    package static func expand(_ arguments: [String]) throws -> [String] {
        guard arguments.count == 2, arguments[1].hasPrefix(option) else { return arguments }
        let file = URL(fileURLWithPath: String(arguments[1].dropFirst(option.count)))
        return try [arguments[0]] + JSONDecoder().decode([String].self, from: Data(contentsOf: file))
    }
}

/// Runs this program's subcommands, or those of a Python module, as child processes.
package struct ChildProcessRunner: Sendable {
    package struct Result: Sendable {
        let status: TerminationStatus
        package var isSuccess: Bool { status.isSuccess }
        /// Its exit code; nil when a signal ended it.
        package var exitCode: Int32? { if case .exited(let code) = status { code } else { nil } }
        package var endedBySignal: Bool { exitCode == nil }
        /// Standard output, or its tail if it is long.
        package let output: String
        /// Standard error, or its tail if it is long.
        let errorOutput: String
    }

    /// The time between SIGTERM and SIGKILL.
    private static let shutdownGracePeriod: Duration = .seconds(5)
    private static let maxOutputBytes = 1 << 20

    package let executable: String
    package let data: DataDirectory
    /// The module to run, if `executable` is Python.
    private let module: String?

    package init(executable: String, module: String? = nil, data: DataDirectory) {
        self.module = module
        self.executable = executable
        self.data = data
    }

    /// Runs a command to completion. Cancelling the task terminates the process.
    ///
    /// - Parameters:
    ///   - folder: A work folder, for the process's arguments and output.
    ///   - secrets: Extra environment variables. Unlike arguments, they are never written to disk.
    ///   - onProgress: Called with the fraction completed whenever the command reports progress.
    package func run(
        _ arguments: [String], in folder: String, secrets: [String: String] = [:],
        onProgress: @escaping @Sendable (Double) -> Void = { _ in }
    ) async throws -> Result {
        let command = try await blocking { try ChildArguments.hide(arguments, in: folder) }
        let arguments = (module.map { ["-m", $0] } ?? []) + command
        let outputPath = "\(folder)/output"
        let errorPath = "\(folder)/errors"
        let outputFile = try Self.create(outputPath)
        let errorFile = try Self.create(errorPath)
        let progress = Task { await ChildProgress(path: errorPath).follow(onProgress) }
        defer { progress.cancel() }
        var options = PlatformOptions()
        options.teardownSequence = [.gracefulShutDown(allowedDurationToNextStep: Self.shutdownGracePeriod)]
        let outcome = try await Subprocess.run(
            .path(FilePath(executable)), arguments: Arguments(arguments), environment: Self.environment(with: secrets),
            // Python imports from its working directory.
            workingDirectory: module == nil ? nil : FilePath(folder),
            platformOptions: options, input: .none,
            output: .fileDescriptor(outputFile, closeAfterSpawningProcess: true),
            error: .fileDescriptor(errorFile, closeAfterSpawningProcess: true))
        try Task.checkCancellation()
        return try await blocking {
            Result(
                status: outcome.terminationStatus, output: try Self.tail(of: outputPath),
                errorOutput: try Self.tail(of: errorPath))
        }
    }

    /// All that the command which ran in `folder` wrote to standard output.
    static func wholeOutput(in folder: String) throws -> Data {
        try Data(contentsOf: URL(filePath: "\(folder)/output"))
    }

    /// A minimal environment, so that the server's secrets never reach a decoder: what the loader and the C library
    /// need, the speech model's path, the tests' variables, the parent's id, and `secrets`.
    private static func environment(with secrets: [String: String]) -> Environment {
        let inherited = [
            "PATH", "LANG", "LD_LIBRARY_PATH", "TMPDIR", "TZ", "QUORUM_SILERO", "QUORUM_TEST_CLOCK",
            "QUORUM_TEST_BROKEN_CHECK",
        ]
        var variables = ProcessInfo.processInfo.environment.filter { inherited.contains($0.key) }
        variables[ChildEnvironment.parent] = "\(ProcessInfo.processInfo.processIdentifier)"
        variables[Surface.variable] = Surface.server.rawValue
        variables.merge(secrets) { _, secret in secret }
        return .custom(Dictionary(uniqueKeysWithValues: variables.map { (.init(stringLiteral: $0.key), $0.value) }))
    }

    private static func create(_ path: String) throws -> FileDescriptor {
        try FileDescriptor.open(
            FilePath(path), .writeOnly, options: [.create, .exclusiveCreate, .closeOnExec],
            permissions: [.ownerReadWrite])
    }

    private static func tail(of path: String) throws -> String {
        let file = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
        defer { try? file.close() }
        let size = try file.seekToEnd()
        try file.seek(toOffset: size > UInt64(maxOutputBytes) ? size - UInt64(maxOutputBytes) : 0)
        return String(decoding: try file.readToEnd() ?? Data(), as: UTF8.self)
    }
}
