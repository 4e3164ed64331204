package import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
package import LabelWorker
import QuorumCore
import TableIO

/// The steps of a data check. Each reads the uploads in the current folder, and fills the folder `output`.
package struct DataCheckSteps {
    /// Why files are not cleaned while their reading is doubtful.
    private static let unconfirmed = "unconfirmed_reading"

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

    /// Unpacks an archive, and lists its files. Images and recordings are not kept, because no check would open them.
    package func unpack(_ name: String, into output: String) throws -> DataCheck.Unpacked {
        var allowance = Archive.Allowance()
        allowance.add(packedBytes: try Self.size(of: name))
        let members = try Archive.unpack(name, into: output, &allowance).sorted().map {
            DataCheck.File(name: $0, bytes: try Self.size(of: "\(output)/\($0)"))
        }
        for member in members where MediaPath.isMedia(member.name) {
            try FileManager.default.removeItem(atPath: "\(output)/\(member.name)")
        }
        return DataCheck.Unpacked(members: members, hasData: (try? FolderContents(output)) != nil)
    }

    /// Writes the report and the description. Unless the reading is doubtful, it also writes the cleaned splits, and
    /// for one dataset the rows with likely wrong labels.
    package func measure(_ run: DataCheck.Run, into output: String) throws -> DataCheck.Outcome {
        let upload = try Upload(run, scratch: output + "-uploads", measureSettings: measureSettings)
        var outcome =
            upload.collection.hasSubsets
            ? try measureSubsets(of: upload, into: output) : try measureDataset(of: upload, into: output)
        let description = try upload.description(isDoubtful: outcome.notCleaned == Self.unconfirmed)
        outcome.description = description.text
        try AtomicFile.write(
            Array(upload.addingAccepted(to: description).text.utf8), to: "\(output)/\(UploadFolder.descriptionName)")
        return outcome
    }

    private func measureSubsets(of upload: Upload, into output: String) throws -> DataCheck.Outcome {
        let (report, findings) = try upload.measureSubsets(cleaningInto: output + "/clean") { onProgress($0, $1 * 0.7) }
        try Self.write(report, findings, to: output)
        var outcome = DataCheck.Outcome()
        (outcome.cleaned, outcome.notCleaned) =
            report.isDoubtful
            ? (nil, Self.unconfirmed)
            : !report.isComplete
                ? (nil, "unreadable_subset")
                : try upload.cleanSubsets(into: output + "/clean", listedAs: "clean") { onProgress($0, 0.7 + $1 * 0.3) }
        return outcome
    }

    private func measureDataset(of upload: Upload, into output: String) throws -> DataCheck.Outcome {
        let data = try UploadedDataset(upload, cleaningInto: output + "/clean")
        let input = data.input
        let settings = data.settings
        let rows = try FlaggedRowFolder(output + "/rows").namingFiles(of: input)
        var report = try Measures.run(input, settings: settings, writingRowsTo: rows) { check, done, count in
            onProgress(check, Double(done + 1) / Double(count + 3))
        }
        try report.requireComplete()
        try rows.publish()
        report.subset = upload.collection.subsets[0].subset
        if let earlier = data.file?.compare { try report.compare(with: EarlierFile(contentsOf: earlier), update: nil) }
        try Self.write(report, Findings(of: report, rowsIn: output + "/rows", about: input, tasks: nil), to: output)
        var outcome = DataCheck.Outcome()
        guard !report.isDoubtful else {
            outcome.notCleaned = Self.unconfirmed
            return outcome
        }
        let accepted = AcceptedFindings(of: report)
        if let doubted = try DoubtedRows(rowsIn: output + "/rows", about: input, except: accepted) {
            try doubted.write(to: output + "/doubted")
            outcome.doubtedRows = doubted.cells.joined().count
            outcome.doubtedTasks = doubted.cells.count
        }
        (outcome.cleaned, outcome.notCleaned) = try data.clean(
            keeping: accepted, rowsIn: output + "/rows", listedAs: "clean")
        outcome.remaining = data.problems(remainingIn: outcome.cleaned, after: report)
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
        let upload = try Upload(request.run, scratch: output + "-uploads", measureSettings: measureSettings)
        // A folder of the user's could be called like that of the cleaned files.
        let place = upload.chosen.files == nil ? "/files" : ""
        for (done, file) in doubted.files.enumerated() {
            onProgress("Correcting", Double(done) / Double(doubted.files.count + 1))
            try FolderTree.makeParent(of: "\(output)\(place)/\(file.trimmingPrefix("./"))")
            let copy = try CorrectedFile(file, changes: changes.filter { $0.cell.file == file }, in: output + place)
            let path = (["corrected" + place] + copy.name.split(separator: "/").filter { $0 != "." }.map(String.init))
                .joined(separator: "/")
            result.files.append(path)
            if copy.isConverted { result.converted.append(path) }
        }
        let data = try UploadedDataset(upload, cleaningInto: output + "/clean")
        (result.cleaned, result.notCleaned) = try data.clean(
            with: changes, keeping: AcceptedFindings(ofAllChecksIn: data.input, settings: data.settings),
            rowsIn: folder + "/results/rows", listedAs: "corrected/clean")
        result.remaining = data.problems(remainingIn: result.cleaned, after: nil)
        return result
    }

    private static func write(_ report: some GatedReport, _ findings: Findings, to output: String) throws {
        try AtomicFile.write(report.json(), to: output + "/report.json")
        try AtomicFile.write(report.html(), to: output + "/report.html")
        try findings.write(to: output + "/findings.json")
    }

    private static func size(of path: String) throws -> Int64 {
        Int64(try URL(filePath: path).resourceValues(forKeys: [.fileSizeKey]).fileSize ?? 0)
    }
}
