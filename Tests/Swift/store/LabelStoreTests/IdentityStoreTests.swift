import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@Suite("External identities")
struct IdentityStoreTests {
    private let now = World.now
    private let ada = ExternalIdentity(issuer: "https://login.example.org", subject: "1")

    private func invitation(_ world: World, _ hash: String) async throws {
        _ = try await world.store.accounts.invite(
            to: world.project.id, as: .reviewer, tokenHash: hash, expiresAt: now.advanced(by: .seconds(60)),
            by: world.admin.id, at: now)
    }

    @Test("An invitation creates an account for the identity, once", arguments: Database.variants)
    func invited(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, people: 0)
            try await invitation(world, "t")
            let (user, project) = try await store.accounts.accept(tokenHash: "t", as: ada, named: "ADA", at: now)
            // The admin already has this name.
            #expect(user.name == "ADA 2" && user.role == .member && project == world.project.id)
            #expect(try await store.accounts.member(user.id, of: project).role == .reviewer)
            #expect(try await store.accounts.user(with: ada) == user)
            let elsewhere = ExternalIdentity(issuer: "https://other.example.org", subject: "1")
            #expect(try await store.accounts.user(with: elsewhere) == nil)
            await expectRefusal(.notFound) {
                _ = try await store.accounts.accept(tokenHash: "t", as: elsewhere, named: "Eve", at: now)
            }
            #expect(try await store.accounts.users().count == 2)

            // The same person may accept for another project, not for one they are in.
            try await invitation(world, "again")
            await expectRefusal(.conflict, mentioning: "member") {
                _ = try await store.accounts.accept(tokenHash: "again", as: ada, named: "ADA", at: now)
            }
            _ = try await store.accounts.invitation(tokenHash: "again", at: now)
        }
    }

    @Test("An identity cannot take over an account by name", arguments: Database.variants)
    func names(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, people: 0)
            let user = try await store.accounts.signUp(ada, named: "Bea", at: now)
            #expect(try await store.accounts.signUp(ada, named: "Other", at: now) == user)
            let second = try await store.accounts.signUp(.init(issuer: ada.issuer, subject: "2"), named: "bea", at: now)
            #expect(second.name == "bea 2")
            // Unlike a placeholder account, this one is not taken over by creating a user with its name.
            await expectRefusal(.conflict) {
                _ = try await store.accounts.createUser(
                    name: "Bea", passwordHash: "h", role: .member, by: world.admin.id, at: now)
            }
            let actions = try await store.audit.auditEvents(after: 0, limit: 1000).filter { $0.actor == user.id }
            #expect(actions.map(\.action) == ["user.created", "identity.connected"])
            #expect(try await store.audit.verifyAudit().faults.isEmpty)
        }
    }

    @Test("Connecting and disconnecting", arguments: Database.variants)
    func connecting(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, people: 1)
            let person = world.people[0]
            try await store.accounts.connect(ada, to: person.id, at: now)
            try await store.accounts.connect(ada, to: person.id, at: now)
            await expectRefusal(.conflict) { try await store.accounts.connect(ada, to: world.admin.id, at: now) }
            let connected = try #require(try await store.accounts.identities(of: person.id).first)
            #expect(connected.issuer == ada.issuer && connected.connectedAt == now)
            await expectRefusal(.notFound) {
                try await store.accounts.disconnect(connected.id, from: world.admin.id, at: now)
            }
            try await store.accounts.disconnect(connected.id, from: person.id, at: now)
            #expect(try await store.accounts.user(with: ada) == nil)

            // A user without a password cannot disconnect their last identity.
            let guest = try await store.accounts.signUp(ada, named: "Guest", at: now)
            let only = try #require(try await store.accounts.identities(of: guest.id).first)
            await expectRefusal(.conflict, mentioning: "no password") {
                try await store.accounts.disconnect(only.id, from: guest.id, at: now)
            }
            #expect(try await store.accounts.user(with: ada) == guest)
            try await store.accounts.connect(.init(issuer: ada.issuer, subject: "2"), to: guest.id, at: now)
            try await store.accounts.disconnect(only.id, from: guest.id, at: now)
            #expect(try await store.accounts.identities(of: guest.id).count == 1)
        }
    }

    @Test("A password reset disconnects identities unless access is kept", arguments: Database.variants)
    func reset(database: Database) async throws {
        try await database.withStore { store in
            let user = try await store.accounts.signUp(ada, named: "Bea", at: now)
            let kept = try await store.accounts.resetPassword(of: user.id, to: "h", keepsAccess: true, at: now)
            #expect(kept.identities.map(\.issuer) == [ada.issuer])
            #expect(try await store.accounts.user(with: ada) == user)
            let ended = try await store.accounts.resetPassword(of: user.id, to: "h", at: now)
            #expect(ended.identities == kept.identities)
            #expect(try await store.accounts.user(with: ada) == nil)
        }
    }

    @Test("An erased user's identity is forgotten", arguments: Database.variants)
    func erased(database: Database) async throws {
        try await database.withStore { store in
            _ = try await World.make(in: store, people: 0)
            let user = try await store.accounts.signUp(ada, named: "Bea", at: now)
            _ = try await store.erasure.erase(userNamed: "Bea", at: now)
            #expect(try await store.accounts.user(with: ada) == nil)
            #expect(try await store.accounts.signUp(ada, named: "Bea", at: now).id != user.id)
        }
    }
}
