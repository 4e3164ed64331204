import Foundation
import Testing

/// Starting and stopping `quorum serve`.
@Suite struct ServeCommandTests {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)").path

    @Test func startsOncePerDataFolderAndStopsGracefully() throws {
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let server = try ServeProcess(data: folder)
        let port = try server.port()
        #expect(port > 0)
        #expect(server.printed.contains("/setup?token="))

        let second = try ServeProcess(data: folder).end()
        #expect(second.code == 2)
        #expect(second.errors.contains("in use by another server"))
        let samePort = try ServeProcess(data: folder + "-other", port: port).end()
        defer { try? FileManager.default.removeItem(atPath: folder + "-other") }
        #expect(samePort.code == 2)
        #expect(samePort.errors.contains("Port \(port)"))

        #expect(server.end(signal: SIGTERM).code == 0)
        let again = try ServeProcess(data: folder)
        #expect(try again.port() > 0)
        #expect(again.end(signal: SIGINT).code == 0)
    }

    @Test func cleansUpAfterACrash() throws {
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let first = try ServeProcess(data: folder)
        #expect(try first.port() > 0)
        _ = first.end(signal: SIGKILL)
        try Data("half".utf8).write(to: URL(fileURLWithPath: folder + "/tmp/upload-half"))
        let second = try ServeProcess(data: folder)
        #expect(try second.port() > 0)
        // The running server keeps files of its own there for a moment.
        #expect(!FileManager.default.fileExists(atPath: folder + "/tmp/upload-half"))
        #expect(second.end(signal: SIGTERM).code == 0)
    }

    @Test func unusableAddressesAreReported() throws {
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let unknown = try ServeProcess(data: folder, more: ["--host", "nowhere.invalid"]).end()
        #expect(unknown.code == 2)
        #expect(unknown.errors.contains("nowhere.invalid is not a known host"))
    }
}
