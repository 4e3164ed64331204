import NIOCore
import Testing

@testable import OutboundHTTP

/// The decisions that cannot be seen with servers on loopback. Nothing here opens a connection.
@Suite struct ProxySettingsTests {
    @Test(arguments: [
        ("10.0.0.0/8", "10.2.3.4", true), ("10.0.0.0/8", "11.2.3.4", false), ("10.2.3.4", "10.2.3.4", true),
        ("2.3.4", "10.2.3.4", false), ("10.2.3.4:81", "10.2.3.4", false), ("10.2.3.4:443", "10.2.3.4", true),
        ("fd00::/8", "[fd12::1]", true), ("[fd12:0::1]:443", "[fd12::1]", true), ("fd12::2", "[fd12::1]", false),
        ("10.0.0.0/8, ., 10.0.0.0/99", "a.invalid", false), ("", "127.0.0.2", true), ("", "[::1]", true),
        ("", "app.localhost", true), ("", "localhost.invalid", false),
    ])
    func noProxy(list: String, host: String, isDirect: Bool) throws {
        let settings = ProxySettings(environment: ["HTTPS_PROXY": "proxy.invalid", "NO_PROXY": list])
        let origin = try #require(Origin(of: "https://\(host)/"))
        #expect((try settings.proxy(for: origin) == nil) == isDirect)
    }

    @Test("A proxy gets the checked address, unless it refuses private ones itself", arguments: [false, true])
    func checkedAddress(blocksPrivate: Bool) throws {
        let settings = ProxySettings(environment: [ProxySettings.blocksPrivateVariable: "\(blocksPrivate)"])
        let url = try OutboundURL("https://a.invalid", allowsPrivate: false, proxies: settings)
        let addresses = try ["2600::1", "11.2.3.4"].map { try SocketAddress(ipAddress: $0, port: 443) }
        #expect(try url.address(among: addresses, isProxied: true) == (blocksPrivate ? nil : "11.2.3.4"))
        #expect(try url.address(among: addresses, isProxied: false) == "2600::1")
        let loopback = try SocketAddress(ipAddress: "127.0.0.1", port: 443)
        #expect(throws: OutboundURL.Failure.notPublic(host: "a.invalid")) {
            try url.address(among: addresses + [loopback], isProxied: true)
        }
    }
}
