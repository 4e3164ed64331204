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
        configuration.additionalTrustRoots = Set(paths).sorted().flatMap(files)
            .filter { (try? NIOSSLCertificate.fromPEMFile($0)) != nil }.map { .file($0) }
        return configuration
    }()

    /// NIOSSL takes no folder as an additional root, so this lists the files that `openssl rehash` has linked in it.
    private static func files(at path: String) -> [String] {
        var found = glob_t()
        defer { globfree(&found) }
        guard glob(path + "/????????.[0-9]*", 0, nil, &found) == 0 else { return [path] }
        return (0..<Int(found.gl_pathc)).compactMap { found.gl_pathv[$0].map { String(cString: $0) } }
    }
}
