import Foundation
import QuorumCore
import Testing

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker
@testable import OutboundHTTP

/// Validation of webhook URLs, and message signatures.
@Suite struct WebhookTests {
    @Test(arguments: [
        ("1.1.1.1", true), ("93.184.216.34", true), ("127.0.0.1", false), ("10.1.2.3", false), ("172.16.0.1", false),
        ("172.31.255.255", false), ("172.32.0.1", true), ("192.168.1.1", false), ("169.254.169.254", false),
        ("100.64.0.1", false), ("0.0.0.0", false), ("224.0.0.1", false), ("255.255.255.255", false),
        ("198.18.0.1", false), ("203.0.113.9", false),
    ])
    func classifiesIPv4Addresses(text: String, isPublic: Bool) {
        let bytes = text.split(separator: ".").compactMap { UInt8($0) }
        #expect(PublicAddress.isPublic(bytes) == isPublic)
        let mapped: [UInt8] = [UInt8](repeating: 0, count: 10) + [0xFF, 0xFF]
        let translated: [UInt8] = [0, 0x64, 0xFF, 0x9B] + [UInt8](repeating: 0, count: 8)
        #expect(PublicAddress.isPublic(mapped + bytes) == isPublic, "mapped into IPv6")
        #expect(PublicAddress.isPublic(translated + bytes) == isPublic, "by NAT64")
    }

    @Test(
        arguments: [
            ([0x26, 0x06, 0x47, 0x00], true), ([0xFE, 0x80, 0, 0], false), ([0xFC, 0, 0, 0], false),
            ([0xFD, 0, 0, 0], false), ([0xFF, 0x02, 0, 0], false), ([0x20, 0x01, 0x0D, 0xB8], false),
            ([0x20, 0x02, 0x7F, 0], false), ([0x20, 0x01, 0, 0], false), ([0, 0, 0, 0], false),
        ] as [([UInt8], Bool)])
    func classifiesIPv6Addresses(start: [UInt8], isPublic: Bool) {
        let rest = [UInt8](repeating: 0, count: 11) + [1]
        #expect(PublicAddress.isPublic(start + rest) == isPublic)
    }

    @Test(arguments: [
        "http://example.org", "ftp://example.org", "https://", "https://me:word@example.org", "https://example.org/#a",
        "https://exa mple.org", "example.org", "",
    ])
    func invalidURLsAreRejected(url: String) {
        #expect(throws: OutboundURL.Failure.self) { try OutboundURL(url, allowsPrivate: false) }
    }

    @Test(arguments: ["https://127.0.0.1/", "https://localhost/", "https://[::1]:9/", "https://169.254.169.254/latest"])
    func privateAddressesAreRefused(url: String) async throws {
        let address = try OutboundURL(url, allowsPrivate: false)
        await #expect(throws: OutboundURL.Failure.self) { _ = try await address.resolved() }
    }

    /// The HTTP client resolves the host that `URL` reports, so that host must be the one that is validated.
    @Test(arguments: [
        "https://xn--80ak6aa92e.com/", "https://EXAMPLE.org:8443/a", "https://[2606:4700::1111]:444/",
        "https://1.1.1.1", "https://a_b.example.org/?q=%61",
    ])
    func validatedHostIsTheRequestedHost(url: String) throws {
        #expect(try OutboundURL(url, allowsPrivate: false).host == URL(string: url)?.host)
    }

    @Test(arguments: ["https://ex%61mple.org/", "https://a%2eb/", "https://exa$mple.org/"])
    func ambiguousHostsAreRejected(url: String) {
        #expect(throws: OutboundURL.Failure.self) { try OutboundURL(url, allowsPrivate: false) }
    }

    @Test(
        arguments: [
            ("120", 120), ("0", 0), ("99999999999999999999", 2_147_483_647), ("Sun, 06 Nov 1994 08:49:37 GMT", 37),
            ("Sunday, 06-Nov-94 08:50:37 GMT", 97), ("Sun Nov  6 08:49:37 1994", 37),
            ("Sun, 06 Nov 1994 08:00:00 GMT", 0), ("", nil), ("-5", nil), ("soon", nil),
        ] as [(String, Int?)])
    func retryAfterParsesSecondsAndDates(text: String, seconds: Int?) {
        let now = Timestamp(milliseconds: 784_111_740_000)
        #expect(HTTPRetry.requestedDelay(text, now: now) == seconds.map { .seconds($0) })
    }

    @Test func signatureMatchesTheSpecification() {
        // The test vector of the specification's reference libraries.
        let header = WebhookSignature.header(
            message: "msg_p5jXN8AQM9LWM0D4loKWxJek", seconds: 1_614_265_330, payload: #"{"test": 2432232314}"#,
            secret: "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw")
        #expect(header == "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=")
    }
}
