import ArgumentParser
import CommandSupport
import DataMeasures
import Exporter
import Foundation
import LabelStore
import MediaStorage
import VersionMeasures

/// Options that decide which findings stop an export.
struct GateOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The findings that stop the export with exit code 1, as in quorum measure: a comma-separated list of "
                + "fail, warn, checks or check families. With none, nothing is checked. "
                + "(default: \(GateResult.defaultRules); none for srt and webvtt)",
            valueName: "list"))
    var failOn: String?

    @Option(
        help: ArgumentHelp(
            "Export despite such findings. The reason is recorded in the manifest and the dataset card.",
            valueName: "reason"))
    var accept: String?

    func validate() throws {
        let rules = try Self.rules(failOn ?? GateResult.defaultRules)
        guard let accept else { return }
        guard accept.contains(where: { !$0.isWhitespace }), !accept.contains(where: \.isNewline) else {
            throw ValidationError("--accept: say in one line why the findings are acceptable")
        }
        guard !rules.coveredChecks.isEmpty else {
            throw ValidationError("--accept: there is nothing to accept with --fail-on none; omit one of them")
        }
    }

    func makeGate(for format: ExportFormat, store: LabelStore, media: any MediaStore, threads: Int, isQuiet: Bool)
        throws -> any ExportGate
    {
        let failOn = failOn ?? format.defaultGateRules(acceptsFindings: accept != nil)
        return MeasuringGate(
            rules: try Self.rules(failOn), failOn: failOn, reason: accept?.trimmingCharacters(in: .whitespaces),
            store: store,
            media: media, threads: threads, status: GateStatusLine(isQuiet: isQuiet))
    }

    private static func rules(_ failOn: String) throws -> Gate {
        let rules: Gate
        do {
            rules = try Gate(parsing: failOn, among: Measures.checkIDs)
        } catch {
            throw ValidationError("--fail-on: \(error)")
        }
        guard !rules.needsComparison else {
            throw ValidationError("--fail-on: an export has no earlier report to compare with; omit new")
        }
        return rules
    }
}

/// Shows the gate's progress and result on standard error.
private struct GateStatusLine: GateStatus {
    private let isQuiet: Bool
    private let line: StatusLine

    init(isQuiet: Bool) {
        self.isQuiet = isQuiet
        line = StatusLine(isShown: !isQuiet, printsLines: false)
    }

    func show(_ step: String, fraction: Double) { line.show(step, fraction: fraction) }

    func clear() { line.clear() }

    func show(_ result: GateResult, seconds: Double) {
        guard !isQuiet else { return }
        var lines = ["Quality gate: \(result.summary)"]
        if result.verdict != .notChecked { lines[0] += String(format: " (%.2f s)", seconds) }
        // A refusal lists its findings itself.
        if !result.stopsExport {
            // Even if the recordings pass, their summary says how many were too short to compare by sound.
            let shown = result.checks.filter { $0.verdict != .pass || $0.id == "leakage.audio" }
            lines += shown.map { "  \($0.id): \($0.summary)" }
        }
        if let omitted = result.omitted {
            lines.append("  not run, because the rows hold no labels: \(omitted.joined(separator: ", "))")
        }
        FileHandle.standardError.write(Data(lines.map { TerminalText.plain($0) + "\n" }.joined().utf8))
    }
}
