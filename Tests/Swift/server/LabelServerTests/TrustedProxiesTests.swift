import HTTPTypes
import LabelStore
import Testing

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker

/// Determining the client address behind reverse proxies.
@Suite struct TrustedProxiesTests {
    @Test(
        arguments: [
            ([:], "10.0.0.1"),
            (["X-Forwarded-For": "192.0.2.7"], "192.0.2.7"),
            // Clients can send any value, and proxies append to it.
            (["X-Forwarded-For": "198.51.100.1, 192.0.2.7, 10.9.9.9"], "192.0.2.7"),
            (["X-Forwarded-For": "10.2.0.1, 10.9.9.9"], "10.2.0.1"),
            (["X-Forwarded-For": "192.0.2.7:4711"], "192.0.2.7"),
            (["X-Forwarded-For": "2001:DB8:0::17"], "2001:db8::17"),
            (["X-Forwarded-For": "::ffff:192.0.2.7"], "192.0.2.7"),
            (["X-Forwarded-For": "198.51.100.1, unknown"], "10.0.0.1"),
            (["X-Forwarded-For": ","], "10.0.0.1"),
            (["Forwarded": "for=192.0.2.60;proto=http;by=203.0.113.43"], "192.0.2.60"),
            (["Forwarded": "For=198.51.100.1, proto=https; for=\"[2001:db8:cafe::17]:4711\""], "2001:db8:cafe::17"),
            (["Forwarded": "for=\"198.51.100.1, for=198.51.100.2\", for=192.0.2.7"], "192.0.2.7"),
            (["Forwarded": "for=_hidden"], "10.0.0.1"),
            (["Forwarded": "proto=https"], "10.0.0.1"),
            // The client sent one of the two headers, but there is no way to tell which.
            (["Forwarded": "for=198.51.100.1", "X-Forwarded-For": "192.0.2.7"], "10.0.0.1"),
            (["Forwarded": "for=192.0.2.7", "X-Forwarded-For": "192.0.2.7"], "192.0.2.7"),
        ] as [([String: String], String)])
    func originBehindProxies(headers: [String: String], origin: String) throws {
        let proxies = try #require(TrustedProxies("127.0.0.1, 10.0.0.0/8"))
        var fields = HTTPFields()
        for (name, value) in headers { fields[try #require(HTTPField.Name(name))] = value }
        #expect(proxies.clientAddress(of: fields, through: "10.0.0.1") == origin)
        // Only configured proxies are trusted.
        #expect(proxies.clientAddress(of: fields, through: "203.0.113.1") == "203.0.113.1")
        #expect(TrustedProxies.none.clientAddress(of: fields, through: "10.0.0.1") == "10.0.0.1")
    }

    @Test(arguments: ["", "proxy", "127.0.0.1,", "10.0.0.0/33", "10.0.0.0/8/8", "::1/129", "::1/-1"])
    func invalidAddressListsAreRejected(text: String) {
        #expect(TrustedProxies(text) == nil)
    }

    private func loginStatus(_ visitor: Caller, from address: String, _ password: String) async throws -> Int {
        try await visitor.with("X-Forwarded-For", address).post(
            "session", ["name": "Ada", "password": .text(password)]
        ).status
    }

    @Test func throttlingOneClientDoesNotAffectOthers() async throws {
        let proxies = try #require(TrustedProxies("127.0.0.0/8,::1"))
        try await TestServer.run(
            configure: { $0.trustedProxies = proxies },
            asAdmin: { admin in
                for _ in 0..<LoginThrottle.rules.maxFailures {
                    let status = try await loginStatus(admin, from: "198.51.100.1", "guess guess")
                    #expect(status == 401)
                }
                let attacker = try await loginStatus(admin, from: "198.51.100.1", TestServer.adminPassword)
                let colleague = try await loginStatus(admin, from: "192.0.2.7", TestServer.adminPassword)
                #expect(attacker == 429 && colleague == 201)
            })
    }

    @Test func untrustedHeadersDoNotBypassThrottling() async throws {
        try await TestServer.run(asAdmin: { admin in
            for number in 0..<LoginThrottle.rules.maxFailures {
                let status = try await loginStatus(admin, from: "198.51.100.\(number)", "guess guess")
                #expect(status == 401)
            }
            let status = try await loginStatus(admin, from: "192.0.2.7", TestServer.adminPassword)
            #expect(status == 429)
        })
    }
}
