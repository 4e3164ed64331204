import Foundation
import LabelServices
import LabelStore
package import Logging
import MediaStorage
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

    /// Writes all arguments but the command's name to a file.
    ///
    /// - Returns: The command line that stands for them.
    fileprivate static func hide(_ arguments: [String], in path: String) throws -> [String] {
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

/// Runs jobs as child processes, each with no more than the credentials that it needs, and within its limits.
package struct ChildProcessRunner: Sendable {
    /// The time between SIGTERM and SIGKILL.
    private static let shutdownGracePeriod: Duration = .seconds(5)

    private let settings: WorkerSettings
    private let data: DataDirectory
    private let logger: Logger

    package init(_ settings: WorkerSettings, data: DataDirectory, logger: Logger) {
        self.settings = settings
        self.data = data
        self.logger = logger
    }

    /// Runs a job to completion. Cancelling the task terminates the process.
    ///
    /// - Parameters:
    ///   - folder: A work folder, for the process's arguments and output. Several jobs can share one.
    ///   - onProgress: Called with the fraction completed whenever the command reports progress.
    /// - Throws: `CommandFailure` if the process fails. It has been logged, and its message is fit for users.
    package func run<Output>(
        _ job: ChildJob<Output>, in folder: String, onProgress: @escaping @Sendable (Double) -> Void = { _ in }
    ) async throws -> Output {
        let output = try await spawn(job, in: folder, onProgress: onProgress)
        if job.isResumable { try await Self.checkShutdown(output.status) }
        var reported: CommandFailure?
        if case .exited(let code) = output.status, job.exitCodes.contains(code) {
            do {
                return try await blocking { try job.read(output) }
            } catch {
                reported = error as? CommandFailure
            }
        }
        var failure = try await blocking { [reported] in
            job.failure(of: output, reported: reported, in: folder, logger: logger)
        }
        failure.message = failure.message.replacing(data.path, with: "the data folder")
        throw failure
    }

    private func spawn<Output>(
        _ job: ChildJob<Output>, in folder: String, onProgress: @escaping @Sendable (Double) -> Void
    ) async throws -> ChildOutput {
        let stem = "\(folder)/process-\(UUID().uuidString)"
        let command = try await blocking { try ChildArguments.hide(arguments(of: job), in: stem + ".json") }
        let commandLine: [String] = (job.python.map { ["-m", $0.module] } ?? []) + command
        let outputPath = stem + ".output"
        let errorPath = stem + ".errors"
        let outputFile = try Self.create(outputPath)
        let errorFile = try Self.create(errorPath)
        let progress = Task { await ChildProgress(path: errorPath).follow(onProgress) }
        defer { progress.cancel() }
        var options = PlatformOptions()
        options.teardownSequence = [.gracefulShutDown(allowedDurationToNextStep: Self.shutdownGracePeriod)]
        let outcome = try await Subprocess.run(
            .path(FilePath(job.python?.interpreter ?? settings.executable)), arguments: Arguments(commandLine),
            environment: environment(of: job),
            // Python imports from its working directory.
            workingDirectory: job.python == nil ? nil : FilePath(folder),
            platformOptions: options, input: .none,
            output: .fileDescriptor(outputFile, closeAfterSpawningProcess: true),
            error: .fileDescriptor(errorFile, closeAfterSpawningProcess: true))
        try Task.checkCancellation()
        let status: ChildOutput.Status =
            switch outcome.terminationStatus {
            case .exited(let code): .exited(code)
            case .signaled(let signal): .signaled(signal)
            }
        return try await blocking { try ChildOutput(status, outputPath: outputPath, errorPath: errorPath) }
    }

    private func arguments<Output>(of job: ChildJob<Output>) -> [String] {
        var arguments = job.arguments
        if job.credentials != .withheld { arguments.append("--data=\(data.path)") }
        if job.limits != .unlimited {
            arguments += ["--limit-memory=\(settings.jobMemory)", "--limit-cpu=\(settings.jobProcessorSeconds)"]
        }
        if job.limits == .memoryCPUAndFileSize { arguments.append("--limit-file-size=\(settings.jobFileSize)") }
        return arguments
    }

    /// A minimal environment, so that the server's secrets never reach a decoder: what the loader and the C library
    /// need, the speech model's path, the tests' variables, the parent's id, and what the job asks for.
    private func environment<Output>(of job: ChildJob<Output>) -> Environment {
        let inherited = [
            "PATH", "LANG", "LD_LIBRARY_PATH", "TMPDIR", "TZ", "QUORUM_SILERO", "QUORUM_TEST_CLOCK",
            "QUORUM_TEST_BROKEN_CHECK",
        ]
        var variables = ProcessInfo.processInfo.environment.filter { inherited.contains($0.key) }
        variables[ChildEnvironment.parent] = "\(ProcessInfo.processInfo.processIdentifier)"
        variables[Surface.variable] = Surface.server.rawValue
        variables[ChildEnvironment.filename] = job.filename
        variables.merge(job.variables) { $1 }
        if job.credentials != .withheld { variables.merge(databaseVariables) { $1 } }
        if job.credentials == .databaseAndMedia { variables.merge(settings.media.environment) { $1 } }
        return .custom(Dictionary(uniqueKeysWithValues: variables.map { (.init(stringLiteral: $0.key), $0.value) }))
    }

    /// What gives a process access to PostgreSQL: the URL, and libpq's own variables such as `PGPASSWORD`.
    private var databaseVariables: [String: String] {
        guard let database = settings.database else { return [:] }
        return ProcessInfo.processInfo.environment.filter { $0.key.hasPrefix("PG") }
            .merging([StoreLocation.environmentVariable: database]) { $1 }
    }

    /// Ctrl-C and service managers signal every process, so a child can end before its worker has begun to stop.
    ///
    /// - Throws: `CancellationError` in that case, so that the job is resumed instead of failed.
    private static func checkShutdown(_ status: ChildOutput.Status) async throws {
        guard [SIGINT, SIGTERM].contains(where: { status == .signaled($0) || status == .exited(128 + $0) }) else {
            return
        }
        try await Task.sleep(for: .seconds(15))
        throw CancellationError()
    }

    private static func create(_ path: String) throws -> FileDescriptor {
        try FileDescriptor.open(
            FilePath(path), .writeOnly, options: [.create, .exclusiveCreate, .closeOnExec],
            permissions: [.ownerReadWrite])
    }
}
