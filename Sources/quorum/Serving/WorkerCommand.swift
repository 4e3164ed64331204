import ArgumentParser
import CommandSupport
import Foundation
import LabelWorker
import OTLPTracing
import QuorumCore

/// `quorum worker`: runs background jobs in a process separate from the server.
struct WorkerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "worker",
        abstract: "Run a server's background jobs: chunk uploads, measure and export versions.",
        discussion: """
            You can run any number of workers, on any machine with access to the database and to either the data \
            folder or the S3 storage (plus a local folder). Each job is run by one worker, and taken over by another \
            if that one dies. quorum serve also runs jobs unless it is started with --workers 0. On SIGTERM or Ctrl-C, \
            a worker releases its jobs and exits.

            Each setting is taken from its option (--data), else its environment variable (QUORUM_DATA), else the file \
            given by --config or QUORUM_CONFIG, which can be the server's.
            """)

    @Option(help: ArgumentHelp("The data folder of quorum serve.", valueName: "dir"))
    var data: String?

    @Option(help: ArgumentHelp("The server's PostgreSQL database, if it uses one.", valueName: "url"))
    var database: String?

    @Option(help: ArgumentHelp("How many jobs run at once (default: 2).", valueName: "n"))
    var workers: Int?

    @OptionGroup var work: WorkOptions

    func validate() throws {
        _ = try configuration()
    }

    func run() async throws {
        let configuration = try configuration()
        if work.printConfig { return SettingLine.print(configuration.lines) }
        let settings = configuration.settings
        let traces = configuration.traces.settings
        let logger = WorkOptions.logger(configuration.logLevel.value, isTraced: traces != nil)
        do {
            try await TraceExport.withTracing(traces, logger: logger) { _ in
                try await Worker.run(settings, logger: logger) {
                    print("Quorum is running jobs for \(settings.data)")
                    fflush(nil)
                }
            }
        } catch {
            try (CommandFailure(error) ?? CommandFailure("failed", "\(error)")).report(json: false)
        }
    }

    private func configuration() throws -> WorkConfiguration {
        try WorkConfiguration(
            work, data: data, database: database, workers: workers, atLeast: 1,
            environment: ProcessInfo.processInfo.environment)
    }
}
