import ArgumentParser
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import QuorumCore

/// Options that compare a report with a baseline, and write or update one.
struct BaselineOptions: ParsableArguments {
    @Option(help: ArgumentHelp("An earlier report (JSON) or baseline, to show what changed since.", valueName: "file"))
    var compare: String?

    @Option(
        help: ArgumentHelp(
            "Write a baseline for --compare, which is compact and quotes no rows, so that it can be committed.",
            valueName: "file"))
    var writeBaseline: String?

    @Flag(
        help: ArgumentHelp(
            "If the run passes, add the data to the history of the --compare baseline. --fail-on is then fail,new by "
                + "default."))
    var updateBaseline = false

    @Option(
        help: ArgumentHelp(
            "Accept this run's changes and new findings, and update the baseline, which keeps the reason.",
            valueName: "reason"))
    var acceptChanges: String?

    var update: BaselineUpdate? {
        updateBaseline || acceptChanges != nil ? BaselineUpdate(acceptingChangesFor: acceptChanges) : nil
    }

    private var writesComparedBaseline: Bool {
        guard let compare, let writeBaseline else { return false }
        return URL(filePath: compare).standardizedFileURL.path == URL(filePath: writeBaseline).standardizedFileURL.path
    }

    /// Refuses an update before the data is measured, if it could not be made afterwards.
    func checkUpdate() throws {
        guard update != nil else { return }
        let option: OptionName = acceptChanges == nil ? .updateBaseline : .acceptChanges
        guard acceptChanges?.allSatisfy(\.isWhitespace) != true else {
            throw CommandFailure("usage", "\(option: .acceptChanges): say why the changes are fine")
        }
        guard let compare else {
            throw CommandFailure("usage", "\(option: option): name the baseline with \(option: .compare)")
        }
        guard !writesComparedBaseline else {
            throw CommandFailure(
                "usage",
                "\(option: .writeBaseline) would delete the history that \(option: option) adds to; pass only one")
        }
        guard try EarlierFile(contentsOf: compare).isBaseline else {
            throw CommandFailure(
                "usage",
                "\(option: option): \(compare) is a report, which has no history; write a baseline with \(option: .writeBaseline)"
            )
        }
    }

    /// An incomplete report must not replace a baseline.
    func pathToWrite(for report: some GatedReport) -> String? { report.isComplete ? writeBaseline : nil }

    /// Adds the comparison to a report, and then writes a new baseline.
    ///
    /// - Returns: What the report was compared with.
    func compareAndWrite(_ report: inout some GatedReport) throws -> EarlierFile? {
        let writeBaseline = pathToWrite(for: report)
        // The first baseline is compared with itself, so that settings can name it before it exists.
        if let writeBaseline, writesComparedBaseline, !FilePattern.exists(writeBaseline) {
            try AtomicFile.write(report.baseline(), to: writeBaseline)
        }
        let earlier = try compare.flatMap {
            report.isComplete || FilePattern.exists($0) ? try EarlierFile(contentsOf: $0) : nil
        }
        if let earlier { try report.compare(with: earlier, update: update) }
        if let writeBaseline {
            if FilePattern.size(of: writeBaseline) != nil,
                (try? EarlierFile(contentsOf: writeBaseline))?.hasHistory == true
            {
                MeasureCommand.warn([
                    "\(writeBaseline) starts anew, without its history; \(option: .updateBaseline) adds to one"
                ])
            }
            try AtomicFile.write(report.baseline(), to: writeBaseline)
        }
        return earlier
    }

    /// Adds a report's version to the baseline, if that is asked for and the report has passed its gate.
    ///
    /// - Returns: A sentence on what has become of the baseline.
    func update(_ earlier: EarlierFile, with report: some GatedReport) throws -> String? {
        guard update != nil, let path = compare else { return nil }
        let advice: String
        switch try report.outcome(ofUpdating: earlier) {
        case .added(let content):
            try AtomicFile.write(content, to: path)
            return "Added this version to \(path)."
        case .unchanged: return "\(path) has this version already."
        case .changed: advice = "if the changes are intended, run again with \(option: .acceptChanges, "'REASON'")"
        case .failed: advice = "correct the failures that are no changes, or accept them in the settings file"
        }
        let sentence = "\(path) was not updated; \(advice)"
        // Nothing else would tell a pipeline that its baseline has stopped learning.
        guard report.gateFailures != [] else {
            MeasureCommand.warn([sentence])
            return nil
        }
        return sentence + "."
    }
}
