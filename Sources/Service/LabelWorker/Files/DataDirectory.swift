import Foundation
package import LabelServices
import LabelStore
import MediaStorage
import QuorumCore
package import ServiceRecords

/// The layout of a server's data folder. No path in it is built from user input.
package struct DataDirectory: Sendable {
    package let path: String

    package init(path: String) { self.path = path }

    package var database: String { path + "/quorum.sqlite" }
    /// A file whose presence says that a server has used the folder with PostgreSQL, so that `database` is outdated.
    var outdatedMarker: String { database + "-outdated" }
    /// The file that servers lock: exclusively with SQLite, shared with PostgreSQL.
    var lock: String { path + "/lock" }
    /// The file on which every process that uses the folder holds a shared lock.
    var usageLock: String { path + "/presence" }
    package var setUpToken: String { path + "/setup-token" }
    /// The secret that encrypts the keys of models, unless the settings give one.
    package var secretKey: String { path + "/secret-key" }
    /// Resumable uploads in progress.
    package var uploads: String { path + "/uploads" }
    /// Temporary files. The first process to start empties this folder.
    package var temporary: String { path + "/tmp" }

    /// The bytes of an upload received so far.
    package func upload(_ id: UploadID) -> String { "\(uploads)/\(id)" }
    /// An empty file that marks an upload as complete. From then on a blob may share its bytes, so they must not
    /// change.
    package func completionMarker(of id: UploadID) -> String { "\(uploads)/\(id).whole" }

    /// Removes an upload's data and its completion marker.
    package func removeFiles(of id: UploadID) throws {
        for path in [upload(id), completionMarker(of: id)] {
            guard unlink(path) == 0 || errno == ENOENT else { throw CocoaError(.fileWriteUnknown) }
        }
    }

    func blobLock(_ key: String) -> String { "\(path)/locks/\(key)" }

    /// Whether a server or a worker has run in the folder.
    package var isInitialised: Bool { access(usageLock, F_OK) == 0 }

    /// - Throws: `ServerError` unless the folder is initialised, or has a database as a restored one does.
    package func check() throws(ServerError) {
        guard isInitialised || access(database, F_OK) == 0 else {
            throw ServerError(
                .dataFolder,
                "\(path) is not a data folder; start quorum serve first, and pass the same folder with "
                    + "\(option: .data)."
            )
        }
    }

    /// Creates the folder and its subfolders with mode 0700.
    package func prepare() throws(ServerError) {
        let folders =
            [path, uploads, temporary, path + "/locks"] + MediaKey.dataPrefixes.map { "\(path)/\($0.dropLast())" }
        for folder in folders {
            do {
                try FileManager.default.createDirectory(
                    atPath: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
            } catch {
                throw ServerError(
                    .dataFolder,
                    "The data folder \(folder) cannot be created (\(error.localizedDescription)); "
                        + "choose a writable folder with \(option: .data).")
            }
        }
        guard access(path, W_OK | X_OK) == 0 else {
            throw ServerError(
                .dataFolder,
                "The data folder \(path) cannot be written; make it writable or choose another with \(option: .data).")
        }
    }

    /// Removes temporary files that have not been modified for `age`. Resumable folders are left to `WorkFolderSweep`.
    func removeTemporaryFiles(olderThan age: Duration) {
        let cutoff = Date(timeIntervalSinceNow: -Double(age.components.seconds))
        for name in (try? FileManager.default.contentsOfDirectory(atPath: temporary)) ?? [] {
            guard Self.resumingJob(of: name) == nil else { continue }
            let path = "\(temporary)/\(name)"
            let attributes = try? FileManager.default.attributesOfItem(atPath: path)
            let modified = attributes?[.modificationDate] as? Date ?? .distantPast
            if modified <= cutoff { try? FileManager.default.removeItem(atPath: path) }
        }
    }
}
