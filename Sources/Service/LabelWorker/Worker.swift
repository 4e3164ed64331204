import LabelServices
import LabelStore
package import Logging
package import ServiceLifecycle
import UnixSignals

/// A process that runs background jobs without serving HTTP.
package enum Worker {
    /// How long to wait for a server to create the data folder and migrate the database.
    private static let startupTimeout: Duration = .seconds(60)

    /// Runs jobs until the process receives SIGTERM or SIGINT.
    ///
    /// - Parameter announce: Called once the worker starts polling for jobs.
    package static func run(
        _ settings: WorkerSettings, logger: Logger, announce: @escaping @Sendable () -> Void
    ) async throws {
        let data = DataDirectory(path: settings.data)
        do {
            try await openStore(settings, data: data, logger: logger).closing { database in
                try await settings.checkBeforeStarting()
                if !data.isInitialised || settings.isStateless { try data.prepare() }
                let lock = try DataLock(data, as: .worker)
                defer { withExtendedLifetime(lock) {} }
                try await settings.withMedia(of: database, logger: logger) { store, media in
                    let work = BackgroundWork(settings, store: store, media: media, logger: logger)
                    announce()
                    try await settings.run(work.services, logger: logger)
                }
            }
        } catch {
            throw ServerError(error)
        }
    }

    /// Waits for a server's database and opens it. A worker never creates or migrates one, because a server of another
    /// version may be using it.
    private static func openStore(
        _ settings: WorkerSettings, data: DataDirectory, logger: Logger
    ) async throws -> LabelStore {
        let deadline = ContinuousClock.now + startupTimeout
        var hasLogged = false
        while true {
            do {
                if !settings.isStateless { try data.check() }
                // Opening an SQLite file would create it.
                guard try await settings.location.schemaState() != .missing else { throw settings.missingDatabaseError }
                return try await LabelStore.open(settings.location, migrating: false)
            } catch {
                guard ContinuousClock.now < deadline else { throw error }
                if !hasLogged { logger.notice("Waiting for a server", metadata: ["reason": "\(error)"]) }
                hasLogged = true
                try await Task.sleep(for: .seconds(1))
            }
        }
    }
}

extension WorkerSettings {
    fileprivate var missingDatabaseError: ServerError {
        let variable = StoreLocation.environmentVariable
        return ServerError(
            .database,
            database == nil
                ? "\(data) has no database. If its server uses PostgreSQL, pass the URL with --database or \(variable)."
                : "The PostgreSQL database is empty; start quorum serve first, or check --database and \(variable).")
    }

    /// Runs the services until the process receives SIGTERM or SIGINT.
    package func run(_ services: [any Service], logger: Logger) async throws {
        var configuration = ServiceGroupConfiguration(
            services: services.map { NamedService($0) }, gracefulShutdownSignals: [.sigterm, .sigint], logger: logger)
        configuration.maximumGracefulShutdownDuration = shutdownDeadline
        configuration.maximumCancellationDuration = .seconds(10)
        try await ServiceGroup(configuration: configuration).run()
    }
}
