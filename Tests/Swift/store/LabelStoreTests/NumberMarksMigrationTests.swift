import QuorumCore
import ServiceRecords
import Testing

@testable import LabelStore

@Suite("Migrating answers whose keys lack the sign of a number")
struct NumberMarksMigrationTests {
    /// Stores the keys as schema 44 had them, and migrates again.
    private func migrateOldKeys(_ store: LabelStore) async throws {
        try await store.audit.write { (db) throws(StoreError) in
            for table in ["annotation", "consensus", "gold"] {
                try db.run("UPDATE \(table) SET answer_key = REPLACE(answer_key, '-', '')")
            }
            try Schema.v45NumberMarks(db)
        }
    }

    @Test("An earlier -5 matches a new -5, but not a new 5", arguments: Database.variants)
    func openTasks(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "2/3", chunks: 1)
            try await world.answer(world.people[0], "It was -5.")
            try await migrateOldKeys(store)
            #expect(try await world.answer(world.people[1], "it was 5")?.taskState == .open)
            #expect(try await world.answer(world.people[2], "it was -5")?.taskState == .settled)
        }
    }

    @Test("A settled task stays as it is", arguments: Database.variants)
    func settledTasks(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "2/3", chunks: 1)
            try await world.settleAll(with: "It was -5.")
            try await migrateOldKeys(store)
            let detail = try await store.review.task(world.tasks[0].id)
            #expect(detail.consensus?.label == "It was -5." && detail.consensus?.key == "it was 5")
            #expect(detail.annotations.map(\.key) == ["it was 5", "it was 5"])
        }
    }

    @Test("Gold answers get their signs back", arguments: Database.variants)
    func gold(database: Database) async throws {
        try await database.withStore { store in
            let task = try await World.make(in: store, chunks: 1).tasks[0].id
            try await store.audit.write { (db) throws(StoreError) in
                try db.run("UPDATE task SET gold = 1, turn = 0 WHERE id = $1", task)
                try db.run("INSERT INTO gold (task, answer, answer_key, created_at) VALUES ($1, '-5', '-5', 0)", task)
            }
            try await migrateOldKeys(store)
            let key = try await store.audit.read { (db) throws(StoreError) in
                try db.one("SELECT answer_key FROM gold").decode(String.self)
            }
            #expect(key == "-5")
        }
    }
}
