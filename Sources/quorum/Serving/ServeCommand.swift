import ArgumentParser
import CommandSupport
import DataMeasures
import Foundation
import LabelServer
import LabelServices
import LabelStore
import LabelWorker
import Logging
import MediaStorage
import OTLPTracing
import QuorumCore
import VersionMeasures

/// `quorum serve`: the labeling service.
struct ServeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "serve",
        abstract: "Start the server, with its web pages and its API.",
        discussion: """
            State is stored in the data folder. On first start, the server prints a link for creating the first admin. \
            It shuts down gracefully on SIGTERM and Ctrl-C.

            Each setting is taken from its option (--max-upload), else its environment variable (QUORUM_MAX_UPLOAD), \
            else the file given by --config or QUORUM_CONFIG ("max-upload: 100000000"). The OpenID Connect client \
            secret has no option; set QUORUM_OIDC_SECRET or oidc-secret. --print-config shows the effective settings.
            """)

    @Option(help: ArgumentHelp("The data folder, created if necessary (default: quorum-data).", valueName: "dir"))
    var data: String?

    @Option(help: ArgumentHelp("The address to listen on (default: 127.0.0.1).", valueName: "host"))
    var host: String?

    @Option(help: ArgumentHelp("The port to listen on (default: 8080); 0 picks a free one.", valueName: "port"))
    var port: Int?

    @Option(help: ArgumentHelp("A PostgreSQL database instead of SQLite.", valueName: "url"))
    var database: String?

    @Option(name: .customLong("static"), help: ArgumentHelp("The folder with the web pages.", valueName: "dir"))
    var pages: String?

    @Option(
        help: ArgumentHelp(
            "Reverse proxies that are trusted to report the client's address, such as 127.0.0.1,10.0.0.0/8.",
            valueName: "addresses"))
    var trustedProxies: String?

    @Option(help: ArgumentHelp("The maximum size of an upload (default: 2 GiB).", valueName: "bytes"))
    var maxUpload: Int64?

    @Option(help: ArgumentHelp("How long an incomplete upload can be resumed (default: 24).", valueName: "hours"))
    var uploadLife: Int?

    @Option(
        help: ArgumentHelp(
            "A bucket or prefix in S3 from which the managers of any project may import.", valueName: "s3://url"))
    var importFrom: String?

    @Option(
        help: ArgumentHelp(
            "The public URL of the --media storage. Browsers then load recordings from it directly, with "
                + "presigned URLs that last five minutes.", valueName: "url"))
    var mediaPublic: String?

    @Option(
        help: ArgumentHelp("How many jobs run at once (default: 2); 0 leaves them to quorum worker.", valueName: "n"))
    var workers: Int?

    @OptionGroup var work: WorkOptions

    @OptionGroup var login: LoginOptions

    func validate() throws {
        let configuration = try configuration()
        if let pages = configuration.pages.value, !PagesFolder.containsPages(pages) {
            throw ValidationError("--static \(pages) has no index.html; choose the folder with the web pages.")
        }
    }

    func run() async throws {
        let configuration = try configuration()
        if work.printConfig { return SettingLine.print(configuration.lines) }
        let publicURL = configuration.login.publicURL.value.flatMap(PublicURL.init(argument:))
        let traces = configuration.work.traces.settings
        let logger = WorkOptions.logger(configuration.work.logLevel.value, isTraced: traces != nil)
        if publicURL == nil, configuration.login.publicURL.value != nil {
            logger.warning("--public-url is ignored; give a URL such as https://quorum.example.org")
        }
        do {
            try await TraceExport.withTracing(traces, logger: logger) { spans in
                try await Server.run(settings(configuration), spans: spans, logger: logger) { address in
                    Self.announce(address, publicURL: publicURL)
                }
            }
        } catch {
            try (CommandFailure(error) ?? CommandFailure("failed", "\(error)")).report(json: false)
        }
    }

    private static func announce(_ address: ServerAddress, publicURL: PublicURL?) {
        print("Quorum is at \(address.url(of: "/"))")
        if let publicURL {
            print("Public URL: \(publicURL.url(of: "/"))")
        } else if address.isWildcard {
            print("Listening on all interfaces. From another machine, use this machine's name in the link.")
        }
        if let path = address.setUpPath { print("Set-up link: \(publicURL?.url(of: path) ?? address.url(of: path))") }
        fflush(nil)
    }

    private func configuration() throws -> ServeConfiguration {
        try ServeConfiguration(self, environment: ProcessInfo.processInfo.environment)
    }

    private func settings(_ configuration: ServeConfiguration) -> ServerSettings {
        var settings = ServerSettings(
            work: configuration.work.settings, pages: configuration.pages.value ?? PagesFolder.find())
        settings.host = configuration.host.value
        settings.port = configuration.port.value
        settings.trustedProxies = configuration.trustedProxies.value.flatMap(TrustedProxies.init) ?? .none
        settings.maxUploadBytes = configuration.maxUpload.value
        settings.importFolder = configuration.importFolder
        settings.uploadLifetime = .seconds(3600 * configuration.uploadLife.value)
        settings.work.publicURL = configuration.login.publicURL.value.flatMap(PublicURL.init(argument:))?.url(of: "")
        settings.openID = configuration.login.provider
        settings.allowsPasswords = !configuration.login.noPasswords.value
        settings.findTies = TextTies.ofQualityGate
        settings.parseGate = { text in
            let gate = try Gate(parsing: text, among: Measures.checkIDs)
            return GateRules(needsComparison: gate.needsComparison, coversChecks: !gate.coveredChecks.isEmpty)
        }
        return settings
    }
}

/// Locates the web pages if `--static` is not set.
private enum PagesFolder {
    /// Looks next to the program, in `../share/quorum`, in the working directory, and in the source checkout.
    ///
    /// Installed pages come first, because the working directory may have the `static` folder of an unrelated project.
    static func find() -> String? {
        let binFolder = URL(fileURLWithPath: CurrentProcess.path).deletingLastPathComponent()
        // In a checkout, the program is in `.build/TRIPLE/CONFIGURATION`.
        let checkout = binFolder.deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        let candidates = [
            binFolder.path + "/static", binFolder.deletingLastPathComponent().path + "/share/quorum/static",
            FileManager.default.currentDirectoryPath + "/static", checkout.path + "/static",
        ]
        return candidates.first(where: containsPages)
    }

    static func containsPages(_ folder: String) -> Bool {
        FileManager.default.fileExists(atPath: folder + "/index.html")
    }
}
