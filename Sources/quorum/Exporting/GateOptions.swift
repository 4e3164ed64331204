import ArgumentParser
import DataMeasures
import Exporter
import Foundation
import LabelStore
import MediaStorage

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
            media: media, threads: threads, isQuiet: isQuiet)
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
