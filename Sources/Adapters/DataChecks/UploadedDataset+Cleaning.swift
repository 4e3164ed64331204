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
    ///   - accepted: The findings of the uploaded files, which changed labels can make larger.
    ///   - flagged: The folder with the rows that the checks flag.
    ///   - path: The path of `cleanFolder` among the results.
    /// - Returns: What was written, or the code of the reason why the data cannot be cleaned.
    func clean(
        with corrections: [DoubtedRows.Change] = [], keeping accepted: AcceptedFindings, rowsIn flagged: String,
        listedAs path: String
    ) throws -> (DataCheck.Outcome.Cleaned?, reason: String?) {
        guard !input.hasRecordingPaths else { return (nil, "recordings") }
        let options = try cleanOptions(rowsIn: flagged)
        let corrected = Dictionary(grouping: corrections, by: \.cell.file).mapValues { Set($0.map(\.cell.row)) }
        let respelled = respellings(except: options.keptSplits, accepted).filter {
            corrected[$0.cell.file]?.contains($0.cell.row) != true
        }
        let changes = corrections + respelled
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
            var effects = try plan.effects(on: input, rowsIn: flagged).map { DataCheck.CleaningEffect($0) }
            for (split, count) in zip(input.splits, countsBySplit(of: respelled, keptBy: plan)) where count > 0 {
                effects.append(
                    DataCheck.CleaningEffect(check: Findings.spellingCheck, split: split.name, respelled: count))
            }
            cleaned.effects = effects
            if !corrections.isEmpty { cleaned.corrected = countsBySplit(of: corrections, keptBy: plan).reduce(0, +) }
            if !changes.isEmpty {
                cleaned.relabeled = changes.count
                cleaned.converted = isConverted
            }
            return (cleaned, nil)
        } catch let error as DatasetError where error.code != "unwritable" {
            return (nil, error.code)
        }
    }

    /// Checks the cleaned files as the uploaded ones were checked, if the user has asked for that.
    ///
    /// - Parameter report: That of the uploaded files, which holds for the cleaned ones if they have the same rows.
    func problems(remainingIn cleaned: DataCheck.Outcome.Cleaned?, after report: Report?)
        -> [DataCheck.RemainingProblem]?
    {
        struct Summary: Decodable { let problems: [DataCheck.RemainingProblem] }
        guard chosen.checkCleaned == true, let cleaned else { return nil }
        let changeCount: Int = cleaned.dropped + cleaned.moved + (cleaned.relabeled ?? 0)
        let known = changeCount == 0 && cleaned.rows.count == input.splits.count ? report : nil
        // The report and the cleaned files are of use even if the settings do not fit those files.
        guard let measured = known ?? (try? measure(cleaned)) else { return nil }
        return try? JSONDecoder().decode(Summary.self, from: Data(measured.json())).problems
    }

    private func measure(_ cleaned: DataCheck.Outcome.Cleaned) throws -> Report {
        let files = try FileManager.default.contentsOfDirectory(atPath: cleanFolder).sorted()
        let names: [String] = input.splits.map(\.name) + Split.allCases.map(\.rawValue)
        let splits = names.distinct.filter { cleaned.rows[$0, default: 0] > 0 }.map { name in
            (name, files.filter { $0.hasPrefix(name + ".") }.map { "\(cleanFolder)/\($0)" })
        }
        let collection = try DatasetFiles.collection(
            DatasetDescription(splits: splits), selection: .init(), roles: ColumnRoles(), options: ReadingOptions())
        let data = try load(collection, hasSplits: true)
        return Measures.run(data, settings: settings)
    }

    /// For each uploaded split, the number of changed labels that are in the cleaned files.
    private func countsBySplit(of changes: [Change], keptBy plan: CleanPlan) -> [Int] {
        var counts = [Int](repeating: 0, count: input.splits.count)
        guard !changes.isEmpty else { return counts }
        let changed = Dictionary(grouping: changes, by: \.cell.file).mapValues { Set($0.map(\.cell.row)) }
        for source in plan.rows.joined() {
            let split = input.splits[source.split]
            guard let file = split.file(source.row) ?? split.files.first?.path else { continue }
            if changed[file]?.contains(split.fileRow(source.row)) == true { counts[source.split] += 1 }
        }
        return counts
    }

    private func cleanOptions(rowsIn flagged: String) throws -> CleanOptions {
        let names = input.splits.map(\.name)
        var options = try chosen.cleanOptions(
            keeping: chosen.keepTest == true && names.count > 1 ? names.filter { $0 == "test" } : [], for: settings)
        if chosen.dropEmpty == true, input.roles.audio == nil, input.roles.schema.shape != .picture {
            // Where a model also gets other columns, a row without a text is still an example.
            let inputs = try FlaggedRows(of: Self.textCheck, in: flagged, about: input).rows().map(input.inputText)
            if !inputs.isEmpty, inputs.allSatisfy({ ($0 ?? "").allSatisfy(\.isWhitespace) }) {
                options.droppedUnlessAccepted.append(Self.textCheck)
            }
        }
        return options
    }

    /// The labels that were read as a more common spelling than their file has.
    private func respellings(except kept: [String], _ accepted: AcceptedFindings) -> [Change] {
        guard chosen.unifyLabels == true, let name = input.roles.label?.column, !input.roles.schema.isMultiLabel,
            input.votes == nil, input.isReadFromTables, !accepted.keepsSpellings(of: name)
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

extension DataCheck.CleaningEffect {
    init(_ effect: CleanEffect) {
        self.init(check: effect.check, split: effect.split, dropped: effect.dropped, moved: effect.moved)
    }
}

extension DataCheck.Settings {
    /// - Parameter kept: The splits that stay as they are.
    func cleanOptions(keeping kept: [String], for settings: MeasureSettings) throws -> CleanOptions {
        var options = CleanOptions(keptSplits: kept, divides: divide == true)
        options.dropped = drop ?? []
        options.droppedUnlessAccepted = dropUnlessAccepted ?? []
        if dropViolations == true, settings.hasRules { options.droppedUnlessAccepted.append("rules") }
        try options.validate(for: settings)
        if acceptLoss == true { options.maxLoss = 1 }
        return options
    }
}
