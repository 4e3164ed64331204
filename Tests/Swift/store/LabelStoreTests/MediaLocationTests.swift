import LabelStore
import QuorumCore
import ServiceRecords
import Synchronization
import Testing

@Suite("Media location")
struct MediaLocationTests {
    @Test("The first server sets the location, and a move changes it", arguments: Database.variants)
    func settling(database: Database) async throws {
        try await database.withStore { store in
            #expect(try await store.sources.mediaLocation() == "folder")
            #expect(try await store.sources.initialiseMediaLocation("s3://quorum") == "s3://quorum")
            #expect(try await store.sources.initialiseMediaLocation("folder") == "s3://quorum")
            try await store.sources.moveMedia(to: "folder", at: World.now)
            #expect(try await store.sources.mediaLocation() == "folder")
            #expect(try await store.sources.initialiseMediaLocation("s3://quorum") == "folder")
        }
    }

    @Test("Files that predate the setting are in the data folder", arguments: Database.variants)
    func before(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store)
            _ = try await store.sources.addSource(
                World.newSource(7, in: world.project), by: world.admin.id, at: World.now)
            #expect(try await store.sources.initialiseMediaLocation("s3://quorum") == "folder")
        }
    }

    @Test("Files deleted by retention are not reported as missing", arguments: Database.variants)
    func kept(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "1/1", people: 1, chunks: 2)
            let files = try await store.files.recordedFiles()
            #expect(files.count { $0.chunk != nil } == 2 && files.count == 3)
            try await store.sources.changeStorageRules(
                from: .none, to: StorageRules(retention: RetentionRules(mediaDays: 0)), of: world.project.id,
                by: world.admin.id,
                at: World.now)
            try await world.settleAll()
            #expect(try await store.erasure.applyRetention(at: World.now.advanced(by: .seconds(86_400))) == 1)
            #expect(try await store.files.recordedFiles().isEmpty)
        }
    }

    /// Two stores on one database simulate two processes. SQLite uses file locks instead.
    @Test("One process at a time records or removes uploads")
    func oneAtATime() async throws {
        guard Database.variants.contains(.postgres) else { return }
        try await Database.postgres.withLocation { location in
            let stores = [try await LabelStore.open(location), try await LabelStore.open(location)]
            let inside = Counter()
            try await withThrowingTaskGroup(of: Int.self) { group in
                for number in 0..<12 {
                    let store = stores[number % 2]
                    group.addTask {
                        try await store.sources.withBlobLock {
                            let count = inside.enter()
                            // Other work in the same process continues.
                            _ = try await store.accounts.hasUsers()
                            inside.leave()
                            return count
                        }
                    }
                }
                for try await count in group { #expect(count == 1) }
            }
            await #expect(throws: CancellationError.self) {
                try await stores[0].sources.withBlobLock { throw CancellationError() }
            }
            // The lock was released.
            let isFree = try await stores[1].sources.withBlobLock { true }
            #expect(isFree)
            for store in stores { await store.close() }
        }
    }

    private final class Counter: Sendable {
        private let count = Mutex(0)

        func enter() -> Int {
            count.withLock { count in
                count += 1
                return count
            }
        }

        func leave() { count.withLock { $0 -= 1 } }
    }
}
