import Foundation
import LabelStore
import QuorumCore
import Testing

/// A model-based test: random actions run against the store and against `HistoryModel`, which must agree.
@Suite("A task's state follows from its history, whatever the order of events")
struct HistoryModelTests {
    private static let steps = 500
    /// `make test-all` runs four seeds. Set `QUORUM_HISTORIES=100` to run more.
    private static let seeds = 1...UInt64(setting("QUORUM_HISTORIES") ?? (setting("QUORUM_TEST_ALL") == 1 ? 4 : 1))
    /// The number of steps between export checks, which are slow. `QUORUM_EXPORT_EVERY=1` checks after every step.
    private static let exportInterval = setting("QUORUM_EXPORT_EVERY") ?? 20

    private static func setting(_ name: String) -> Int? {
        ProcessInfo.processInfo.environment[name].flatMap { Int($0) }
    }

    @Test(
        "Answers, pauses, experts, groups, predictions, gold, settings, retention, erasure, exports and restores",
        .timeLimit(.minutes(60)), arguments: Database.available, Array(seeds))
    func randomHistory(database: Database, seed: UInt64) async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "quorum-history-\(UUID())")
        defer { try? FileManager.default.removeItem(at: folder) }
        try await database.withLocation { location in
            var history = try await RandomHistory(seed: seed, location: location, folder: folder.path)
            await #expect(throws: Never.self) { try await run(&history) }
            await history.store.close()
        }
    }

    private func run(_ history: inout RandomHistory) async throws {
        for step in 1...Self.steps {
            let action = try await history.step()
            try #require(try await history.matchesModel(), "after step \(step): \(action)")
            if step.isMultiple(of: Self.exportInterval) {
                try #require(try await history.exportsAreUnchanged(), "after step \(step): \(action)")
            }
        }
        #expect(try await history.store.audit.verifyAudit().faults.isEmpty)
    }
}
