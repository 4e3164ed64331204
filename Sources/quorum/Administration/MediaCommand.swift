import ArgumentParser
import CommandSupport
import Foundation
import Importer
import LabelServices
import LabelStore
import LabelWorker
import MediaStorage
import QuorumCore

/// `quorum media`: manages a service's stored files, in its data folder or in S3.
struct MediaCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "media",
        abstract: "Verify, move or claim a server's media files.",
        subcommands: [MediaVerifyCommand.self, MediaMoveCommand.self, MediaClaimCommand.self])

    struct Options: ParsableArguments {
        @OptionGroup var location: DataFolderOptions

        @Flag(help: "Print the result, or the error, as JSON.")
        var json = false
    }
}

struct MediaVerifyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Compare the stored files with those that the database references.",
        discussion: """
            Lists every file that is missing or differs from its recorded SHA-256. \
            Also counts orphaned files (strays), which killed processes leave behind, and \
            files that Quorum did not write, which are never removed. Exits with 1 if a file is missing or damaged.
            """)

    @OptionGroup var options: MediaCommand.Options

    @Option(help: ArgumentHelp("Remove orphaned files older than this many hours (at least 6).", valueName: "hours"))
    var removeStrays: Int?

    @Flag(help: "Only check that the files exist, without reading them.")
    var quick = false

    @Flag(help: "Record the hashes of chunks and models from older releases, so that later changes are found.")
    var record = false

    func validate() throws {
        if quick, record { throw ValidationError("--record must read the files; leave out --quick.") }
        guard removeStrays.map({ (6...87_600).contains($0) }) ?? true else {
            throw ValidationError(
                "--remove-strays takes 6 to 87600 hours: newer files may belong to work in progress, or to the "
                    + "service that this database was copied from.")
        }
    }

    func run() async throws {
        try await options.location.withStoreAndMedia(json: options.json, isDryRun: false) { store, media in
            let survey = try await MediaSurvey(store, media, readsContents: !quick)
            if record {
                try await store.sources.record(survey.unrecorded)
                for (job, files) in survey.unrecordedModels { try await store.trainings.record(files, of: job) }
            }
            var removed = 0
            if let removeStrays {
                let ownership = try await options.location.owner(store, media).inspect()
                if let refusal = ownership.ownershipError(at: media.name) { throw refusal }
                guard ownership == .own else {
                    throw CommandFailure(
                        "media",
                        "The files in \(media.name) have no ownership marker; if no other service uses "
                            + "this location, run quorum media claim and try again.")
                }
                let before = Timestamp.now.advanced(by: .seconds(-3600 * removeStrays))
                removed = try await OrphanedFiles(options.location.blobs(store, media)).remove(before: before)
                try await media.abortMultipartUploads("", before: before)
            }
            try show(survey, in: media.name, removed: removed)
            if !survey.missing.isEmpty || !survey.damaged.isEmpty { throw ExitCode(1) }
        }
    }

    private func show(_ survey: MediaSurvey, in location: String, removed: Int) throws {
        if options.json {
            print(
                try CommandOutput.json(
                    Outcome(
                        media: location, files: survey.files, bytes: survey.bytes, missing: survey.missing,
                        damaged: survey.damaged,
                        unrecorded: record
                            ? 0 : survey.unrecorded.count + survey.unrecordedModels.map(\.files.count).reduce(0, +),
                        strays: survey.orphans.map(\.key), removed: removed, unknown: survey.unknown)))
            return
        }
        for key in survey.missing { print("missing: \(key)") }
        for key in survey.damaged { print("damaged: \(key)") }
        print(
            "\(survey.files) files, \(survey.bytes) bytes in \(location); \(survey.missing.count) missing, "
                + (survey.damaged.isEmpty ? "" : "\(survey.damaged.count) damaged, ")
                + "\(survey.orphans.count) orphaned, \(removed) of them removed.")
        if case let count = survey.unrecorded.count, count > 0 {
            print(
                record
                    ? "Recorded the hashes of \(count) chunks."
                    : "\(count) chunks have no recorded hash and were not checked; --record records them.")
        }
        if case let count = survey.unrecordedModels.count, count > 0 {
            print(
                record
                    ? "Recorded the hashes of \(counted(count, "model"))."
                    : "Only the size of \(counted(count, "model")) was checked, for lack of hashes; --record records them."
            )
        }
        if let first = survey.unknown.first {
            print(
                "\(survey.unknown.count) unknown files, such as \(first), which Quorum did not write; "
                    + "they are left alone."
            )
        }
    }

    private struct Outcome: Encodable {
        let media: String
        let files: Int
        let bytes: Int64
        let missing: [String]
        let damaged: [String]
        let unrecorded: Int
        let strays: [String]
        let removed: Int
        let unknown: [String]
    }
}

struct MediaMoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "move",
        abstract: "Copy a stopped service's files to another location and switch to it.",
        discussion: """
            Stop all servers and workers first. Files that already exist with the same size are skipped, so you can \
            repeat an interrupted move. The original files are kept; remove them once the service works.
            """)

    @OptionGroup var options: MediaCommand.Options

    @Option(
        help: ArgumentHelp(
            "The new location: s3://bucket/prefix, using the AWS_ variables, or \"folder\" for the data folder.",
            valueName: "url"))
    var to: String

    func run() async throws {
        try await options.location.withStoreAndMedia(json: options.json, isDryRun: false) { store, media in
            let settings = try MediaSettings(location: to, environment: ProcessInfo.processInfo.environment)
            let move = MediaMove(
                store: store, from: media, to: settings, dataFolder: options.location.folder.absolutePath)
            let copied = try await move.run()
            print(
                options.json
                    ? try CommandOutput.json(["copied": copied])
                    : "Copied \(copied) files; the service keeps its files in \(settings.name) now. No erasure reaches those in "
                        + "\(media.name), so delete them once it works, unless another service uses them.")
        }
    }
}
