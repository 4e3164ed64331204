package import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
package import LabelWorker
import QuorumCore
import TableIO

/// The steps of a data check. Each reads the uploads in the current folder, and fills the folder `output`.
package struct DataCheckSteps {
    private let measureSettings: (SettingsFile?) throws -> MeasureSettings
    private let onProgress: (_ step: String, _ fraction: Double) -> Void

    /// - Parameter measureSettings: Makes the settings of the checks from an uploaded settings file, if there is one.
    package init(
        measureSettings: @escaping (SettingsFile?) throws -> MeasureSettings,
        onProgress: @escaping (_ step: String, _ fraction: Double) -> Void
    ) {
        self.measureSettings = measureSettings
        self.onProgress = onProgress
    }

    /// Unpacks an archive, and lists its files.
    package func unpack(_ name: String, into output: String) throws -> [DataCheck.File] {
        var allowance = Archive.Allowance()
        allowance.add(packedBytes: try Self.size(of: name))
        return try Archive.unpack(name, into: output, &allowance).sorted().map {
            DataCheck.File(name: $0, bytes: try Self.size(of: "\(output)/\($0)"))
        }
    }

    /// Writes the report, the cleaned splits and the rows with likely wrong labels.
    package func measure(_ run: DataCheck.Run, into output: String) throws -> DataCheck.Outcome {
        let data = try UploadedDataset(
            run.settings, accepting: run.accepted, cleaningInto: output + "/clean", measureSettings: measureSettings)
        let input = data.input
        let settings = data.settings
        let rows = try FlaggedRowFolder(output + "/rows")
        var report = try Measures.run(input, settings: settings, writingRowsTo: rows) { check, done, count in
            onProgress(check, Double(done + 1) / Double(count + 3))
        }
        try report.requireComplete()
        try rows.publish()
        report.comparison = try data.file?.compare.map { try ReportComparison(report, with: $0) }
        try AtomicFile.write(report.json(), to: output + "/report.json")
        try AtomicFile.write(report.html(), to: output + "/report.html")
        try Findings(of: report, rowsIn: output + "/rows", about: input, tasks: nil)
            .write(to: output + "/findings.json")
        var outcome = DataCheck.Outcome()
        if let doubted = try DoubtedRows(rowsIn: output + "/rows", about: input) {
            try doubted.write(to: output + "/doubted")
            outcome.doubtedRows = doubted.cells.joined().count
            outcome.doubtedTasks = doubted.cells.count
        }
        (outcome.cleaned, outcome.notCleaned) = try data.clean(rowsIn: output + "/rows", listedAs: "clean")
        if run.settings.checkCleaned == true, let cleaned = outcome.cleaned {
            // The report and the cleaned files are of use even if the settings do not fit those files.
            outcome.remaining = try? data.problems(remainingIn: cleaned)
        }
        return outcome
    }

    /// Writes the files with the settled labels, and cleans them.
    ///
    /// - Parameter folder: The check's folder, which has the results of measuring.
    package func correct(_ request: DataCheck.Correction, in folder: String, into output: String) throws
        -> DataCheck.Corrected
    {
        let labels = request.labels
        let doubted = try DoubtedRows(readFrom: folder + "/results/doubted")
        let changes = doubted.changes(given: labels)
        var result = DataCheck.Corrected()
        result.settled = doubted.cells.indices.count { labels[DoubtedRows.item($0)] != nil }
        result.changed = changes.count
        for (done, file) in doubted.files.enumerated() {
            onProgress("Correcting", Double(done) / Double(doubted.files.count + 1))
            let copy = try CorrectedFile(file, changes: changes.filter { $0.cell.file == file }, in: output)
            result.files.append("corrected/" + copy.name)
            if copy.isConverted { result.converted.append("corrected/" + copy.name) }
        }
        let data = try UploadedDataset(
            request.settings, accepting: request.accepted, cleaningInto: output + "/clean",
            measureSettings: measureSettings)
        (result.cleaned, result.notCleaned) = try data.clean(
            with: changes, rowsIn: folder + "/results/rows", listedAs: "corrected/clean")
        return result
    }

    private static func size(of path: String) throws -> Int64 {
        Int64(try URL(filePath: path).resourceValues(forKeys: [.fileSizeKey]).fileSize ?? 0)
    }
}
