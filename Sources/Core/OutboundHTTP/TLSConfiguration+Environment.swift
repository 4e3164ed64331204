internal import Glibc
internal import NIOSSL

extension TLSConfiguration {
    /// Trusts the system's certificate authorities, and those in the variables that OpenSSL, curl and Python's clients
    /// read.
    static let trustingEnvironment: TLSConfiguration = {
        let paths = ["SSL_CERT_FILE", "SSL_CERT_DIR", "CURL_CA_BUNDLE", "REQUESTS_CA_BUNDLE"]
            .compactMap { (name: String) in getenv(name).map { String(cString: $0) } }
            .flatMap { $0.split(separator: ":").map(String.init) }
        var configuration = makeClientConfiguration()
        // A stale variable must not break the requests that the system's authorities allow.
        configuration.additionalTrustRoots = Set(paths).sorted().filter { access($0, R_OK) == 0 }.map { .file($0) }
        return configuration
    }()
}
