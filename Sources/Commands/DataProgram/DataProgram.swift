import ArgumentParser
import CommandSupport
import DataCommands
import ModelRuntime

/// `quorum` with only the data commands, which compile without the service.
///
/// Only the test build has this program. The demo prints its first report with it, and `make check` tests it.
@main
struct DataProgram: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "quorum",
        abstract: "Check, clean and prepare datasets for machine learning.",
        version: programVersion,
        subcommands: DataCommandList.checking + [
            DataCommandList.chunk, DataCommandList.generate, DataCommandList.consensus,
        ])

    static func main() async {
        LibraryThreads.limit()
        let arguments = Array(CommandLine.arguments.dropFirst())
        if let help = DataCommandList.shortHelp(for: arguments) { return print(help) }
        await launch(arguments) { try await AbsentService().run($0) }
    }
}
