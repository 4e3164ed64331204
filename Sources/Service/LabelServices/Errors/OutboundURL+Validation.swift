package import OutboundHTTP
package import QuorumCore

extension OutboundURL {
    /// Who is called, for error messages.
    package enum Purpose {
        case webhook, model
    }

    /// Parses the request field `url`, and checks that it resolves to an allowed address.
    package static func validated(_ text: String, for purpose: Purpose, allowsPrivate: Bool) async throws -> OutboundURL
    {
        do {
            let url = try OutboundURL(text, allowsPrivate: allowsPrivate)
            _ = try await url.resolved()
            return url
        } catch let failure as Failure {
            throw DomainError.invalid("url", failure.message(for: purpose))
        } catch let error as ProxyError {
            throw DomainError.invalid("url", error.message)
        }
    }
}

extension OutboundURL.Failure {
    package func message(for purpose: OutboundURL.Purpose) -> Message {
        switch (self, purpose) {
        case (.malformed, .webhook): "The URL is invalid; enter one such as https://example.org/hooks."
        case (.malformed, .model): "The URL is invalid; enter one such as https://api.example.org/v1."
        case (.hasCredentials, .webhook):
            "Remove the user name and password from the URL; the signature authenticates the sender."
        case (.hasCredentials, .model): "Remove the user name and password from the URL, and enter them as the key."
        case (.invalidHost, _): "The host name may only contain letters, digits, hyphens and dots."
        case (.notHTTPS, .webhook): "Webhooks must use https; the server's operator can allow http."
        case (.notHTTPS, .model):
            "Models must use https; the server's operator can allow http with \(option: .privateModels)."
        case (.unresolvable(let host), _): "The name \(host) cannot be resolved."
        case (.unverifiable(let host), _):
            "The name \(host) cannot be resolved, so its address cannot be checked; if the proxy refuses private "
                + "addresses, the server's operator can set \(ProxySettings.blocksPrivateVariable)."
        case (.notPublic(let host), .webhook):
            "The host \(host) is not on the public internet; the server's operator can allow it."
        case (.notPublic(let host), .model):
            "The host \(host) is not on the public internet; the server's operator can allow it with "
                + "\(option: .privateModels)."
        }
    }
}

extension ProxyError {
    package var message: Message { "The request cannot be sent: \(description)." }
}
