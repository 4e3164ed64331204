import Foundation
import HTTPTypes
import Hummingbird
import LabelServices

/// The browser's session cookies. Scripts cannot read them, and cross-site requests do not carry them.
///
/// All ports of a host share their cookies (RFC 6265, section 8.5), so a login to another server on the host overwrites
/// `quorum_session`. Each login therefore also sets a copy, `quorum_session_PORT`. A server accepts any of these cookies
/// that its database knows, which lets replicas on different ports share a session.
enum SessionCookie {
    private static let sharedName = "quorum_session"
    private static let copyPrefix = "quorum_session_"
    /// Limits the database lookups that one request can cause.
    private static let maxCopies = 16

    static func carrying(_ token: Secret, for request: Request) -> [Cookie] {
        let isSecure = request.headers[.forwardedProtocol] == "https"
        return [sharedName, "\(copyPrefix)\(publicPort(of: request))"].map { name in
            Cookie(name: name, value: token.text, path: "/", secure: isSecure, httpOnly: true, sameSite: .strict)
        }
    }

    /// Expires the request's cookies that hold `token`, and leaves those of other servers.
    static func clearing(_ token: Secret, for request: Request) -> [Cookie] {
        cookies(of: request).filter { $0.value == token.text }.map {
            Cookie(name: $0.name, value: "", maxAge: 0, path: "/", secure: false, httpOnly: true, sameSite: .strict)
        }
    }

    /// The distinct tokens in the request's cookies, starting with that of the latest login.
    static func tokens(of request: Request) -> [Secret] {
        var seen: Set<String> = []
        return cookies(of: request).filter { seen.insert($0.value).inserted }.map { Secret($0.value) }
    }

    private static func cookies(of request: Request) -> [(name: String, value: String)] {
        // Hummingbird can look a cookie up by name, but cannot list them.
        let pairs = request.headers[values: .cookie].flatMap { $0.split(separator: ";") }
        let all = pairs.compactMap { pair -> (name: String, value: String)? in
            let parts = pair.drop(while: \.isWhitespace).split(separator: "=", maxSplits: 1)
            return parts.count == 2 ? (String(parts[0]), String(parts[1])) : nil
        }
        let shared = all.filter { $0.name == sharedName }.prefix(1)
        // Browsers send the oldest cookie first.
        let copies = all.filter { isCopy($0.name) }.suffix(maxCopies).reversed()
        return Array(shared) + Array(copies)
    }

    private static func isCopy(_ name: String) -> Bool {
        name.hasPrefix(copyPrefix) && UInt16(name.dropFirst(copyPrefix.count)) != nil
    }

    /// The port that the client connected to. `Origin` is preferred, because proxies often remove the port from `Host`.
    private static func publicPort(of request: Request) -> Int {
        let url = URLComponents(string: request.headers[.origin] ?? "http://\(request.head.authority ?? "")")
        return url?.port ?? (url?.scheme == "https" ? 443 : 80)
    }
}
