import Foundation
import LabelServices
import LabelStore
package import Logging
import MediaStorage
import QuorumCore
import Subprocess
import _NIOFileSystem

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

/// A job's command line, and the files that get its standard output and standard error.
package struct ChildRequest: Codable, Sendable {
    package let commandLine: [String]
    package let outputPath: String
    package let errorPath: String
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
    ///   - resident: Runs the job, instead of a new process.
    ///   - onProgress: Called with the fraction completed whenever the command reports progress.
    /// - Throws: `CommandFailure` if the process fails. It has been logged, and its message is fit for users.
    package func run<Output>(
        _ job: ChildJob<Output>, in folder: String, by resident: ResidentProcess? = nil,
        onProgress: @escaping @Sendable (Double) -> Void = { _ in }
    ) async throws -> Output {
        let output = try await execute(job, in: folder, by: resident, onProgress: onProgress)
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

    private func execute<Output>(
        _ job: ChildJob<Output>, in folder: String, by resident: ResidentProcess?,
        onProgress: @escaping @Sendable (Double) -> Void
    ) async throws -> ChildOutput {
        let stem = "\(folder)/process-\(UUID().uuidString)"
        let command = try await blocking { try ChildArguments.hide(arguments(of: job), in: stem + ".json") }
        let request = ChildRequest(
            commandLine: (job.python.map { ["-m", $0.module] } ?? []) + command, outputPath: stem + ".output",
            errorPath: stem + ".errors")
        let progress = Task { await ChildProgress(path: request.errorPath).follow(onProgress) }
        defer { progress.cancel() }
        let status: ChildOutput.Status
        if let resident {
            for path in [request.outputPath, request.errorPath] { try Self.create(path).close() }
            status = try await resident.run(request, executable: settings.executable, environment: environment(of: job))
        } else {
            status = try await spawn(job, request, in: folder)
        }
        try Task.checkCancellation()
        return try await blocking {
            try ChildOutput(status, outputPath: request.outputPath, errorPath: request.errorPath)
        }
    }

    private func spawn<Output>(_ job: ChildJob<Output>, _ request: ChildRequest, in folder: String)
        async throws -> ChildOutput.Status
    {
        let outputFile = try Self.create(request.outputPath)
        let errorFile = try Self.create(request.errorPath)
        var options = PlatformOptions()
        options.teardownSequence = [.gracefulShutDown(allowedDurationToNextStep: Self.shutdownGracePeriod)]
        let variables = environment(of: job).map { (Environment.Key(stringLiteral: $0.key), $0.value) }
        let outcome = try await Subprocess.run(
            .path(FilePath(job.python?.interpreter ?? settings.executable)), arguments: Arguments(request.commandLine),
            environment: .custom(Dictionary(uniqueKeysWithValues: variables)),
            // Python imports from its working directory.
            workingDirectory: job.python == nil ? nil : FilePath(folder),
            platformOptions: options, input: .none,
            output: .fileDescriptor(outputFile, closeAfterSpawningProcess: true),
            error: .fileDescriptor(errorFile, closeAfterSpawningProcess: true))
        return switch outcome.terminationStatus {
        case .exited(let code): .exited(code)
        case .signaled(let signal): .signaled(signal)
        }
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
    private func environment<Output>(of job: ChildJob<Output>) -> [String: String] {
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
        return variables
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
