import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import LabelWorker
import QuorumCore
import TableIO

extension UploadedDataset {
    private typealias Change = DoubtedRows.Change

    private static let textCheck = "stats.text"

    /// Writes the cleaned splits. Labels are changed first, because that can turn conflicting rows into duplicates.
    ///
    /// - Parameters:
    ///   - corrections: The labels that people have changed.
    ///   - flagged: The folder with the rows that the checks flag.
    ///   - path: The path of `cleanFolder` among the results.
    /// - Returns: What was written, or the code of the reason why the data cannot be cleaned.
    func clean(with corrections: [DoubtedRows.Change] = [], rowsIn flagged: String, listedAs path: String) throws
        -> (DataCheck.Outcome.Cleaned?, reason: String?)
    {
        guard !input.hasRecordingPaths else { return (nil, "recordings") }
        let options = try cleanOptions(rowsIn: flagged)
        let corrected = Dictionary(grouping: corrections, by: \.cell.file).mapValues { Set($0.map(\.cell.row)) }
        let respelled = respellings(except: options.keptSplits).filter {
            corrected[$0.cell.file]?.contains($0.cell.row) != true
        }
        let changes = corrections + respelled
        // People accepted the problems of the uploaded files, which changed labels can make larger.
        let accepted = AcceptedFindings(in: input, settings: settings)
        do {
            let (plan, isConverted) = try applying(changes) { input in
                let plan = try CleanPlan(
                    input, settings: settings, options: options, joiningSimilar: chosen.joinSimilar == true,
                    accepted: accepted)
                _ = try plan.write(input, to: cleanFolder, inInputFormat: true, withCard: false)
                return plan
            }
            if !changes.isEmpty { try AtomicFile.write(Self.log(changes).csv, to: cleanFolder + "/changed-labels.csv") }
            let dropped = plan.changes.count { $0.to == nil }
            var cleaned = DataCheck.Outcome.Cleaned(
                files: try FileManager.default.contentsOfDirectory(atPath: cleanFolder).sorted().map {
                    "\(path)/\($0)"
                },
                rows: Dictionary(uniqueKeysWithValues: zip(plan.splits, plan.rows.map(\.count))), dropped: dropped,
                moved: plan.changes.count - dropped)
            if !changes.isEmpty {
                cleaned.relabeled = changes.count
                cleaned.converted = isConverted
            }
            return (cleaned, nil)
        } catch let error as DatasetError where error.code != "unwritable" {
            return (nil, error.code)
        }
    }

    /// Checks the cleaned files as the uploaded ones were checked.
    func problems(remainingIn cleaned: DataCheck.Outcome.Cleaned) throws -> [DataCheck.RemainingProblem] {
        struct Summary: Decodable { let problems: [DataCheck.RemainingProblem] }
        let files = try FileManager.default.contentsOfDirectory(atPath: cleanFolder).sorted()
        let names: [String] = input.splits.map(\.name) + Split.allCases.map(\.rawValue)
        let splits = names.distinct.filter { cleaned.rows[$0, default: 0] > 0 }.map { name in
            (name, files.filter { $0.hasPrefix(name + ".") }.map { "\(cleanFolder)/\($0)" })
        }
        let collection = try DatasetFiles.collection(
            DatasetDescription(splits: splits), selection: .init(), roles: ColumnRoles(), options: ReadingOptions())
        let data = try load(collection, hasSplits: true)
        return try JSONDecoder().decode(Summary.self, from: Data(Measures.run(data, settings: settings).json()))
            .problems
    }

    private func cleanOptions(rowsIn flagged: String) throws -> CleanOptions {
        let names = input.splits.map(\.name)
        var options = try chosen.cleanOptions(
            keeping: chosen.keepTest == true && names.count > 1 ? names.filter { $0 == "test" } : [], for: settings)
        if chosen.dropEmpty == true, input.roles.audio == nil, input.roles.schema.shape != .picture {
            // Where a model also gets other columns, a row without a text is still an example.
            let inputs = try FlaggedRows(of: Self.textCheck, in: flagged, about: input).rows().map(input.inputText)
            if !inputs.isEmpty, inputs.allSatisfy({ ($0 ?? "").allSatisfy(\.isWhitespace) }) {
                options.dropped.append(Self.textCheck)
            }
        }
        return options
    }

    /// The labels that were read as a more common spelling than their file has.
    private func respellings(except kept: [String]) -> [Change] {
        guard chosen.unifyLabels == true, let name = input.roles.label?.column, !input.roles.schema.isMultiLabel,
            input.votes == nil, input.isReadFromTables
        else { return [] }
        return input.splits.filter { !kept.contains($0.name) }.flatMap { split -> [Change] in
            guard let read = split.table[name], read.isUTF8, let original = split.original(name) else { return [] }
            return (0..<split.rowCount).compactMap { row -> Change? in
                guard let old = original.text(row), let new = read.text(row), !old.utf8.elementsEqual(new.utf8),
                    LabelSpellings.key(old) == LabelSpellings.key(new),
                    let file = split.file(row) ?? split.files.first?.path
                else { return nil }
                return Change(
                    cell: .init(file: file, row: split.fileRow(row), column: original.name, label: old), text: new)
            }
        }
    }

    /// Calls `body` with the changed dataset, in a folder that has copies of the uploads under their own names.
    private func applying(_ changes: [Change], _ body: (Dataset) throws -> CleanPlan) throws
        -> (CleanPlan, isConverted: Bool)
    {
        guard !changes.isEmpty else { return (try body(input), false) }
        let manager = FileManager.default
        let uploads = manager.currentDirectoryPath
        let copies = cleanFolder + "-input"
        try manager.copyItem(atPath: uploads, toPath: copies)
        defer {
            _ = manager.changeCurrentDirectoryPath(uploads)
            try? manager.removeItem(atPath: copies)
        }
        let files = try Dictionary(grouping: changes, by: \.cell.file).mapValues {
            try CorrectedFile($0[0].cell.file, changes: $0, in: copies)
        }
        guard manager.changeCurrentDirectoryPath(copies) else { throw CocoaError(.fileReadNoSuchFile) }
        var collection = upload.collection
        collection.replaceFiles(files.mapValues(\.name))
        let changed = try load(collection, hasSplits: upload.hasSplits)
        return (try body(changed), files.values.contains(where: \.isConverted))
    }

    private static func log(_ changes: [Change]) -> Table {
        func column(_ name: String, _ cell: (Change) -> String) -> Column {
            Column(name: name, storage: .utf8(UTF8Column(changes.map(cell))))
        }
        return Table(columns: [
            column("file", \.cell.file), column("row") { String($0.cell.row) }, column("from", \.cell.label),
            column("to", \.text),
        ])
    }
}

extension DataCheck.Settings {
    /// - Parameter kept: The splits that stay as they are.
    func cleanOptions(keeping kept: [String], for settings: MeasureSettings) throws -> CleanOptions {
        var options = CleanOptions(keptSplits: kept, divides: divide == true)
        if dropViolations == true, settings.hasRules { options.dropped = ["rules"] }
        options.dropped += drop ?? []
        try options.validate(for: settings)
        if acceptLoss == true { options.maxLoss = 1 }
        return options
    }
}
