import LabelStore
import QuorumCore
import ServiceRecords
import Testing

/// At least one admin can always log in.
@Suite("The last admin")
struct LastAdminTests {
    private let now = World.now

    private func admins(_ names: [String], in store: LabelStore) async throws -> [User] {
        let first = try await store.accounts.createFirstAdmin(name: names[0], passwordHash: "h", at: now)
        var admins = [first]
        for name in names.dropFirst() {
            admins.append(
                try await store.accounts.createUser(name: name, passwordHash: "h", role: .admin, by: first.id, at: now))
        }
        return admins
    }

    @Test("Admins who cannot log in do not count", arguments: Database.variants)
    func disabledOnesDoNotCount(database: Database) async throws {
        try await database.withStore { store in
            let both = try await admins(["Ada", "Bea"], in: store)
            let (ada, bea) = (both[0], both[1])
            try await store.accounts.disable(bea.id, at: now)
            await expectRefusal(.conflict, mentioning: "quorum user reset") {
                _ = try await store.erasure.erase(userNamed: "Ada", at: now)
            }
            await expectRefusal(.conflict) { try await store.accounts.disable(ada.id, at: now) }
            // A disabled admin can be erased, and so can Ada once another admin can log in.
            _ = try await store.accounts.resetPassword(of: bea.id, to: "h", at: now)
            _ = try await store.erasure.erase(userNamed: "Ada", at: now)
            let left = try await store.accounts.usersWithAccess()
            #expect(left.map(\.user) == [bea])
            await expectRefusal(.conflict) { _ = try await store.erasure.erase(userNamed: "Bea", at: now) }
        }
    }

    @Test("Other users can be removed while only one admin can log in", arguments: Database.variants)
    func otherUsersCanBeRemoved(database: Database) async throws {
        try await database.withStore { store in
            let admin = try await admins(["Ada", "Bea"], in: store)[0]
            _ = try await store.accounts.createUser(name: "Cy", passwordHash: "h", role: .member, by: admin.id, at: now)
            _ = try await store.erasure.erase(userNamed: "Bea", at: now)
            _ = try await store.erasure.erase(userNamed: "Cy", at: now)
            #expect(try await store.accounts.usersWithAccess().map(\.user) == [admin])
        }
    }

    @Test("Concurrent erasures leave one admin", arguments: Database.variants)
    func race(database: Database) async throws {
        try await database.withStore { store in
            let names = ["Ada", "Bea", "Cy", "Dan"]
            _ = try await admins(names, in: store)
            await withTaskGroup(of: Void.self) { group in
                for name in names {
                    group.addTask { _ = try? await store.erasure.erase(userNamed: name, at: World.now) }
                }
            }
            let left = try await store.accounts.usersWithAccess().filter { $0.user.role == .admin && $0.canLogIn }
            #expect(left.count == 1)
        }
    }
}
