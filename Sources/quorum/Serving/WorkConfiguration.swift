import ArgumentParser
import CommandSupport
import DatasetReader
import Foundation
import LabelWorker
import Logging
import MediaStorage
import OutboundHTTP
import Publishing

/// The resolved settings that servers and workers share.
struct WorkConfiguration {
    private static let minSecretLength = 32

    let source: SettingSource
    let data: Setting<String>
    let database: Setting<String?>
    let media: Setting<MediaSettings>
    let mediaPublic: Setting<String?>
    let workers: Setting<Int>
    let jobLease: Setting<Int>
    /// How long orphaned files are kept, in hours.
    let strayLife: Setting<Int>
    let privateWebhooks: Setting<Bool>
    let privateModels: Setting<Bool>
    let whisperModels: Setting<String?>
    let noTraining: Setting<Bool>
    let secretKey: Setting<String?>
    let logLevel: Setting<Logger.Level>
    let traces: TraceConfiguration

    /// `data`, `database`, `workers` and `mediaPublic` are the values of the options with those names.
    ///
    /// - Throws: `ValidationError` that names the invalid option, variable or line of the file.
    init(
        _ options: WorkOptions, data: String?, database: String?, workers: Int?, atLeast minWorkers: Int,
        mediaPublic: String? = nil, environment: [String: String]
    ) throws {
        source = try SettingSource(config: options.config, environment: environment)
        self.data = source.text(data, .data, default: "quorum-data")
        self.database = source.optional(database, .database)
        media = try source.media(options.media, publicAddress: mediaPublic)
        self.mediaPublic = source.optional(mediaPublic, .mediaPublic)
        self.workers = try source.number(workers, .workers, in: minWorkers...1000, default: 2)
        jobLease = try source.number(options.jobLease, .jobLease, in: 4...600, default: 60)
        strayLife = try source.number(options.strayLife, .strayLife, in: 6...8760, default: 24)
        privateWebhooks = try source.flag(options.privateWebhooks, .privateWebhooks)
        privateModels = try source.flag(options.privateModels, .privateModels)
        whisperModels = source.optional(options.whisperModels, .whisperModels)
        if let folder = whisperModels.value, !FilePattern.isFolder(folder) {
            throw ValidationError(
                "\(source.location(of: .whisperModels, option: options.whisperModels)): \(folder) is not a folder.")
        }
        noTraining = try source.flag(options.noTraining, .noTraining)
        secretKey = source.optional(nil, .secretKey)
        if let secret = secretKey.value, secret.utf8.count < Self.minSecretLength {
            throw ValidationError(
                "\(source.location(of: .secretKey, option: nil)): the secret is too short; use at least "
                    + "\(Self.minSecretLength) random characters, for example from openssl rand -hex 32.")
        }
        logLevel = try source.logLevel(options.logLevel)
        traces = try TraceConfiguration(options.otlpEndpoint, source: source)
    }

    var settings: WorkerSettings {
        var settings = WorkerSettings(
            data: URL(fileURLWithPath: data.value).standardizedFileURL.path, database: database.value,
            executable: CurrentProcess.path)
        settings.media = media.value
        settings.workers = workers.value
        settings.jobLease = .seconds(jobLease.value)
        settings.orphanGracePeriod = .seconds(3600 * strayLife.value)
        settings.allowsPrivateWebhooks = privateWebhooks.value
        settings.allowsPrivateModels = privateModels.value
        settings.whisperModels = whisperModels.value
        settings.allowsTraining = !noTraining.value
        settings.secretKey = secretKey.value
        settings.openLineage = OpenLineageSettings(environment: source.environment)
        return settings
    }

    /// The effective settings, without secrets.
    var lines: [SettingLine] {
        let storage: [SettingLine] =
            media.value == .folder
            ? []
            : [
                SettingLine(.s3Endpoint, source.optional(nil, .s3Endpoint), absent: "Amazon's"),
                SettingLine(.s3Region, source.optional(nil, .s3Region), absent: "us-east-1"),
                SettingLine(.s3AccessKey, source.optional(nil, .s3AccessKey), absent: "none"),
                SettingLine(SettingName.s3SecretKey.rawValue, "…", source.optional(nil, .s3SecretKey).origin),
            ]
        let proxies = ProxySettings(environment: source.environment).summary.map { SettingLine($0, $1, .environment) }
        return [source.line, SettingLine(.data, data), .database(database)]
            + [SettingLine(SettingName.media.rawValue, media.value.summary, media.origin)] + storage
            + [
                SettingLine(.mediaPublic, mediaPublic, absent: "none"), SettingLine(.workers, workers),
                SettingLine(.jobLease, jobLease), SettingLine(.strayLife, strayLife),
                SettingLine(.privateWebhooks, privateWebhooks), SettingLine(.privateModels, privateModels),
                SettingLine(.whisperModels, whisperModels, absent: "none"), SettingLine(.noTraining, noTraining),
                SettingLine(
                    SettingName.secretKey.rawValue, secretKey.value == nil ? "in the data folder" : "…",
                    secretKey.origin),
                SettingLine(SettingName.logLevel.rawValue, logLevel.value.rawValue, logLevel.origin),
            ] + traces.lines + proxies
    }
}
