import LabelStore
import QuorumCore
import ServiceRecords
import Testing

/// Two identically built databases simulate a service and its backup.
@Suite("Revocations are replayed on a restored database")
struct RevocationStoreTests {
    private let now = World.now

    private func withCopies(
        of database: Database, _ make: @escaping @Sendable (LabelStore) async throws -> World,
        _ body: @escaping @Sendable (_ service: World, _ copy: World) async throws -> Void
    ) async throws {
        try await database.withStore { service in
            let service = try await make(service)
            try await database.withStore { copy in try await body(service, make(copy)) }
        }
    }

    @Test("Erased files and speakers are erased again", arguments: Database.available)
    func data(database: Database) async throws {
        try await withCopies(of: database) { store in
            try await World.make(in: store, policy: "1/1", people: 1, sources: 3, chunks: 2)
        } _: { service, copy in
            let (project, admin) = (service.project.id, service.admin.id)
            // The second file was labeled after the backup, and retention then deleted its audio.
            try await service.settleAll()
            let rules = StorageRules(retention: RetentionRules(mediaDays: 0))
            _ = try await service.store.erasure.erase(.speaker("speaker-0"), in: project, by: admin, at: now)
            _ = try await service.store.erasure.erase(.source(SourceID(3)), in: project, by: admin, at: now)
            try await service.store.sources.changeStorageRules(from: .none, to: rules, of: project, by: admin, at: now)
            #expect(try await service.store.erasure.applyRetention(at: now) == 1)

            let entries = try await service.store.erasure.revocationEntries()
            let applied = try #require(try await copy.store.erasure.apply(entries, at: now))
            #expect(applied.counts == [.source: 2, .media: 1])
            #expect(try await copy.store.erasure.apply(entries, at: now) == nil)
            #expect(try await copy.store.sources.all(in: project).map(\.id.value) == [2])
            // Tasks without audio are not served.
            let tasks = try await copy.store.review.tasks(in: project, state: nil, after: nil, limit: 10)
            #expect(tasks.map(\.task.state) == [.discarded, .discarded])
            let files = (0..<3).map { ErasedFile.blob(World.newSource($0, in: copy.project).sha256) }
            #expect(
                Set(try await copy.store.erasure.erasedFiles()) == Set(files + [.media("1"), .media("2"), .media("3")]))
            #expect(try await copy.store.audit.verifyAudit().faults.isEmpty)
            #expect(try await service.store.erasure.apply(entries, at: now) == nil)
        }
    }

    @Test("Revoked credentials are revoked again, but newer ones are kept", arguments: Database.available)
    func access(database: Database) async throws {
        try await withCopies(of: database) { store in
            let world = try await World.make(in: store, people: 3, sources: 0)
            _ = try await store.accounts.addMember(
                named: world.people[2].name, to: world.project.id, as: .manager, by: world.admin.id, at: now)
            for second in 0..<2 {
                _ = try await store.accounts.createToken(
                    named: "\(second)", scopes: [.read], tokenHash: "token \(second)",
                    expiresAt: now.advanced(by: .seconds(99)),
                    for: world.admin.id, by: nil, at: now.advanced(by: .seconds(second)))
            }
            return world
        } _: { service, copy in
            let people = service.people
            _ = try await service.store.accounts.resetPassword(of: people[0].id, to: "new", at: now)
            _ = try await service.store.erasure.erase(userNamed: people[1].name, at: now)
            let member = try await service.store.accounts.member(people[2].id, of: service.project.id)
            try await service.store.accounts.changeMember(
                member, of: service.project.id, to: .viewer, manageableRoles: ProjectRole.allCases,
                by: service.admin.id,
                at: now)
            try await service.store.accounts.revokeToken(APITokenID(1), of: nil, by: nil, at: now)
            var entries = try await service.store.erasure.revocationEntries()
            // Simulate a restored database that reused the ID for another token.
            entries.append(RevocationEntry(key: "9", text: "quorum.revocation/1\ntoken 2 12345\n"))

            let applied = try #require(try await copy.store.erasure.apply(entries, at: now))
            #expect(applied.counts == [.access: 1, .account: 1, .role: 1, .token: 1])
            #expect(try await copy.store.accounts.tokens(of: copy.admin.id).map(\.id.value) == [2])
            #expect(try await !copy.store.accounts.canLogIn(people[0].id))
            #expect(try await copy.store.accounts.credentials(of: people[1].name) == nil)
            #expect(try await copy.store.accounts.member(people[2].id, of: copy.project.id).role == .viewer)
            await expectRefusal(.invalid, mentioning: "newer version") {
                _ = try await copy.store.erasure.apply(
                    [RevocationEntry(key: "a", text: "quorum.revocation/2\n")], at: now)
            }
        }
    }
}
