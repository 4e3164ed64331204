import QuorumCore
import Testing

@testable import LabelStore

struct SQLiteJournalTests {
    @Test func aWriteWhoseJournalOutgrowsMemoryIsRolledBack() async throws {
        try await Database.sqlite.withStore { store in
            try await store.audit.writeStatement("CREATE TABLE wide AS SELECT hex(zeroblob(1000000)) AS digits")
            let error = await #expect(throws: StoreError.self) {
                try await store.audit.write { (db) throws(StoreError) -> Int in
                    try db.run("UPDATE wide SET digits = replace(digits, '0', '1')")
                    throw StoreError(.conflict, "Undo it.")
                }
            }
            #expect(error?.code == .conflict)
            let isIntact = try await store.audit.readExists("SELECT 1 FROM wide WHERE digits = hex(zeroblob(1000000))")
            #expect(isIntact)
        }
    }
}
