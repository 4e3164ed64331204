import Foundation
import LabelServices
import Logging
import Subprocess
import _NIOFileSystem

/// The names of environment variables that are passed to child processes.
package enum ChildEnvironment {
    /// The parent's process id. The child exits when that process is gone.
    package static let parent = "QUORUM_PARENT"
    /// The upload's file name. It may identify a person, and arguments are visible to all users of the machine.
    package static let filename = "QUORUM_FILENAME"
}

/// Runs this program's subcommands as child processes.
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

    package init(executable: String, data: DataDirectory) {
        self.executable = executable
        self.data = data
    }

    /// Runs a command to completion. Cancelling the task terminates the process.
    ///
    /// - Parameters:
    ///   - folder: Where the process's output is captured.
    ///   - secrets: Extra environment variables. Unlike arguments, other users cannot read them.
    ///   - onProgress: Called with the fraction completed whenever the command reports progress.
    package func run(
        _ arguments: [String], in folder: String, secrets: [String: String] = [:],
        onProgress: @escaping @Sendable (Double) -> Void = { _ in }
    ) async throws -> Result {
        let (outputPath, errorPath) = ("\(folder)/output", "\(folder)/errors")
        let outputFile = try Self.create(outputPath)
        let errorFile = try Self.create(errorPath)
        let progress = Task { await ChildProgress(path: errorPath).follow(onProgress) }
        defer { progress.cancel() }
        var options = PlatformOptions()
        options.teardownSequence = [.gracefulShutDown(allowedDurationToNextStep: Self.shutdownGracePeriod)]
        let outcome = try await Subprocess.run(
            .path(FilePath(executable)), arguments: Arguments(arguments), environment: Self.environment(with: secrets),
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

    /// A minimal environment, so that the server's secrets never reach a decoder: what the loader and the C library
    /// need, the speech model's path, the tests' clock, the parent's id, and `secrets`.
    private static func environment(with secrets: [String: String]) -> Environment {
        let inherited = ["PATH", "LANG", "LD_LIBRARY_PATH", "TMPDIR", "TZ", "QUORUM_SILERO", "QUORUM_TEST_CLOCK"]
        var variables = ProcessInfo.processInfo.environment.filter { inherited.contains($0.key) }
        variables[ChildEnvironment.parent] = "\(ProcessInfo.processInfo.processIdentifier)"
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
