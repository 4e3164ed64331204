import ArgumentParser
import Foundation
import LabelServices
import LabelStore
import LabelWorker
import QuorumCore

/// `quorum backup`: copies a data folder while its server runs.
struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Back up a data folder and verify the backup. The server can keep running.",
        discussion: """
            Copies a snapshot of the SQLite database and the uploads and chunks it references, and writes backup.json \
            with the SHA-256 of every file. Files in S3 are checked for existence but not copied. Reports and exports \
            are skipped because they can be regenerated. DIR is written atomically.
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
            print(
                json
                    ? try CommandOutput.json(Summary(backup))
                    : "Backed up \(backup.files.count) files, \(backup.bytes) bytes, to \(out)")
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

    @Option(
        help: ArgumentHelp(
            "The current path of the data folder that was backed up (default: its path at the time).",
            valueName: "dir"))
    var oldData: String?

    @Flag(help: "Continue even if the revocation log is lost.")
    var withoutRevocations = false

    @Flag(help: "Print the result, or the error, as JSON.")
    var json = false

    func run() async throws {
        try await CommandFailure.reporting(json: json) {
            let (backup, applied) = try await Backup.restore(
                from: from, to: data, original: oldData, environment: ProcessInfo.processInfo.environment,
                onMissingLog: confirmRestore)
            if json { return print(try CommandOutput.json(Summary(backup, applied))) }
            print("Restored \(backup.files.count) files, \(backup.bytes) bytes, to \(data)")
            if let applied { print("Erased or revoked again: \(applied)") }
        }
    }

    /// Asks for confirmation on a terminal and fails elsewhere. A backup that predates the log only gets a warning.
    private func confirmRestore(without log: MissingRevocationLog) throws {
        if withoutRevocations { return }
        guard log.logExisted || oldData != nil else {
            return FileHandle.standardError.write(Data("warning: \(log.reason.description)\n".utf8))
        }
        guard isatty(STDIN_FILENO) == 1, isatty(STDERR_FILENO) == 1 else { throw log.reason }
        FileHandle.standardError.write(Data("\(log.reason.description)\nContinue without it? [y/N] ".utf8))
        guard ["y", "yes"].contains(readLine()?.lowercased()) else { throw log.reason }
    }
}

/// The `--json` output of both commands.
private struct Summary: Encodable {
    let files: Int
    let bytes: Int64
    /// The number of reapplied revocations by kind. Only a restore has it.
    var revoked: [String: Int]?

    init(_ backup: Backup, _ applied: AppliedRevocations?) {
        self.init(backup)
        revoked = Dictionary(uniqueKeysWithValues: (applied?.counts ?? [:]).map { ($0.key.rawValue, $0.value) })
    }

    init(_ backup: Backup) {
        files = backup.files.count
        bytes = backup.bytes
    }
}
