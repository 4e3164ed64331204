import ArgumentParser
import Logging
import OTLPTracing

/// The options that `quorum serve` and `quorum worker` share.
struct WorkOptions: ParsableArguments {
    @Option(help: ArgumentHelp("A YAML configuration file with one \"name: value\" per line.", valueName: "file"))
    var config: String?

    @Option(
        help: ArgumentHelp(
            "Store files in s3://bucket/prefix instead of the data folder, using AWS_ENDPOINT_URL, "
                + "AWS_REGION, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.", valueName: "url"))
    var media: String?

    @Option(
        help: ArgumentHelp("How long a worker keeps a job without a heartbeat (default: 60).", valueName: "seconds"))
    var jobLease: Int?

    @Option(
        help: ArgumentHelp("How long orphaned files are kept (default: 24).", valueName: "hours"))
    var strayLife: Int?

    @Flag(help: "Allow webhooks to private network addresses and over plain HTTP.")
    var privateWebhooks = false

    @Flag(help: "Allow models at private network addresses and over plain HTTP.")
    var privateModels = false

    @Option(
        help: ArgumentHelp(
            "Offer the tuned Whisper model in this folder, or those in its subfolders.", valueName: "folder"))
    var whisperModels: String?

    @Flag(help: "Neither accept nor run jobs that train a speech model.")
    var noTraining = false

    @Option(
        help: ArgumentHelp(
            "The log level: debug, info, notice, warning or error (default: notice).", valueName: "level"))
    var logLevel: String?

    @Option(
        help: ArgumentHelp("Send traces to this OTLP/HTTP collector.", valueName: "url"))
    var otlpEndpoint: String?

    @Flag(help: "Print the effective settings and their origins, then exit.")
    var printConfig = false

    /// Creates a logger that writes to standard error.
    ///
    /// - Parameter isTraced: Whether to add trace and span ids to messages.
    static func logger(_ level: Logger.Level, isTraced: Bool) -> Logger {
        var logger = Logger(label: "quorum") {
            StreamLogHandler.standardError(label: $0, metadataProvider: isTraced ? .trace : nil)
        }
        logger.logLevel = level
        return logger
    }
}
