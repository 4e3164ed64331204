import ArgumentParser
import AudioChunker
import AudioMeasures
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import LabelWorker
import PictureDecoder
import QuorumCore
import TableIO

/// `quorum data-check`: the child processes with which the server checks and corrects an uploaded dataset.
struct DataCheckCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "data-check", abstract: "Used by the server to check and correct an uploaded dataset.",
        shouldDisplay: false, subcommands: [Unpack.self, Measure.self, Correct.self])

    struct Step: ParsableArguments {
        @Argument var folder: String
        @Argument var request: String
        @Argument var output: String
        @OptionGroup var limits: LookupCommand.Limits

        /// Runs `body` among the uploaded files, so that results and errors name them as their user does.
        ///
        /// - Parameter body: Gets the request, and the absolute paths of the check's folder and of a new one to fill.
        func run<Request: Decodable>(
            _ body: (Request, _ folder: String, _ output: String) throws -> some Encodable
        ) async throws {
            _ = ResourceLimits.forbidNetwork()
            let request = try JSONDecoder().decode(Request.self, from: Data(contentsOf: URL(filePath: request)))
            let (folder, output) = (URL(filePath: folder).absoluteURL.path, URL(filePath: output).absoluteURL.path)
            try await limits.run {
                try FileManager.default.createDirectory(atPath: output, withIntermediateDirectories: false)
                guard FileManager.default.changeCurrentDirectoryPath(folder + "/files") else {
                    throw CommandFailure("unreadable", explanation: "the files have been deleted; upload them again")
                }
                FileHandle.standardOutput.write(try JSONEncoder().encode(body(request, folder, output)))
            }
        }
    }

    struct Unpack: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "unpack", abstract: "Unpack an uploaded archive, and list its files.")

        @OptionGroup var step: Step

        func run() async throws {
            try await step.run { (name: String, _, output) in
                var allowance = Archive.Allowance()
                allowance.add(packedBytes: try Self.size(of: name))
                return try Archive.unpack(name, into: output, &allowance).sorted().map {
                    DataCheck.File(name: $0, bytes: try Self.size(of: "\(output)/\($0)"))
                }
            }
        }

        private static func size(of path: String) throws -> Int64 {
            Int64(try URL(filePath: path).resourceValues(forKeys: [.fileSizeKey]).fileSize ?? 0)
        }
    }

    struct Measure: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "measure",
            abstract: "Write the report, the cleaned splits and the rows with likely wrong labels.")

        @OptionGroup var step: Step

        func run() async throws {
            try await step.run { (run: DataCheck.Run, _, output) in try measure(run, into: output) }
        }

        private func measure(_ run: DataCheck.Run, into output: String) throws -> DataCheck.Outcome {
            let status = StatusLine(isShown: false, printsLines: true)
            let data = try UploadedDataset(run.settings, accepting: run.accepted, cleaningInto: output + "/clean")
            let (input, settings) = (data.input, data.settings)
            let rows = try FlaggedRowFolder(output + "/rows")
            var report = try Measures.run(input, settings: settings, writingRowsTo: rows) { check, done, count in
                status.show(check, fraction: Double(done + 1) / Double(count + 3))
            }
            try rows.publish()
            report.comparison = try data.file?.compare.map { try ReportComparison(report, with: $0) }
            try AtomicFile.write(report.json(), to: output + "/report.json")
            try AtomicFile.write(report.html(), to: output + "/report.html")
            try Findings(of: report, rowsIn: output + "/rows", about: input, tasks: nil)
                .write(to: output + "/findings.json")
            var outcome = DataCheck.Outcome()
            if let doubted = try DoubtedRows(rowsIn: output + "/rows", about: input) {
                try doubted.write(to: output + "/doubted")
                (outcome.doubtedRows, outcome.doubtedTasks) = (doubted.cells.joined().count, doubted.cells.count)
            }
            (outcome.cleaned, outcome.notCleaned) = try data.clean(rowsIn: output + "/rows", listedAs: "clean")
            if run.settings.checkCleaned == true, let cleaned = outcome.cleaned {
                // The report and the cleaned files are of use even if the settings do not fit those files.
                outcome.remaining = try? data.problems(remainingIn: cleaned)
            }
            return outcome
        }
    }

    struct Correct: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "correct", abstract: "Write the files with the settled labels, and clean them.")

        @OptionGroup var step: Step

        func run() async throws {
            try await step.run { (request: DataCheck.Correction, folder, output) in
                let labels = request.labels
                let doubted = try DoubtedRows(readFrom: folder + "/results/doubted")
                let status = StatusLine(isShown: false, printsLines: true)
                let changes = doubted.changes(given: labels)
                var result = DataCheck.Corrected()
                result.settled = doubted.cells.indices.count { labels[DoubtedRows.item($0)] != nil }
                result.changed = changes.count
                for (done, file) in doubted.files.enumerated() {
                    status.show("Correcting", fraction: Double(done) / Double(doubted.files.count + 1))
                    let copy = try CorrectedFile(file, changes: changes.filter { $0.cell.file == file }, in: output)
                    result.files.append("corrected/" + copy.name)
                    if copy.isConverted { result.converted.append("corrected/" + copy.name) }
                }
                let data = try UploadedDataset(request.settings, cleaningInto: output + "/clean")
                (result.cleaned, result.notCleaned) = try data.clean(
                    with: changes, rowsIn: folder + "/results/rows", listedAs: "corrected/clean")
                return result
            }
        }
    }
}
