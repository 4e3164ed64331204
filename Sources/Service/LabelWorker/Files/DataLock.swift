package import LabelServices
import QuorumCore

/// Locks a data folder for the lifetime of this object.
///
/// A server on SQLite excludes other servers but not workers. Servers on PostgreSQL can share the folder.
package final class DataLock: Sendable {
    package enum Use {
        /// A server on SQLite, or a command that must not run alongside a server.
        case soleServer
        /// One of any number of servers on PostgreSQL.
        case server
        case worker
    }

    /// Keeps conflicting servers out. Workers do not take it.
    private let serverLock: FileLock?
    /// Shared by all processes, so that a starting process can tell whether it is the only one.
    private let usageLock: FileLock

    /// Takes the lock and removes abandoned temporary files.
    ///
    /// - Throws: `ServerError` if another server holds a conflicting lock.
    package init(_ data: DataDirectory, as use: Use) throws(ServerError) {
        serverLock =
            switch use {
            case .soleServer: try Self.acquireServerLock(data, .exclusive)
            case .server: try Self.acquireServerLock(data, .shared)
            case .worker: nil
            }
        usageLock = try Self.acquireUsageLock(data)
    }

    /// The first process removes all temporary files. Later ones remove only day-old files, since newer ones may be in
    /// use.
    private static func acquireUsageLock(_ data: DataDirectory) throws(ServerError) -> FileLock {
        guard let exclusive = try FileLock(data.usageLock, .exclusive) else {
            // This waits at most until the first process has cleaned up and downgraded its lock.
            let shared = try FileLock(sharing: data.usageLock)
            data.removeTemporaryFiles(olderThan: .seconds(86_400))
            return shared
        }
        data.removeTemporaryFiles(olderThan: .zero)
        exclusive.downgrade()
        return exclusive
    }

    private static func acquireServerLock(_ data: DataDirectory, _ mode: FileLock.Mode) throws(ServerError) -> FileLock
    {
        guard let lock = try FileLock(data.lock, mode) else {
            let holder = FileLock.processID(in: data.lock).map { " (process \($0))" } ?? ""
            throw ServerError(
                .dataFolderInUse,
                "The data folder \(data.path) is in use by another server\(holder); stop it, choose another folder "
                    + "with \(option: .data), or have all servers use one PostgreSQL database.")
        }
        lock.writeProcessID()
        return lock
    }
}
