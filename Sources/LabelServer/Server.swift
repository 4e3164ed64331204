import Glibc
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
package import Logging
import MediaStorage
import NIOCore
package import OTLPTracing
import ServiceLifecycle
import UnixSignals

/// A server process: its data folder, database, jobs and HTTP service, started and stopped together.
package enum Server {
    /// Serves requests until the process receives SIGTERM or SIGINT.
    ///
    /// - Parameters:
    ///   - spans: The queue for trace spans, or nil if tracing is off.
    ///   - announce: Called once the server accepts requests.
    package static func run(
        _ settings: ServerSettings, spans: SpanQueue?, logger: Logger,
        announce: @escaping @Sendable (ServerAddress) -> Void
    ) async throws {
        OpenFileLimit.raise()
        let data = DataDirectory(path: settings.work.data)
        try prepare(settings)
        let lock = try DataLock(data, as: settings.work.database == nil ? .soleServer : .server)
        defer { withExtendedLifetime(lock) {} }
        let database = try await LabelStore.open(settings.work.location)
        let media = settings.work.openMedia()
        let revocations = RevocationFiles(media, data)
        let store = database.publishingRevocations(to: revocations)
        do {
            try await settings.work.validateMedia(with: store, media: media)
            try await RevocationSync(store: store, files: revocations, logger: logger).reconcileAtStartup()
            await media.logIfInaccessible(to: logger)
            try await serve(
                settings, data: data, store: store, media: media, spans: spans, logger: logger, announce: announce)
        } catch {
            await media.close()
            await store.close()
            throw ServerError(error, settings: settings)
        }
        await media.close()
        await store.close()
    }

    /// Creates the data folder.
    package static func prepare(_ settings: ServerSettings) throws {
        try DataDirectory(path: settings.work.data).prepare()
    }

    private static func serve(
        _ settings: ServerSettings, data: DataDirectory, store: LabelStore, media: any MediaStore,
        spans: SpanQueue?, logger: Logger, announce: @escaping @Sendable (ServerAddress) -> Void
    ) async throws {
        let setUp = SetupService(store: store, data: data)
        let token = try await setUp.tokenIfNeeded()
        let application = buildApplication(
            settings, store: store, media: media, setUp: setUp, spans: spans, logger: logger
        ) { port in
            announce(ServerAddress(host: settings.host, port: port, setUpToken: token))
        }
        var configuration = ServiceGroupConfiguration(
            services: [application], gracefulShutdownSignals: [.sigterm, .sigint], logger: logger)
        configuration.maximumGracefulShutdownDuration = settings.work.shutdownDeadline
        configuration.maximumCancellationDuration = .seconds(10)
        try await ServiceGroup(configuration: configuration).run()
    }
}

extension ServerError {
    /// Explains why the server cannot listen on its address, or else what stopped it.
    fileprivate init(_ error: any Error, settings: ServerSettings) {
        switch error {
        case let error as IOError where error.errnoCode == EADDRINUSE:
            self.init(
                .addressInUse,
                "Port \(settings.port) of \(settings.host) is in use by another program; "
                    + "stop that program, or choose another port with --port.")
        case let error as IOError where error.errnoCode == EACCES:
            self.init(
                .address, "This user may not bind port \(settings.port); choose one above 1023 with --port.")
        case let error as IOError where error.errnoCode == EADDRNOTAVAIL:
            self.init(.address, "\(settings.host) is not an address of this machine; give another with --host.")
        case is SocketAddressError.UnknownHost:
            self.init(.address, "\(settings.host) is not a known host; give an address of this machine with --host.")
        default: self.init(error)
        }
    }
}
