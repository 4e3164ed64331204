import ArgumentParser
import CommandSupport
import Foundation
import LabelStore

/// `quorum audit`: verifies and exports the audit log.
struct AuditCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "audit",
        abstract: "Verify or export the audit log.",
        subcommands: [Verify.self, Export.self])

    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "verify", abstract: "Find audit events that were modified, inserted or deleted.",
            discussion: """
                Each event's hash covers the previous event, so any change breaks the chain. To also detect a \
                truncated or completely rewritten log, save the printed hash somewhere else and pass it with --known \
                next time. Exits with 1 if the log is not intact.
                """)

        @OptionGroup var location: DataFolderOptions

        @Option(
            help: ArgumentHelp("A hash saved from an earlier run, which must still be in the log.", valueName: "hash"))
        var known: String?

        @Flag(help: "Print the result, or the error, as JSON.")
        var json = false

        func run() async throws {
            try await location.withStore(json: json) { store in
                let verification = try await store.audit.verifyAudit(known: known)
                if json {
                    print(try CommandOutput.json(Outcome(verification)))
                } else if verification.faults.isEmpty {
                    print("\(verification.events) events, none changed. The last hash is \(verification.head)")
                } else {
                    for fault in verification.faults { print(fault) }
                }
                if !verification.faults.isEmpty { throw ExitCode(1) }
            }
        }
    }

    struct Export: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "export", abstract: "Print all events as JSON Lines.")

        @OptionGroup var location: DataFolderOptions

        func run() async throws {
            try await location.withStore(json: false) { store in
                var last: Int64 = 0
                while true {
                    let page = try await store.audit.auditEvents(after: last, limit: 1000)
                    guard let end = page.last else { return }
                    last = end.sequence
                    FileHandle.standardOutput.write(Data(page.map { $0.jsonLine + "\n" }.joined().utf8))
                }
            }
        }
    }

    private struct Outcome: Encodable {
        let intact: Bool
        let events: Int64
        let head: String
        let faults: [String]

        init(_ verification: AuditVerification) {
            intact = verification.faults.isEmpty
            events = verification.events
            head = verification.head
            faults = verification.faults.map(\.description)
        }
    }
}
