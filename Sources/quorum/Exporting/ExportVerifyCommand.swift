import ArgumentParser
import CommandSupport
import DataMeasures
import Exporter
import QuorumCore

/// `quorum export verify`: compares an export with its manifest.
struct ExportVerifyCommand: ParsableCommand {
    private struct Report: Encodable {
        let ok: Bool
        let files: Int
        let manifestSHA256: String
        let problems: [ExportVerification.Problem]

        enum CodingKeys: String, CodingKey {
            case ok, files, problems
            case manifestSHA256 = "manifest_sha256"
        }
    }

    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Check the SHA-256 of every file of an export.",
        discussion: """
            Exits with 0 if the export is intact, with 1 if files are changed, missing, unreadable or extra, and with \
            2 if the folder has no valid manifest. No database is needed.
            """)

    @Argument(help: ArgumentHelp("The export's folder.", valueName: "dir"))
    var folder: String

    @OptionGroup var threads: ThreadOptions

    @Flag(help: "Print the result, or the error, as JSON.")
    var json = false

    func run() throws {
        let result: ExportVerification
        do {
            result = try ExportVerification(folder: folder, threads: threads.count)
        } catch {
            try CommandFailure(error.code.rawValue, error.description, path: folder).report(json: json)
        }
        let report = Report(
            ok: result.problems.isEmpty, files: result.fileCount, manifestSHA256: result.inventory.manifestFile.sha256,
            problems: result.problems)
        if json {
            print(try CommandOutput.json(report))
        } else {
            for line in lines(of: report, manifest: result.inventory.manifest) { print(TerminalText.plain(line)) }
        }
        if !report.ok { throw ExitCode(1) }
    }

    private func lines(of report: Report, manifest: Manifest) -> [String] {
        guard report.ok else {
            let count = report.problems.count == 1 ? "1 problem" : "\(report.problems.count) problems"
            return report.problems.map(\.description) + ["\(folder) does not match its manifest: \(count)"]
        }
        let name = "\(manifest.project.name) \(manifest.version.name) as \(manifest.format)"
        return [
            "\(name): all \(report.files) files are intact",
            "Manifest SHA-256: \(report.manifestSHA256)",
        ]
    }
}
