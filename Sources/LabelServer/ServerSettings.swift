package import LabelServices
package import LabelStore
package import LabelWorker

/// The configuration of a server.
package struct ServerSettings: Sendable {
    /// What a server shares with its workers.
    package var work: WorkerSettings
    package var host = "127.0.0.1"
    /// 0 picks any free port.
    package var port = 8080
    /// The folder of static pages, or nil to serve the API only.
    package var pages: String?
    package var maxUploadBytes: Int64 = 2 << 30
    /// Where in S3 the API may import from, if anywhere.
    package var importFolder: S3Folder?
    /// How long an idle resumable upload is kept.
    package var uploadLifetime: Duration = .seconds(86_400)
    /// How long an annotator keeps a task without a heartbeat.
    package var lease: Duration = .seconds(600)
    /// How long a login lasts.
    package var sessionLifetime: Duration = .seconds(7 * 86_400)
    /// Validates the gate rules of an export when it is requested. If nil, invalid rules fail its job instead.
    package var parseGate: GateRules.Parser?
    /// Finds the texts that freezing keeps in one split. If nil, only groups and stored ties decide.
    package var findTies: TextTies.Search?
    package var trustedProxies = TrustedProxies.none
    /// The single sign-on provider, if any.
    package var openID: OpenIDSettings?
    /// Whether password login and sign-up are enabled. Creating the first admin works either way.
    package var allowsPasswords = true
    var feedTiming = FeedTiming.default
    /// How long a connection stays open without a request.
    var idleSeconds: Int64 = 75
    package var passwordCost = PasswordCost.default

    package init(work: WorkerSettings, pages: String?) {
        self.work = work
        self.pages = pages
    }
}
