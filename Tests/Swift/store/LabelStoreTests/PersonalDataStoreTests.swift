import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@Suite("Personal data of a user")
struct PersonalDataStoreTests {
    @Test("It includes their OpenID identity and nobody else's", arguments: Database.available)
    func identities(database: Database) async throws {
        try await database.withStore { store in
            _ = try await World.make(in: store, people: 0)
            let issuer = "https://login.example.org"
            _ = try await store.accounts.signUp(
                ExternalIdentity(issuer: issuer, subject: "1"), named: "Bea", at: World.now)
            _ = try await store.accounts.signUp(
                ExternalIdentity(issuer: issuer, subject: "2"), named: "Cal", at: World.now)

            let identities = try await store.erasure.personalData(ofUser: "Bea").filter { $0.record == "identity" }

            let expected = ["issuer": issuer, "subject": "1", "connected_at": "\(World.now.milliseconds)"]
            #expect(identities.map(\.values) == [expected])
        }
    }
}
