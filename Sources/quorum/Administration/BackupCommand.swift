import ArgumentParser
import CommandSupport
import Foundation
import Importer
import LabelServices
import LabelWorker
import QuorumCore

/// `quorum backup`: copies a data folder while its server runs.
struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Back up a data folder and verify the backup. The server can keep running.",
        discussion: """
            Copies a snapshot of the SQLite database and the uploads, chunks and trained models it references, and \
            writes backup.json with the SHA-256 of every file. Files in S3 are checked for existence but not copied. \
            Reports and exports are skipped because they can be regenerated. DIR is written atomically.
            """)

    @Option(help: ArgumentHelp("The data folder of quorum serve.", valueName: "dir"))
    var data: String

    @Option(help: ArgumentHelp("The folder to write; it must not exist.", valueName: "dir"))
    var out: String

    @Flag(help: "Also copy files that have changed since they were stored, instead of failing.")
    var allowDamaged = false

    @Flag(help: "Print the result, or the error, as JSON.")
    var json = false

    func run() async throws {
        try await CommandFailure.reporting(json: json) {
            let backup = try await Backup.make(
                of: data, at: out, environment: ProcessInfo.processInfo.environment, allowsDamage: allowDamaged)
            let text = "Backed up \(counted(backup.files.count, "file")), \(backup.bytes) bytes, to \(out)"
            print(json ? try CommandOutput.json(Summary(backup)) : text)
        }
    }
}

/// `quorum restore`: creates a data folder from a backup.
struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Verify a backup and restore it to a new data folder.",
        discussion: """
            Erasures and revocations made since the backup are applied again, using the revocation log in the old data \
            folder or in S3. Afterwards, run quorum serve --data DIR.
            """)

    @Option(help: ArgumentHelp("The folder that quorum backup wrote.", valueName: "dir"))
    var from: String

    @Option(help: ArgumentHelp("The data folder to create; it must not exist.", valueName: "dir"))
    var data: String

    @OptionGroup var revocations: RevocationOptions

    @Flag(help: "Print the result, or the error, as JSON.")
    var json = false

    func run() async throws {
        try await CommandFailure.reporting(json: json) {
            let (backup, log) = try await Backup.restore(
                from: from, to: data, original: revocations.oldData, environment: ProcessInfo.processInfo.environment,
                onMissingLog: revocations.confirmRestore)
            if json { return print(try CommandOutput.json(Summary(backup, log))) }
            print("Restored \(backup.files.count) files, \(backup.bytes) bytes, to \(data)")
            for line in log?.lines ?? [] { print(line) }
        }
    }
}

/// The `--json` output of both commands.
private struct Summary: Encodable {
    let files: Int
    let bytes: Int64
    /// The number of reapplied revocations by kind. Only a restore has it.
    var revoked: [String: Int]?

    init(_ backup: Backup, _ log: ReplayedLog?) {
        self.init(backup)
        revoked = log?.counts ?? [:]
    }

    init(_ backup: Backup) {
        files = backup.files.count
        bytes = backup.bytes
    }
}
