import ArgumentParser
import AudioChunker
import AudioMeasures
import DataMeasures
import DatasetReader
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
            commandName: "measure", abstract: "Write the report, the cleaned splits and the doubted rows.")

        @OptionGroup var step: Step

        func run() async throws {
            try await step.run { (settings: DataCheck.Settings, _, output) in try measure(settings, into: output) }
        }

        private func measure(_ chosen: DataCheck.Settings, into output: String) throws -> DataCheck.Outcome {
            let status = StatusLine(isShown: false, printsLines: true)
            let threads = ProcessInfo.processInfo.activeProcessorCount
            let file = try chosen.settingsFile.map { try SettingsFile(uploaded: $0) }
            let input: Dataset
            do {
                input = try load(chosen, file, cleaningInto: output + "/clean", threads: threads)
            } catch {
                throw file?.locating(error) ?? error
            }
            var settings = try CheckOptions.parse([]).settings(memory: nil, file: file)
            // A path in an uploaded table names a file on its user's machine, so it must not be opened on this one.
            if input.hasRecordingPaths { settings.audio = nil }
            let rows = try FlaggedRowFolder(output + "/rows")
            var report = try Measures.run(input, settings: settings, writingRowsTo: rows) { check, done, count in
                status.show(check, fraction: Double(done + 1) / Double(count + 3))
            }
            try rows.publish()
            report.comparison = try file?.compare.map { try ReportComparison(report, with: $0) }
            try AtomicFile.write(report.json(), to: output + "/report.json")
            try AtomicFile.write(report.html(), to: output + "/report.html")
            try Findings(of: report, rowsIn: output + "/rows", about: input, tasks: nil)
                .write(to: output + "/findings.json")
            var outcome = DataCheck.Outcome()
            if let doubted = try DoubtedRows(rowsIn: output + "/rows", about: input) {
                try doubted.write(to: output + "/doubted")
                (outcome.doubtedRows, outcome.doubtedTasks) = (doubted.cells.joined().count, doubted.cells.count)
            }
            do {
                outcome.cleaned = try clean(input, settings, chosen, into: output + "/clean")
            } catch let error as DatasetError where error.code != "unwritable" {
                outcome.notCleaned = error.code
            }
            return outcome
        }

        private func load(
            _ chosen: DataCheck.Settings, _ file: SettingsFile?, cleaningInto folder: String, threads: Int
        )
            throws -> Dataset
        {
            let tables = chosen.files.filter { file?.auxiliaryFiles.contains($0.name) != true }
            var splits = file?.splits ?? []
            if splits.isEmpty, tables.count > 1 {
                splits = Split.allCases.map { split in (split.rawValue, tables.filter { $0.split == split }.map(\.name))
                }
                .filter { !$0.1.isEmpty }
            }
            func role(_ column: String?) -> ColumnRoles.Role? { column.map { ColumnRoles.Role($0) } }
            let named = ColumnRoles(
                label: role(chosen.label), text: role(chosen.text), id: role(chosen.id),
                groups: [role(chosen.group)].compactMap { $0 })
            let roles = file?.roles.overridden(by: named, hasSplits: !splits.isEmpty) ?? named
            var options = file?.reading ?? ReadingOptions()
            // Cleaning makes the paths of media relative to its folder. From there, they stay as they are.
            options.audioRoot = folder
            options.opensPictureFiles = false
            let references = file?.references ?? []
            guard splits.isEmpty else {
                return try DatasetFiles.load(
                    splits, roles: roles, references: references, options: options, threads: threads)
            }
            guard let table = tables.first else {
                throw CommandFailure("empty", explanation: "there is no table to check; upload the data too")
            }
            return try DatasetFiles.load(
                table.name, roles: roles, references: references, options: options, threads: threads)
        }

        private func clean(
            _ input: Dataset, _ settings: MeasureSettings, _ chosen: DataCheck.Settings, into folder: String
        ) throws -> DataCheck.Outcome.Cleaned {
            guard !input.hasRecordingPaths else { throw DatasetError("recordings", folder, "they were not uploaded") }
            let names = input.splits.map(\.name)
            var options = CleanOptions(
                keptSplits: chosen.keepTest == true && names.count > 1 ? names.filter { $0 == "test" } : [],
                divides: chosen.divide == true)
            if chosen.dropViolations == true, settings.hasRules { options.dropped = ["rules"] }
            if chosen.acceptLoss == true { options.maxLoss = 1 }
            let plan = try CleanPlan(
                input, settings: settings, options: options, joiningSimilar: chosen.joinSimilar == true)
            _ = try plan.write(input, to: folder, inInputFormat: true)
            let dropped = plan.changes.count { $0.to == nil }
            return DataCheck.Outcome.Cleaned(
                files: try FileManager.default.contentsOfDirectory(atPath: folder).sorted().map { "clean/" + $0 },
                rows: Dictionary(uniqueKeysWithValues: zip(plan.splits, plan.rows.map(\.count))), dropped: dropped,
                moved: plan.changes.count - dropped)
        }
    }

    struct Correct: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "correct", abstract: "Write the files with the settled labels.")

        @OptionGroup var step: Step

        func run() async throws {
            try await step.run { (labels: [String: String], folder, output) in
                let doubted = try DoubtedRows(readFrom: folder + "/results/doubted")
                let status = StatusLine(isShown: false, printsLines: true)
                let changes = doubted.changes(given: labels)
                var result = DataCheck.Corrected()
                result.settled = doubted.cells.indices.count { labels[DoubtedRows.item($0)] != nil }
                result.changed = changes.count
                for (done, file) in doubted.files.enumerated() {
                    status.show("Correcting", fraction: Double(done) / Double(doubted.files.count))
                    let copy = try CorrectedFile(file, changes: changes.filter { $0.cell.file == file }, in: output)
                    result.files.append("corrected/" + copy.name)
                    if copy.isConverted { result.converted.append("corrected/" + copy.name) }
                }
                return result
            }
        }
    }
}
