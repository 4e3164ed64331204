import ArgumentParser
import LabelStore

/// Options that locate a server's data folder and database.
struct DataFolderOptions: ParsableArguments {
    @Option(help: ArgumentHelp("The data folder of quorum serve.", valueName: "dir"))
    var data: String

    @Option(
        help: ArgumentHelp(
            "The PostgreSQL database, if the server uses one (default: QUORUM_DATABASE).", valueName: "url"))
    var database: String?

    var folder: DataFolder { folder(isDryRun: false) }

    func folder(isDryRun: Bool) -> DataFolder { DataFolder(path: data, database: database, isDryRun: isDryRun) }

    /// Calls `body` with the database. If that fails, prints the error and ends the command.
    func withStore(json: Bool, _ body: (LabelStore) async throws -> Void) async throws {
        do {
            try await folder.withStore(body)
        } catch {
            guard let failure = CommandFailure(error) else { throw error }
            try failure.report(json: json)
        }
    }
}
