import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@Suite("Accounts in the store")
struct AccountStoreTests {
    private let now = World.now

    @Test("The first admin can be created only once", arguments: Database.variants)
    func firstAdmin(database: Database) async throws {
        try await database.withStore { store in
            #expect(try await !store.accounts.hasUsers())
            let admin = try await store.accounts.createFirstAdmin(name: "Ada", passwordHash: "h", at: now)
            #expect(admin.role == .admin)
            #expect(try await store.accounts.hasUsers())
            await expectRefusal(.conflict) {
                _ = try await store.accounts.createFirstAdmin(name: "Eve", passwordHash: "h", at: now)
            }
            #expect(try await store.accounts.users() == [admin])
        }
    }

    @Test("Only one of many concurrent setups succeeds", arguments: Database.variants)
    func firstAdminRace(database: Database) async throws {
        try await database.withStore { store in
            let winners = await withTaskGroup(of: Bool.self) { group in
                for number in 0..<8 {
                    group.addTask {
                        (try? await store.accounts.createFirstAdmin(
                            name: "a\(number)", passwordHash: "h", at: World.now)) != nil
                    }
                }
                return await group.reduce(0) { $0 + ($1 ? 1 : 0) }
            }
            let users = try await store.accounts.users()
            #expect(winners == 1)
            #expect(users.count == 1)
        }
    }

    @Test("User names are unique ignoring case", arguments: Database.variants)
    func names(database: Database) async throws {
        try await database.withStore { store in
            let admin = try await store.accounts.createFirstAdmin(name: "Ada", passwordHash: "secret", at: now)
            await expectRefusal(.conflict, mentioning: "ADA") {
                _ = try await store.accounts.createUser(
                    name: "ADA", passwordHash: "h", role: .member, by: admin.id, at: now)
            }
            let found = try #require(try await store.accounts.credentials(of: "aDA"))
            #expect(found.user == admin)
            #expect(found.passwordHash == "secret")
            #expect(try await store.accounts.credentials(of: "Bob") == nil)
        }
    }

    @Test("A session lasts until it expires or is deleted", arguments: Database.variants)
    func sessions(database: Database) async throws {
        try await database.withStore { store in
            let admin = try await store.accounts.createFirstAdmin(name: "Ada", passwordHash: "h", at: now)
            let end = now.advanced(by: .seconds(10))
            try await store.accounts.createSession(tokenHash: "t", user: admin.id, expiresAt: end, at: now)
            func user(_ hash: String, at: Timestamp) async throws -> User? {
                try await store.accounts.authorization(of: .session(hash: hash), to: nil, at: at)?.user
            }
            #expect(try await user("t", at: now) == admin)
            #expect(try await user("u", at: now) == nil)
            #expect(try await user("t", at: end) == nil)
            try await store.accounts.deleteSession(tokenHash: "t", of: admin.id, at: now)
            #expect(try await user("t", at: now) == nil)
            let events = try await store.audit.auditEvents(after: 0, limit: 10)
            #expect(events.map(\.action) == ["user.created", "session.opened", "session.closed"])
        }
    }

    @Test("A login verified against a replaced password gets no session", arguments: Database.variants)
    func changedPassword(database: Database) async throws {
        try await database.withStore { store in
            let admin = try await store.accounts.createFirstAdmin(name: "Ada", passwordHash: "old", at: now)
            let end = now.advanced(by: .seconds(10))
            try await store.accounts.createSession(
                tokenHash: "own", user: admin.id, provenBy: "old", expiresAt: end, at: now)
            try await store.accounts.changePassword(of: admin.id, from: "old", to: "new", keeping: "own", at: now)
            await expectRefusal(.conflict) {
                try await store.accounts.createSession(
                    tokenHash: "late", user: admin.id, provenBy: "old", expiresAt: end, at: now)
            }
            await expectRefusal(.conflict) {
                try await store.accounts.changePassword(of: admin.id, from: "old", to: "third", keeping: "own", at: now)
            }
            let own = try await store.accounts.authorization(of: .session(hash: "own"), to: nil, at: now)
            let late = try await store.accounts.authorization(of: .session(hash: "late"), to: nil, at: now)
            #expect(own != nil && late == nil)
        }
    }

    @Test("Text with NUL is rejected, not truncated", arguments: Database.variants)
    func nul(database: Database) async throws {
        try await database.withStore { store in
            await expectRefusal(.invalid, mentioning: "NUL") {
                _ = try await store.accounts.createFirstAdmin(name: "A\0da", passwordHash: "h", at: now)
            }
            let hasUsers = try await store.accounts.hasUsers()
            #expect(!hasUsers)
        }
    }

    @Test("Actions are logged in a hash chain", arguments: Database.variants)
    func audit(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "2/3", people: 2, chunks: 1)
            for person in world.people { try await world.answer(person, "Yes") }
            _ = try await world.freeze()
            let events = try await store.audit.auditEvents(after: 0, limit: 1000)
            #expect(events.map(\.sequence) == (1...events.count).map(Int64.init))
            #expect(try await store.audit.verifyAudit().faults.isEmpty)
            for action in [
                "user.created", "project.created", "source.added", "source.chunked", "annotation.submitted",
                "task.settled", "version.frozen",
            ] {
                #expect(events.contains { $0.action == action }, "\(action)")
            }
        }
    }
}
