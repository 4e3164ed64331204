import DurableFiles
import Foundation
import LabelServices
import LabelStore
import LabelWorker
import MediaStorage
import QuorumCore
import ServiceRecords

/// A server's data folder, as opened by the other commands.
struct DataFolder {
    let path: String
    /// URL of a PostgreSQL database; nil for the folder's own SQLite file.
    let database: String?
    /// Whether the command mostly scans the database.
    var readsInOrder = false
    /// Whether the command only shows what it would do, and so must not migrate the database.
    let isDryRun: Bool

    /// - Parameter database: The value of `--database`. Defaults to the environment variable.
    init(path: String, database: String?, isDryRun: Bool = false) {
        self.path = path
        self.isDryRun = isDryRun
        self.database = database ?? Self.databaseFromEnvironment
    }

    static var databaseFromEnvironment: String? {
        ProcessInfo.processInfo.environment[StoreLocation.environmentVariable].flatMap { $0.isEmpty ? nil : $0 }
    }

    var absolutePath: String { URL(fileURLWithPath: path).standardizedFileURL.path }

    /// Calls `body` with the database. Its server can keep running. An older SQLite database is migrated if no other
    /// process uses it.
    ///
    /// - Throws: `CommandFailure` if this is not a data folder or its schema is older, `StoreError` if the schema is
    ///   newer, or any error from `body`.
    func withStore<Result>(_ body: (LabelStore) async throws -> Result) async throws -> Result {
        let store = try await openStore()
        return try await store.closing { store in
            // Erasures and revocations are also logged in the media store, so that restoring a backup can repeat them.
            let revocations = CommandRevocations(
                location: try await store.sources.mediaLocation(), dataFolder: absolutePath,
                environment: ProcessInfo.processInfo.environment)
            return try await body(revocations.map { store.publishingRevocations(to: $0) } ?? store)
        }
    }

    /// Calls `body` with the database and its media store.
    ///
    /// - Throws: Also `MediaError` if the environment lacks the storage credentials.
    func withStoreAndMedia<Result>(_ body: (LabelStore, any MediaStore) async throws -> Result) async throws -> Result {
        try await withStore { store in
            try await store.withMedia(dataFolder: absolutePath, environment: ProcessInfo.processInfo.environment) {
                try await body(store, $0)
            }
        }
    }

    /// The folder of the chunk files; nil if they are in remote storage.
    func mediaFolder(of store: LabelStore) async throws -> String? {
        try await store.sources.mediaLocation() == "folder" ? path + "/media" : nil
    }

    /// Commands take turns to migrate, and wait for a migration however long it takes. Their connections would
    /// otherwise keep one another from starting it, or time out while it runs.
    private func openStore() async throws -> LabelStore {
        let location = try storeLocation()
        func open() async throws(StoreError) -> LabelStore {
            try await LabelStore.open(location, migrating: false, readsInOrder: readsInOrder)
        }
        do {
            return try await withLock(isExclusive: false, open)
        } catch let error as StoreError where error.code == .invalid {
            return try await withLock(isExclusive: true) {
                if let migration = try await PendingMigration(at: location) { try await apply(migration) }
                return try await open()
            }
        }
    }

    private func withLock(isExclusive: Bool, _ open: () async throws -> LabelStore) async throws -> LabelStore {
        let lock = FolderLock(waitingFor: path, isExclusive: isExclusive)
        let store = try await open()
        _ = consume lock
        return store
    }

    private func storeLocation() throws -> StoreLocation {
        if let database { return .postgres(url: database) }
        let file = path + "/quorum.sqlite"
        guard FileManager.default.fileExists(atPath: file) else {
            throw CommandFailure(
                "not_found",
                "\(path): it is not a data folder, because \(file) is missing; pass the folder of quorum serve "
                    + "with --data, and its --database if it uses PostgreSQL")
        }
        if let outdated = DataDirectory(path: path).outdatedDatabaseError {
            // A change would only seem to work, and a check would be of the wrong database. An export does no harm.
            guard readsInOrder else { throw outdated }
            FileHandle.standardError.write(Data("warning: \(outdated.description)\n".utf8))
        }
        return .sqlite(path: file)
    }

    /// Migrates the database and says so, or throws an error that names the command that does.
    private func apply(_ migration: PendingMigration) async throws {
        func refusal(_ reason: String) -> CommandFailure {
            CommandFailure(
                "refused",
                "\(path): the database has schema \(migration.from) and this Quorum needs \(migration.to), but "
                    + "\(reason); to migrate it, stop whatever uses it and run: quorum serve --data \(path)"
                    + (database == nil ? "" : " --database URL"))
        }
        guard database == nil else { throw refusal("only a server migrates PostgreSQL") }
        guard !isDryRun else { throw refusal("a dry run changes nothing") }
        do throws(StoreError) {
            let start = "note: migrating \(path) from schema \(migration.from) to \(migration.to)\n"
            if try await migration.applyIfUnused(onStart: { FileHandle.standardError.write(Data(start.utf8)) }) {
                let note = "note: migrated \(path) from schema \(migration.from) to \(migration.to); "
                return FileHandle.standardError.write(Data((note + "older releases no longer open it\n").utf8))
            }
        } catch {
            throw CommandFailure(
                "store", "\(path): the migration from schema \(migration.from) failed and was undone: \(error.message)")
        }
        throw refusal("another process has it open")
    }
}

extension LabelStore {
    /// Finds a project by id or name. Ids take precedence, because the server passes one to its child processes and
    /// another project could be renamed to that number.
    func project(idOrName text: String) async throws -> Project {
        let all = try await projects.all()
        guard let found = all.first(where: { "\($0.id)" == text }) ?? all.first(where: { $0.name == text }) else {
            let names = all.map { "\"\($0.name)\"" }.joined(separator: ", ")
            throw CommandFailure(
                "not_found",
                "project \"\(text)\": there is no such project; "
                    + (names.isEmpty ? "create one first" : "choose from \(names)"))
        }
        return found
    }

    /// Finds a frozen version from command-line arguments.
    ///
    /// - Parameters:
    ///   - version: A name such as `v1`, a tag, or at least the first eight digits of a digest.
    ///   - project: The project's id or name.
    func version(_ version: String, ofProject project: String) async throws -> DatasetVersion {
        let found = try await self.project(idOrName: project)
        // No command reads what an interrupted erasure has left.
        try await operations.finish(in: found.id, through: .erasure, at: .now)
        do {
            return try await versions.version(named: version, of: found.id)
        } catch {
            guard error.code == .notFound else { throw error }
            let history = try await versions.versionHistory(of: found.id)
            let names = history.versions().flatMap { [$0.name] + history.tags(of: $0) }.joined(separator: ", ")
            throw CommandFailure(
                "not_found",
                "version \"\(version)\" of \"\(found.name)\": there is no such version; "
                    + (names.isEmpty ? "freeze one first" : "choose from \(names)"))
        }
    }
}
