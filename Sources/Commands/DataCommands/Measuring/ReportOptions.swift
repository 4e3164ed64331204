import ArgumentParser
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import QuorumCore

/// Options that say where a report goes, and which findings make the command fail.
struct ReportOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Write the report as JSON; - for standard output.", valueName: "file"))
    var json: String?

    @Option(help: ArgumentHelp("Write the report as one HTML page; - for standard output.", valueName: "file"))
    var html: String?

    @Option(help: ArgumentHelp("Write the report as Markdown; - for standard output.", valueName: "file"))
    var markdown: String?

    @Option(
        help: ArgumentHelp("Write the checks as JUnit XML for a CI system; - for standard output.", valueName: "file"))
    var junit: String?

    @OptionGroup
    var baseline: BaselineOptions

    @Option(
        help: ArgumentHelp(
            "When to exit with 1: a comma-separated list of fail, warn, new, none, or the ids of problems, checks or "
                + "families. fail lets observations pass; an id matches them too. "
                + "For example, leakage matches warnings and failures, leakage:fail only failures, and leakage:new "
                + "only findings that are not in the --compare report. (default: fail)",
            valueName: "list"))
    var failOn: String?

    @Flag(help: "Print every check, including those that passed or were skipped.")
    var all = false

    @Flag(help: "Print no summary and no progress.")
    var quiet = false

    var printsJSON: Bool { json == StandardOutput.name }

    var files: [(option: String, path: String?)] {
        [
            ("--html", html), ("--markdown", markdown), ("--json", json), ("--junit", junit),
            ("--write-baseline", baseline.writeBaseline),
        ]
    }

    /// Takes from a settings file what the options leave open.
    mutating func fill(failOn: String?, compare: String?) {
        self.failOn = self.failOn ?? failOn
        baseline.compare = baseline.compare ?? compare
    }

    /// Validates output files. A report may overwrite only another report, because any other file could be data.
    ///
    /// - Returns: Whether one goes to standard output, in which case nothing else may be printed there.
    static func check(_ files: [(option: String, path: String?)]) throws -> Bool {
        for (option, path) in files {
            guard let path, !ReportFile.mayReplace(path) else { continue }
            throw CommandFailure(
                "occupied", "\(option): \(path) already exists and is not a report; choose another file, or remove it",
                path: path)
        }
        return try StandardOutput.isTaken(by: files)
    }

    /// Refuses an output whose path is also that of another of the command's outputs, which `paths` lists in full.
    static func requireOwnPath(_ path: String?, among paths: [String?]) throws {
        guard let path, path != StandardOutput.name, paths.count(where: { $0 == path }) > 1 else { return }
        throw CommandFailure("usage", "two outputs would be written to \(path); give each its own path")
    }

    /// Adds the comparison and the outcome of the gate to a report, and writes its files.
    ///
    /// - Returns: What has become of the baseline that was to be updated, for `printSummary`.
    func write(_ report: inout some GatedReport, gate: Gate) throws -> String? {
        let earlier = try baseline.compareAndWrite(&report)
        report.apply(gate)
        if let html { try AtomicFile.write(report.html(), to: html) }
        if let markdown { try AtomicFile.write(Array(report.markdown().utf8), to: markdown) }
        if let junit { try AtomicFile.write(report.junit(), to: junit) }
        if let json { try AtomicFile.write(report.json(), to: json) }
        return try earlier.flatMap { try baseline.update($0, with: report) }
    }

    /// - Parameter update: What `write` has returned.
    func printSummary(_ report: some GatedReport, update: String?, alsoWritten other: String? = nil) {
        let style = TerminalStyle(descriptor: STDOUT_FILENO, environment: ProcessInfo.processInfo.environment)
        print(report.text(style, listsAllChecks: all, page: html), terminator: "")
        for case let path? in [html, markdown, json, junit, baseline.pathToWrite(for: report), other] {
            print("Wrote \(path)")
        }
        if let update { print(update) }
    }

    func gate() throws -> Gate {
        try baseline.checkUpdate()
        let gate: Gate
        do {
            gate = try Gate(parsing: failOn ?? (baseline.update == nil ? "fail" : "fail,new"))
        } catch {
            throw CommandFailure("usage", "--fail-on: \(error)")
        }
        guard !gate.needsComparison || baseline.compare != nil else {
            throw CommandFailure(
                "usage",
                "\(option: .failOn): new findings are relative to an earlier report; pass one with \(option: .compare)")
        }
        return gate
    }

    /// Rejects a gate that names a family of which no check will run, since it could never fail.
    func check(_ gate: Gate, against settings: MeasureSettings) throws {
        try check(gate, against: Measures.checkIDs(chosenBy: settings))
    }

    private func check(_ gate: Gate, against checks: Set<String>) throws {
        guard let family = gate.families(without: checks).first else { return }
        let remedy =
            family == "rules"
            ? "pass \(option: .settings) with rules, and include them in any \(option: .checks)"
            : "add it to \(option: .checks)"
        throw CommandFailure("usage", "\(option: .failOn) names \(family), but none of its checks runs; \(remedy)")
    }

    /// Exits with 1 if the report fails `--fail-on`, and prints the reasons that the report itself does not show.
    /// Call `write` first.
    ///
    /// - Throws: `DatasetError` if a check has stopped with an error, whatever the gate.
    func enforceGate(_ report: some GatedReport, _ gate: Gate) throws {
        try report.requireComplete()
        try check(gate, against: report.checkIDs)
        let failures = report.gateFailures ?? []
        // In a log, the reasons must follow the report.
        fflush(nil)
        for failure in failures where !failure.couldRun || ((gate.needsComparison || failure.isObservation) && !quiet) {
            let message =
                failure.couldRun
                ? "failed: \(failure.id): \(failure.reason)" + (failure.isObservation ? " (an observation)" : "")
                : "error: --fail-on names \(failure.id), which could not run: \(failure.reason)"
            FileHandle.standardError.write(Data((TerminalText.plain(message) + "\n").utf8))
        }
        if !failures.isEmpty { throw ExitCode(1) }
    }
}
