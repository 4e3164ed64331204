import HTTPTypes
import Hummingbird
import LabelServices

/// The secrets with which a request tries to authenticate.
struct RequestCredentials {
    /// The token from a header. If there is one, cookies are ignored, even if the token is wrong.
    let token: Secret?
    /// The secrets to try, in order. Cookies may also belong to other servers on the host.
    let candidates: [Secret]
    /// Whether `Authorization` has a scheme other than `Bearer`, such as `Basic`, which is meant for a reverse proxy.
    let hasProxyCredentials: Bool

    init(_ request: Request) {
        let parts = request.headers[.authorization]?.split(separator: " ", maxSplits: 1) ?? []
        let isBearer = parts.first?.lowercased() == "bearer"
        let text = isBearer ? String(parts.dropFirst().first ?? "") : request.headers[.quorumToken]
        token = text.map { Secret($0) }
        candidates = token.map { [$0] } ?? SessionCookie.tokens(of: request)
        hasProxyCredentials = !parts.isEmpty && !isBearer
    }
}

extension HTTPField.Name {
    /// Carries the token when a reverse proxy needs `Authorization` for itself.
    fileprivate static let quorumToken = Self("X-Quorum-Token")!
}
