import HTTPTypes
import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker

/// Changing one's own password.
@Suite struct PasswordTests {
    private static let new: JSON = "eight of nine"

    private func change(_ caller: Caller, from current: String, to new: JSON = Self.new) async throws -> Reply {
        try await caller.put("password", ["current_password": .text(current), "password": new])
    }

    @Test func changeEndsAllOtherSessions() async throws {
        try await TestServer.run(asAdmin: { admin in
            let here = try await admin.annotator("Bea")
            let elsewhere = try await here.loggedIn("Bea")
            let token = try await here.post("tokens", ["name": "nightly", "scopes": ["read"]])
            let program = admin.with(token: token.json["token"].text)
            #expect(try await here.get("password").json["is_set"] == .bool(true))
            #expect(try await change(here, from: Caller.password).status == 204)
            #expect(try await here.get("session").status == 200)
            #expect(try await elsewhere.get("session").status == 401)
            #expect(try await program.get("projects").status == 200)
            #expect(try await admin.get("session").status == 200)
            for (password, status) in [(.text(Caller.password), 401), (Self.new, 201)] as [(JSON, Int)] {
                #expect(try await admin.post("session", ["name": "Bea", "password": password]).status == status)
            }
            let events = try await admin.get("audit").json["events"].list.map { $0["action"] }
            #expect(events.contains("user.password_changed"))
        })
    }

    @Test func invalidChangesNameTheFieldAndChangeNothing() async throws {
        try await TestServer.run(asAdmin: { admin in
            let bea = try await admin.annotator("Bea")
            let elsewhere = try await bea.loggedIn("Bea")
            let wrong = try await change(bea, from: "not hers at all")
            #expect(wrong.status == 422)
            #expect(wrong.json["field"] == "current_password")
            let short = try await change(bea, from: Caller.password, to: "short")
            #expect(short.status == 422)
            #expect(short.json["field"] == "password")
            #expect(try await elsewhere.loggedIn("Bea").get("session").status == 200)
            #expect(try await elsewhere.get("session").status == 200)
        })
    }

    @Test func accountWithoutAPasswordCannotChangeIt() async throws {
        try await TestServer.run(asAdmin: { admin in
            let store = try await LabelStore.open(.sqlite(path: DataDirectory(path: admin.data).database))
            let identity = ExternalIdentity(issuer: "https://login.example.org", subject: "1")
            let user = try await store.accounts.signUp(identity, named: "Cy", at: .now)
            let session = Secret()
            try await store.accounts.createSession(
                tokenHash: session.hash, user: user.id, expiresAt: .now.advanced(by: .seconds(600)), at: .now)
            await store.close()
            let cy = admin.with(token: session.text)
            #expect(try await cy.get("password").json["is_set"] == .bool(false))
            let refused = try await change(cy, from: "-")
            #expect(refused.status == 409 && refused.detail.contains("no password"), "\(refused.detail)")
        })
    }

    @Test func guessingTheCurrentPasswordIsThrottled() async throws {
        try await TestServer.run(asAdmin: { admin in
            for _ in 0..<LoginThrottle.rules.maxFailures {
                #expect(try await change(admin, from: "guess guess").status == 422)
            }
            let refused = try await change(admin, from: TestServer.adminPassword)
            #expect(refused.status == 429)
        })
    }

    @Test func apiTokenCannotChangeThePassword() async throws {
        try await TestServer.run(asAdmin: { admin in
            let token = try await admin.post("tokens", ["name": "ci", "scopes": ["read", "annotate", "manage"]])
            let program = admin.with(token: token.json["token"].text)
            #expect(try await change(program, from: TestServer.adminPassword).status == 403)
        })
    }

    @Test func passwordManagersFindThePage() async throws {
        try await TestServer.run(asAdmin: { admin in
            let reply = try await admin.get("/.well-known/change-password")
            #expect(reply.status == 303)
            #expect(reply.headers[.location] == "/account#password")
        })
    }
}
