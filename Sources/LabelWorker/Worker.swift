import LabelServices
import LabelStore
package import Logging
import MediaStorage
import ServiceLifecycle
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
        if settings.isStateless { try data.prepare() }
        do {
            let store = try await openStore(settings, data: data, logger: logger)
            do {
                let lock = try DataLock(data, as: .worker)
                defer { withExtendedLifetime(lock) {} }
                let media = settings.openMedia()
                let revocations = RevocationFiles(media, data)
                let store = store.publishingRevocations(to: revocations)
                do {
                    try await settings.validateMedia(with: store, media: media)
                    try await RevocationSync(store: store, files: revocations, logger: logger).reconcileAtStartup()
                    try await runServices(
                        settings, store: store, media: media, logger: logger, announce: announce)
                } catch {
                    await media.close()
                    throw error
                }
                await media.close()
            } catch {
                await store.close()
                throw error
            }
            await store.close()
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
                return try await LabelStore.open(settings.location, migrating: false)
            } catch {
                guard ContinuousClock.now < deadline else { throw error }
                if !hasLogged { logger.notice("Waiting for a server", metadata: ["reason": "\(error)"]) }
                hasLogged = true
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    private static func runServices(
        _ settings: WorkerSettings, store: LabelStore, media: any MediaStore, logger: Logger,
        announce: @Sendable () -> Void
    ) async throws {
        await media.logIfInaccessible(to: logger)
        let work = BackgroundWork(settings, store: store, media: media, logger: logger)
        var configuration = ServiceGroupConfiguration(
            services: work.services, gracefulShutdownSignals: [.sigterm, .sigint],
            logger: logger)
        configuration.maximumGracefulShutdownDuration = settings.shutdownDeadline
        configuration.maximumCancellationDuration = .seconds(10)
        announce()
        try await ServiceGroup(configuration: configuration).run()
    }
}
