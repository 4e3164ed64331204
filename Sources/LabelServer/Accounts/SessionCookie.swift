import HTTPTypes
import Hummingbird
import LabelServices

/// The browser's session cookie. Scripts cannot read it, and cross-site requests do not carry it.
enum SessionCookie {
    static let name = "quorum_session"

    static func make(_ token: Secret, for request: Request) -> Cookie {
        let isSecure = request.headers[.forwardedProtocol] == "https"
        return Cookie(name: name, value: token.text, path: "/", secure: isSecure, httpOnly: true, sameSite: .strict)
    }

    static var cleared: Cookie {
        Cookie(name: name, value: "", maxAge: 0, path: "/", secure: false, httpOnly: true, sameSite: .strict)
    }
}
