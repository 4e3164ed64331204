import Foundation
package import LabelServices
package import LabelStore
package import Logging
package import MediaStorage
import QuorumCore

extension WorkerSettings {
    /// Whether all state is in PostgreSQL and remote storage, so that a worker does not need the server's data folder.
    var isStateless: Bool { database != nil && media != .folder }

    /// Calls `body` with a database that logs its revocations and with the media store, once both are fit for use.
    package func withMedia(
        of database: LabelStore, logger: Logger, _ body: (LabelStore, any MediaStore) async throws -> Void
    ) async throws {
        try await media.withStore(dataFolder: data) { media in
            let revocations = RevocationFiles(media, DataDirectory(path: data))
            let store = database.publishingRevocations(to: revocations)
            if self.database != nil { try await DataDirectory(path: data).checkNothingIsLeftBehind(by: store) }
            try await validateMedia(with: store, media: media)
            if self.database != nil { DataDirectory(path: data).markDatabaseAsOutdated(logger: logger) }
            if let encoding = try await store.unsuitableEncoding() {
                let remedy =
                    "stop the service, and restore a pg_dump into a database from "
                    + "createdb --encoding=UTF8 --locale=C --template=template0"
                logger.warning(
                    "The database is not UTF-8, so searches miss letters beyond ASCII",
                    metadata: ["encoding": "\(encoding)", "remedy": "\(remedy)"])
            }
            try await RevocationSync(store: store, files: revocations, logger: logger).reconcileAtStartup()
            do {
                try await media.check()
                try await store.catchUp(with: media)
            } catch {
                // Startup continues, because much of the service needs no files.
                logger.error(
                    "The media storage is not accessible", metadata: ["media": "\(media.name)", "error": "\(error)"])
            }
            try await body(store, media)
        }
    }

    /// Checks that the configured media store is the one that belongs to this database.
    ///
    /// - Throws: `ServerError` if the database records another location or another deployment owns the files;
    ///   `StoreError`.
    private func validateMedia(with store: LabelStore, media mediaStore: any MediaStore) async throws {
        // Claim the storage before recording its location, so that a rejected location is never saved.
        let expectedLocation = try await store.sources.mediaLocation(orNew: media.name)
        if expectedLocation == media.name { try await claim(mediaStore, of: store) }
        try checkMediaLocation(try await store.sources.initialiseMediaLocation(media.name))
    }

    /// - Throws: `ServerError` unless the location that the database records is the configured one.
    func checkMediaLocation(_ recorded: String) throws(ServerError) {
        guard recorded == media.name else {
            let displayNames = [SourceStore.mediaFolder: "the data folder"]
            throw ServerError(
                .media,
                "This database's files are stored in \(displayNames[recorded] ?? recorded), not in "
                    + "\(displayNames[media.name] ?? media.name); correct \(option: .media) or QUORUM_MEDIA, or move "
                    + "them with quorum media move.")
        }
    }

    /// Two deployments in one location would overwrite each other's files. An unreachable store does not prevent
    /// startup; maintenance checks it later.
    private func claim(_ mediaStore: any MediaStore, of store: LabelStore) async throws {
        let blobs = BlobStore(data: DataDirectory(path: data), media: mediaStore, store: store)
        let ownership: MediaOwner.Ownership
        do {
            ownership = try await MediaOwner(blobs, location: media.name).renewOrClaim(surveying: false)
        } catch is MediaError {
            return
        }
        try await check(ownership, of: mediaStore, for: store)
    }

    /// - Throws: `ServerError` with the likely cause if the database may not use the files.
    func check(_ ownership: MediaOwner.Ownership, of mediaStore: any MediaStore, for store: LabelStore) async throws {
        if case .foreign = ownership, try await store.isUnused() { throw emptyDatabaseError(for: mediaStore) }
        if case .foreign(let marker) = ownership, database != nil, DataDirectory(path: data).hasCurrentSQLiteFile,
            try await marker.deployment == store.sources.ownershipRecord()?.deployment
        {
            throw DataDirectory(path: data).changedSinceMoveError
        }
        if let error = ownership.ownershipError(at: mediaStore.name) { throw error }
    }

    /// The error for an empty database beside the files of a service. That service's database is usually elsewhere.
    func emptyDatabaseError(for mediaStore: any MediaStore) -> ServerError {
        let file = DataDirectory(path: data).database
        let cause =
            if database == nil {
                "there is no database with data at \(file). If the service uses PostgreSQL, pass its URL with --database "
                    + "or \(StoreLocation.environmentVariable). Otherwise put that file back, or restore a backup"
            } else if FileManager.default.fileExists(atPath: file) {
                "the PostgreSQL database is empty. To use \(file), leave out --database and "
                    + "\(StoreLocation.environmentVariable). To move it, run quorum database move. Otherwise check "
                    + "the URL, or load your dump first"
            } else {
                "the PostgreSQL database is empty. Check the URL in --database or "
                    + "\(StoreLocation.environmentVariable), or load your dump first"
            }
        let takeover =
            mediaStore.isRemote ? " To replace the other one, restore its backup and run quorum media claim." : ""
        return ServerError(
            .media,
            "The files in \(mediaStore.name) belong to an existing service, but \(cause). "
                + "To start a new service, give it its own location.\(takeover)")
    }
}

extension LabelStore {
    /// Adjusts a database to a storage that has changed without it, as it has for one that was restored.
    func catchUp(with media: any MediaStore) async throws {
        try await files.forgetSizesOfRegeneratedFiles()
        try await captions.uploads().concurrentForEach(limit: 16) { sha256 in
            guard try await media.entry(MediaKey.blob(sha256)) == nil else { return }
            try await captions.forgetUpload(sha256, at: .now)
        }
    }

    /// Whether the database has neither been set up nor owned any storage.
    func isUnused() async throws -> Bool {
        if try await accounts.hasUsers() { return false }
        return try await sources.ownershipRecord() == nil
    }
}

extension MediaOwner.Ownership {
    /// The error that forbids using the files at `location`; nil if they may be used.
    package func ownershipError(at location: String) -> ServerError? {
        switch self {
        case .own, .unmarked: return nil
        case .unreadable:
            return ServerError(
                .media,
                "\(MediaKey.owner) in \(location) is damaged or from a newer version of Quorum, so the owner of the "
                    + "files is unknown. If they belong to this service, run quorum media claim --yes.")
        case .foreign(let marker):
            let owner =
                marker.isContested ? "two services, one a copy of the other," : "another service (\(marker.deployment))"
            return ServerError(
                .media,
                "The files in \(location) were claimed by \(owner) at \(marker.at). Give this service its own "
                    + "location. If it replaces the other one, shut that down permanently and run quorum media claim.")
        }
    }
}
