import ArgumentParser
import CommandSupport
import Foundation
import Importer
import LabelServices
import LabelStore
import LabelWorker
import QuorumCore

/// `quorum database`: manages a service's database.
struct DatabaseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "database", abstract: "Move a server's database from SQLite to PostgreSQL.",
        subcommands: [DatabaseMoveCommand.self])
}

struct DatabaseMoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "move",
        abstract: "Copy a stopped server's SQLite database, or a backup, into an empty PostgreSQL database.",
        discussion: """
            Every table and the audit log are verified, and nothing in the source changes. An interrupted move leaves \
            the PostgreSQL database empty, so you can repeat it. Afterwards, run quorum serve --data DIR --database URL.
            """)

    @Option(
        help: ArgumentHelp(
            "The data folder of the stopped server. With --from, the data folder to create.", valueName: "dir"))
    var data: String

    @Option(help: ArgumentHelp("The PostgreSQL database, which must be empty.", valueName: "url"))
    var to: String

    @Option(
        help: ArgumentHelp(
            "A folder that quorum backup wrote. It is restored as by quorum restore, and then moved.", valueName: "dir")
    )
    var from: String?

    @OptionGroup var revocations: RevocationOptions

    @Flag(help: "Print the result, or the error, as JSON.")
    var json = false

    func validate() throws {
        guard case .postgres = StoreLocation(to) else {
            throw ValidationError("--to takes a URL such as postgresql://HOST/NAME.")
        }
        guard from != nil || revocations.oldData == nil && !revocations.withoutRevocations else {
            throw ValidationError("--old-data and --without-revocations are for a backup; name one with --from.")
        }
    }

    func run() async throws {
        try await CommandFailure.reporting(json: json) {
            let outcome = try await move()
            print(json ? try CommandOutput.json(Summary(outcome), keys: .convertToSnakeCase) : text(of: outcome))
        }
    }

    private func move() async throws -> DatabaseMove.Outcome {
        let status = StatusLine(isShown: !json, printsLines: false)
        defer { status.clear() }
        let move = DatabaseMove(dataFolder: URL(filePath: data).standardizedFileURL.path, to: to) {
            status.show($0, fraction: 0)
        }
        guard let from else { return try await move.moveStoppedService() }
        return try await move.moveBackup(
            from, original: revocations.oldData, environment: ProcessInfo.processInfo.environment
        ) { log in
            status.clear()
            try revocations.confirmRestore(without: log)
        }
    }

    /// It does not repeat the URL, which may hold a password.
    private func text(of outcome: DatabaseMove.Outcome) -> String {
        let summary = Summary(outcome)
        let rows = "\(summary.rows) rows of \(summary.tables) tables"
        let location = "--data \(data) --database URL"
        let lines: [String?] = [
            outcome.wasMoved ? "PostgreSQL already has the \(rows)." : "Moved \(rows) to PostgreSQL.",
            "Every table equals its original, and the audit log's \(counted(summary.auditEvents, "event")) verify.",
            outcome.log?.lines.joined(separator: "\n"),
            from.map { _ in "Stop the old service and its backups. No erasure reaches its folder, so delete that later."
            },
            outcome.needsClaim ? "Then run: quorum media claim \(location) --yes" : nil,
            "Start the service with its usual options and: \(location)",
        ]
        return lines.compactMap(\.self).joined(separator: "\n")
    }

    private struct Summary: Encodable {
        let tables: Int
        let rows: Int
        let auditEvents: Int
        let alreadyMoved: Bool
        /// The number of reapplied revocations by kind, for a backup.
        let revoked: [String: Int]?

        init(_ outcome: DatabaseMove.Outcome) {
            tables = outcome.rows.count
            rows = outcome.rows.values.reduce(0, +)
            auditEvents = outcome.auditEvents
            alreadyMoved = outcome.wasMoved
            revoked = outcome.log?.counts
        }
    }
}
