import ArgumentParser
import Foundation

/// The URL at which browsers reach the service, such as that of a reverse proxy or a container's published port.
struct PublicURL: ExpressibleByArgument {
    private let base: String
    private let path: String

    /// Returns nil unless the argument is an HTTP or HTTPS URL to which a path can be appended.
    init?(argument: String) {
        guard let parts = URLComponents(string: argument), ["http", "https"].contains(parts.scheme?.lowercased()),
            parts.host?.isEmpty == false, parts.user == nil, parts.query == nil, parts.fragment == nil
        else { return nil }
        base = argument.hasSuffix("/") ? String(argument.dropLast()) : argument
        path = parts.path
    }

    /// Refuses a sub-path, because the pages and the URLs in the API's responses start at the root of the host.
    ///
    /// - Parameter location: The option, variable or file that the URL came from.
    func requireRoot(location: String) throws {
        guard !path.allSatisfy({ $0 == "/" }) else { return }
        throw ValidationError(
            "\(location) has the path \(path), but Quorum's pages cannot be served under a path. Give Quorum its own "
                + "host name or port, such as https://quorum.example.org. If you use only the API, remove this setting."
        )
    }

    func url(of path: String) -> String { base + path }
}
