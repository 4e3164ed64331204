import ArgumentParser
import CommandSupport
import LabelStore
import LabelWorker
import MediaStorage
import QuorumCore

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
        try await CommandFailure.reporting(json: json) { try await folder.withStore(body) }
    }

    /// Calls `body` with the database and the media store. If that fails, prints the error and ends the command.
    func withStoreAndMedia(
        json: Bool, isDryRun: Bool, _ body: (LabelStore, any MediaStore) async throws -> Void
    ) async throws {
        try await CommandFailure.reporting(json: json) { try await folder(isDryRun: isDryRun).withStoreAndMedia(body) }
    }

    func blobs(_ store: LabelStore, _ media: any MediaStore) -> BlobStore {
        BlobStore(data: DataDirectory(path: folder.absolutePath), media: media, store: store)
    }

    func owner(_ store: LabelStore, _ media: any MediaStore) async throws -> MediaOwner {
        MediaOwner(blobs(store, media), location: try await store.sources.mediaLocation())
    }
}
