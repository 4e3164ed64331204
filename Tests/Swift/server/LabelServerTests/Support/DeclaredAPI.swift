import Foundation
import Hummingbird
import LabelStore
import Logging
import MediaStorage

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker

/// The server's endpoint declarations and routes, for inspection only: their database is already closed.
struct DeclaredAPI {
    let controllers: [any Controller]
    /// Everything that the router serves, as `METHOD /path`, without the generated HEAD routes.
    let routes: [String]

    var endpoints: [Endpoint] { controllers.flatMap(\.endpoints) }

    init() async throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)").path
        let settings = ServerSettings(work: WorkerSettings(data: folder, executable: "/none"), pages: nil)
        try Server.prepare(settings)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let store = try await LabelStore.empty(inDataFolder: folder)
        let data = DataDirectory(path: folder)
        let media = FolderMediaStore(path: folder)
        let logger = Logger(label: "test")
        let metrics = RequestMetrics()
        controllers = buildControllers(
            settings, store: store, setUp: SetupService(store: store, data: data), data: data,
            media: media, blobs: BlobStore(data: data, media: media, store: store),
            feed: ProjectFeed(store: store, timing: .default, logger: logger), metrics: metrics, spans: nil,
            logger: logger, onJobQueued: {})
        let router = buildRouter(settings, store: store, controllers: controllers, metrics: metrics, isTracing: false)
        routes = router.routes.filter { $0.method != .head }.map(\.description)
        await store.close()
    }
}
