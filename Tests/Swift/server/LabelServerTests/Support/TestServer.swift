import Foundation
import Hummingbird
import HummingbirdTesting
import LabelServices
import LabelStore
import LabelWorker
import Logging
import MediaStorage

@testable import LabelServer

/// Runs a server and its job workers on a free port, with an empty data folder.
struct TestServer {
    static let adminPassword = "correct horse battery"

    /// Calls `body` with an unauthenticated client and the setup token.
    static func run(
        configure: (inout ServerSettings) -> Void = { _ in },
        _ body: @Sendable (Caller, _ setUpToken: String) async throws -> Void
    ) async throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: folder) }
        let pages = folder.appendingPathComponent("static")
        try FileManager.default.createDirectory(at: pages, withIntermediateDirectories: true)
        try Data("<!doctype html><title>Projects</title>".utf8).write(to: pages.appendingPathComponent("index.html"))
        try Data("body { margin: 0 }".utf8).write(to: pages.appendingPathComponent("site.css"))

        var settings = ServerSettings(
            work: WorkerSettings(data: folder.appendingPathComponent("data").path, executable: executable),
            pages: pages.path)
        settings.port = 0
        // The client does not reconnect, and on a busy machine a test can wait minutes for a thread.
        settings.idleSeconds = 3600
        settings.passwordCost = PasswordCost(logRounds: 4, blockSize: 8, parallelism: 1)
        configure(&settings)
        let fixed = settings
        try Server.prepare(fixed)
        let store = try await LabelStore.empty(inDataFolder: fixed.work.data)
        let setUp = SetupService(store: store, dataFolder: fixed.work.data)
        let token = try await setUp.tokenIfNeeded() ?? ""
        var logger = Logger(label: "test") { StreamLogHandler.standardError(label: $0) }
        logger.logLevel = .error
        let application = buildApplication(
            fixed, store: store, media: FolderMediaStore(path: fixed.work.data), setUp: setUp, logger: logger)
        do {
            try await application.test(.live) { live in
                // The default client times out after a few seconds, which is too short on a busy machine.
                let client = TestClient(
                    host: "localhost", port: live.port ?? 0, configuration: .init(timeout: .seconds(300)))
                client.connect()
                do {
                    try await body(Caller(client: client, data: fixed.work.data), token)
                } catch {
                    try? await client.shutdown()
                    throw error
                }
                try await client.shutdown()
            }
        } catch {
            await store.close()
            throw error
        }
        await store.close()
    }

    /// Completes the setup and calls `body` with the admin.
    static func run(
        configure: (inout ServerSettings) -> Void = { _ in }, asAdmin body: @Sendable (Caller) async throws -> Void
    ) async throws {
        try await run(configure: configure) { visitor, token in
            let response = try await visitor.post(
                "setup", ["token": .text(token), "name": "Ada", "password": .text(adminPassword)])
            try await body(visitor.with(token: response.json["token"].text))
        }
    }

    /// The `quorum` program, which is built beside the tests.
    static var executable: String {
        let own = (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? ""
        let beside = URL(fileURLWithPath: CommandLine.arguments[0]).deletingLastPathComponent().path + "/quorum"
        let besideTests = URL(fileURLWithPath: own).deletingLastPathComponent().path + "/quorum"
        return FileManager.default.isExecutableFile(atPath: besideTests) ? besideTests : beside
    }
}
