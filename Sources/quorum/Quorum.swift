import ArgumentParser
import Foundation
import LabelWorker
import ModelRuntime
import NIOCore
import QuorumCore

@main
struct Quorum: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "quorum",
        abstract: "Check, clean, label and export datasets for machine learning.",
        version: offersVersionFlag ? QuorumVersion.current : "",
        groupedSubcommands: [
            CommandGroup(
                name: "Data checking",
                subcommands: [
                    MeasureCommand.self, CleanCommand.self, InitCommand.self, SearchCommand.self, EvaluateCommand.self,
                    MapReduceCommand.self,
                ]),
            CommandGroup(
                name: "Data preparation",
                subcommands: [ChunkCommand.self, PredictCommand.self, AlignCommand.self, GenerateCommand.self]),
            CommandGroup(
                name: "Labeling",
                subcommands: [ServeCommand.self, ProjectCommand.self, ImportCommand.self, ConsensusCommand.self]),
            CommandGroup(
                name: "Export",
                subcommands: [ExportCommand.self, VersionCommand.self, LineageCommand.self]),
            CommandGroup(
                name: "Administration",
                subcommands: [
                    UserCommand.self, TokenCommand.self, BackupCommand.self, RestoreCommand.self, WorkerCommand.self,
                    JobCommand.self, MediaCommand.self, DatabaseCommand.self, AuditCommand.self, PersonCommand.self,
                    EraseCommand.self,
                    InventoryCommand.self,
                ]),
            // These are hidden. Left ungrouped, they would make ArgumentParser omit its pointer to `quorum help`.
            CommandGroup(
                name: "Internal",
                subcommands: [
                    DataCheckCommand.self, EvaluationCommand.self, FileFormatsCommand.self, JoinChunksCommand.self,
                    LearnCommand.self, LookupCommand.self, PredictSeriesCommand.self, RecutCommand.self,
                ]),
        ]
    )

    /// Whether the arguments are for the root command alone.
    ///
    /// ArgumentParser passes the `--version` flag on to every subcommand, where it would clash with `--version NAME`:
    /// an incomplete `quorum export --version v1` would print Quorum's version and succeed.
    private static var offersVersionFlag: Bool {
        CommandLine.arguments.dropFirst().allSatisfy { ["--version", "--help", "-h", "help"].contains($0) }
    }

    /// Sizes the thread pools that libraries would otherwise size by the host's cores.
    private static func limitThreads() {
        LibraryThreads.limit()
        if ProcessInfo.processInfo.environment["NIO_SINGLETON_GROUP_LOOP_COUNT"] == nil {
            NIOSingletons.groupLoopCountSuggestion = Processors.count
        }
    }

    /// Exits with 0 on success, 1 for a failed gate, and 2 for bad usage or input (instead of ArgumentParser's 64).
    static func main() async {
        limitThreads()
        let arguments: [String]
        do {
            arguments = try ChildArguments.expand(Array(CommandLine.arguments.dropFirst()))
        } catch {
            FileHandle.standardError.write(Data("error: the file of arguments cannot be read (\(error)).\n".utf8))
            exit(withError: ExitCode(2))
        }
        if PredictCommand.testsTraining(arguments) { BackgroundPriority.adopt() }
        // If a worker started this process as a job, stop when that worker exits.
        let parent = ParentWatch()
        defer { withExtendedLifetime(parent) {} }
        if MeasureCommand.asksForShortHelp(arguments) { return print(MeasureCommand.shortHelp) }
        let root: any ParsableCommand.Type =
            ExportSubcommands.isNamed(by: arguments) ? ExportSubcommands.self : Quorum.self
        do {
            var command = try parse(arguments, as: root)
            if var asynchronous = command as? any AsyncParsableCommand {
                try await asynchronous.run()
            } else {
                try command.run()
            }
        } catch {
            CommandFailure.reportToServer(error)
            guard root.exitCode(for: error) == .validationFailure else { root.exit(withError: error) }
            exitWithUsageError(root.fullMessage(for: error))
        }
    }

    /// Looks for mistyped names only after parsing has failed, so that they cost other runs nothing.
    private static func parse(_ arguments: [String], as root: any ParsableCommand.Type) throws -> any ParsableCommand {
        do {
            return try root.parseAsRoot(root == Quorum.self ? arguments : Array(arguments.dropFirst()))
        } catch {
            guard root.exitCode(for: error) == .validationFailure else { throw error }
            let invocation = Invocation(arguments)
            // In `--label -x`, the word that looks like an option is meant as a value.
            let problem = root.message(for: error)
            guard !problem.hasPrefix("Missing value"),
                let message = invocation.unknownNameError ?? invocation.surplusFilesError(problem)
            else { throw error }
            exitWithUsageError(message)
        }
    }

    private static func exitWithUsageError(_ message: String) -> Never {
        FileHandle.standardError.write(Data((message + "\n").utf8))
        exit(withError: ExitCode(2))
    }
}
