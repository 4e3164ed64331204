import ArgumentParser
import CommandSupport
import DataCommands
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
        version: programVersion,
        groupedSubcommands: [
            CommandGroup(
                name: "Data checking",
                subcommands: DataCommandList.checking),
            CommandGroup(
                name: "Data preparation",
                subcommands: [DataCommandList.chunk, PredictCommand.self, AlignCommand.self, DataCommandList.generate]),
            CommandGroup(
                name: "Labeling",
                subcommands: [ServeCommand.self, ProjectCommand.self, ImportCommand.self, DataCommandList.consensus]),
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

    /// Sizes the thread pools that libraries would otherwise size by the host's cores.
    private static func limitThreads() {
        LibraryThreads.limit()
        if ProcessInfo.processInfo.environment["NIO_SINGLETON_GROUP_LOOP_COUNT"] == nil {
            NIOSingletons.groupLoopCountSuggestion = Processors.count
        }
    }

    static func main() async {
        limitThreads()
        let arguments: [String]
        do {
            arguments = try ChildArguments.expand(Array(CommandLine.arguments.dropFirst()))
        } catch {
            exitWithUsageError("error: the file of arguments cannot be read (\(error)).")
        }
        if PredictCommand.testsTraining(arguments) { BackgroundPriority.adopt() }
        // If a worker started this process as a job, stop when that worker exits.
        let parent = ParentWatch()
        defer { withExtendedLifetime(parent) {} }
        if let help = DataCommandList.shortHelp(for: arguments) { return print(help) }
        let subcommands = ExportSubcommands.isNamed(by: arguments) ? ExportSubcommands.self : nil
        await launch(arguments, parsedBy: subcommands) { try await LocalService().run($0) }
    }
}
