package import AsyncHTTPClient
import Foundation
import NIOCore
import NIOPosix

/// A URL that a user has asked the server to call. It guards against server-side request forgery: a project manager
/// must not be able to reach hosts that only the server can reach.
package struct OutboundURL: Sendable {
    package enum Failure: Error, Equatable {
        case malformed
        case hasCredentials
        case invalidHost
        case notHTTPS
        case unresolvable(host: String)
        case notPublic(host: String)
    }

    private static let maxLength = 2000

    package let url: String
    package let host: String
    private let scheme: String
    private let port: Int
    private let allowsPrivate: Bool

    /// The scheme, host and port.
    package var origin: String { "\(scheme)://\(host.lowercased()):\(port)" }

    /// - Parameter allowsPrivate: Whether plain HTTP and private addresses are allowed.
    package init(_ text: String, allowsPrivate: Bool) throws(Failure) {
        let isVisibleASCII = text.utf8.allSatisfy { (0x21...0x7E).contains($0) }
        // Take the host from `URL`. `URLComponents` decodes "xn--…" and "%61", but the HTTP client looks them up as
        // written.
        guard isVisibleASCII, text.utf8.count <= Self.maxLength,
            let components = URLComponents(string: text), components.fragment == nil,
            let scheme = components.scheme?.lowercased(), ["http", "https"].contains(scheme),
            let host = URL(string: text)?.host(percentEncoded: true), !host.isEmpty,
            (1...65_535).contains(components.port ?? 80)
        else { throw .malformed }
        guard components.user == nil, components.password == nil else { throw .hasCredentials }
        let hostWithoutBrackets = host.hasPrefix("[") ? String(host.dropFirst().dropLast()) : host
        guard hostWithoutBrackets.utf8.allSatisfy(Self.isHostCharacter) else { throw .invalidHost }
        guard allowsPrivate || scheme == "https" else { throw .notHTTPS }
        url = text
        self.host = hostWithoutBrackets
        self.scheme = scheme
        port = components.port ?? (scheme == "https" ? 443 : 80)
        self.allowsPrivate = allowsPrivate
    }

    /// Resolves the host to the IP address to connect to.
    ///
    /// - Throws: `Failure` if the host has no address, or if any of its addresses is not allowed, since the next lookup
    ///   could return that one.
    package func resolved() async throws -> String {
        let addresses = try await NIOThreadPool.singleton.runIfActive { Self.addresses(of: host, port: port) }
        // Local servers often listen on IPv4 only, although `localhost` also resolves to `::1`.
        let preferred = addresses.first { $0.ipAddress == "127.0.0.1" } ?? addresses.first
        guard let address = preferred?.ipAddress else { throw Failure.unresolvable(host: host) }
        guard allowsPrivate || addresses.allSatisfy(PublicAddress.isPublic) else { throw Failure.notPublic(host: host) }
        return address
    }

    /// Calls `body` with a client that connects only to a validated IP address and does not follow redirects.
    ///
    /// - Throws: `Failure`, or what `body` throws.
    package func withClient<Value>(
        timeout: HTTPClient.Configuration.Timeout, _ body: (HTTPClient) async throws -> Value
    ) async throws -> Value {
        var configuration = HTTPClient.Configuration(redirectConfiguration: .disallow, timeout: timeout)
        // Pin the validated IP address to prevent DNS rebinding. TLS still verifies the host name.
        configuration.dnsOverride = [host: try await resolved()]
        configuration.httpVersion = .http1Only
        configuration.connectionPool.retryConnectionEstablishment = false
        let client = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
        let outcome: Result<Value, any Error>
        do { outcome = .success(try await body(client)) } catch { outcome = .failure(error) }
        try? await client.shutdown()
        return try outcome.get()
    }

    /// Whether a byte is valid in a host name (RFC 1123, plus the common underscore) or an IPv6 address.
    private static func isHostCharacter(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "."), UInt8(ascii: "_"),
            UInt8(ascii: ":"):
            true
        default: false
        }
    }

    private static func addresses(of host: String, port: Int) -> [SocketAddress] {
        var hints = addrinfo()
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host, String(port), &hints, &list) == 0 else { return [] }
        defer { freeaddrinfo(list) }
        var found: [SocketAddress] = []
        var next = list
        while let entry = next?.pointee {
            if let address = SocketAddress(entry) { found.append(address) }
            next = entry.ai_next
        }
        return found
    }
}

extension SocketAddress {
    fileprivate init?(_ entry: addrinfo) {
        guard let address = entry.ai_addr else { return nil }
        switch entry.ai_family {
        case AF_INET:
            self = address.withMemoryRebound(to: sockaddr_in.self, capacity: 1) { SocketAddress($0.pointee) }
        case AF_INET6:
            self = address.withMemoryRebound(to: sockaddr_in6.self, capacity: 1) { SocketAddress($0.pointee) }
        default: return nil
        }
    }
}
