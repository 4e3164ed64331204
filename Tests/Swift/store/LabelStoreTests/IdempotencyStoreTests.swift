import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@Suite("Idempotency keys")
struct IdempotencyStoreTests {
    private static let lease = Duration.seconds(60)

    private func attempt(_ claim: String, by user: UserID, key: String = "key") -> IdempotentRequest {
        IdempotentRequest(user: user, keyHash: key, claim: claim)
    }

    private func begin(
        _ store: LabelStore, _ request: IdempotentRequest, fingerprint: String = "one", after: Duration = .zero
    ) async throws -> IdempotencyStatus {
        try await store.accounts.beginRequest(
            request, fingerprint: fingerprint, lease: Self.lease, keeping: .seconds(3600),
            at: World.now.advanced(by: after))
    }

    private func addUser(_ name: String, in store: LabelStore, for request: IdempotentRequest) async throws {
        try await IdempotentRequest.$current.withValue(request) {
            let admin = request.user
            _ = try await store.accounts.createUser(
                name: name, passwordHash: "hash", role: .member, by: admin, at: World.now)
        }
    }

    private func withAdmin(
        _ database: Database, _ body: (LabelStore, UserID) async throws -> Void
    ) async throws {
        try await database.withStore { store in
            let admin = try await store.accounts.createFirstAdmin(name: "Ada", passwordHash: "hash", at: World.now)
            try await body(store, admin.id)
        }
    }

    @Test("A request runs once and its response is stored", arguments: Database.variants)
    func once(database: Database) async throws {
        try await withAdmin(database) { store, admin in
            let first = attempt("a", by: admin)
            #expect(try await begin(store, first) == .claimed)
            #expect(try await begin(store, attempt("b", by: admin)) == .inProgress)
            try await addUser("Bea", in: store, for: first)
            #expect(try await begin(store, attempt("b", by: admin)) == .inProgress)
            try await store.accounts.saveResponse("sealed", for: first)
            #expect(try await begin(store, attempt("b", by: admin)) == .completed("sealed"))
            #expect(try await begin(store, attempt("b", by: admin), fingerprint: "two") == .keyReused)
            #expect(try await begin(store, attempt("c", by: admin, key: "other")) == .claimed)
            let other = try #require(try await store.accounts.users().first { $0.name == "Bea" })
            #expect(try await begin(store, attempt("d", by: other.id)) == .claimed)
            // The key eventually expires.
            #expect(try await begin(store, attempt("e", by: admin), after: .seconds(3600)) == .claimed)
        }
    }

    @Test("A retry takes over from an attempt that died before writing", arguments: Database.variants)
    func takenOver(database: Database) async throws {
        try await withAdmin(database) { store, admin in
            let (slow, second) = (attempt("a", by: admin), attempt("b", by: admin))
            #expect(try await begin(store, slow) == .claimed)
            #expect(try await begin(store, second, after: Self.lease) == .claimed)
            // The first attempt was only slow. Its late writes must have no effect.
            await expectRefusal(.conflict) { try await addUser("Bea", in: store, for: slow) }
            #expect(try await store.accounts.users().map(\.name) == ["Ada"])
            try await addUser("Bea", in: store, for: second)
            try await store.accounts.saveResponse("late", for: slow)
            try await store.accounts.saveResponse("right", for: second)
            #expect(try await begin(store, slow) == .completed("right"))
        }
    }

    @Test("An attempt that died after writing is not repeated", arguments: Database.variants)
    func lostResponse(database: Database) async throws {
        try await withAdmin(database) { store, admin in
            let first = attempt("a", by: admin)
            #expect(try await begin(store, first) == .claimed)
            try await addUser("Bea", in: store, for: first)
            try await store.accounts.abandonRequest(first)
            #expect(try await begin(store, attempt("b", by: admin), after: Self.lease) == .responseLost)
        }
    }

    @Test("An attempt that changed nothing can be retried immediately", arguments: Database.variants)
    func abandonedAttempt(database: Database) async throws {
        try await withAdmin(database) { store, admin in
            let first = attempt("a", by: admin)
            #expect(try await begin(store, first) == .claimed)
            await expectRefusal(.conflict) { try await addUser("Ada", in: store, for: first) }
            try await store.accounts.abandonRequest(first)
            #expect(try await begin(store, attempt("b", by: admin)) == .claimed)
        }
    }

    @Test("Erasing a user deletes their keys", arguments: Database.variants)
    func erased(database: Database) async throws {
        try await withAdmin(database) { store, admin in
            let bea = try await store.accounts.createUser(
                name: "Bea", passwordHash: "hash", role: .member, by: admin, at: World.now)
            #expect(try await begin(store, attempt("a", by: bea.id)) == .claimed)
            _ = try await store.erasure.erase(userNamed: "Bea", at: World.now)
            #expect(try await begin(store, attempt("b", by: bea.id)) == .claimed)
        }
    }
}
