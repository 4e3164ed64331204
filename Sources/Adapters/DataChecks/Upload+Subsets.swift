import DataMeasures
import DatasetReader
import Foundation
import LabelWorker
import QuorumCore

extension Upload {
    /// Measures each subset by itself.
    ///
    /// - Parameter onProgress: Gets the subset that is next, and the share of those that are done.
    /// - Returns: The report, and the first rows of the first subset that could be read.
    func measureSubsets(cleaningInto folder: String, onProgress: (String, Double) -> Void) throws
        -> (report: CollectionReport, findings: Findings)
    {
        var survey = CollectionSurvey(collection)
        var findings: Findings?
        for (index, layout) in collection.subsets.enumerated() {
            onProgress(layout.subset, Double(index) / Double(collection.subsets.count))
            let data: UploadedDataset
            do {
                data = try subset(index, cleaningInto: folder)
            } catch let error as DatasetError {
                survey.add(error, subset: index)
                continue
            }
            let report = Measures.run(data.input, settings: data.settings)
            try report.requireComplete()
            survey.add(report, of: data.input, subset: index)
            findings = findings ?? Findings(withoutRowsOf: report, about: data.input)
        }
        var whole = try settings(ofSubset: "")
        // The subsets together may have the paths of recordings, which must not be opened.
        whole.audio = nil
        var report = try survey.report(settings: whole, isWhole: selection.subsets.isEmpty)
        report.selection = selection.subsets
        if let earlier = file?.compare { try report.compare(with: EarlierFile(contentsOf: earlier), update: nil) }
        findings?.repeatsQuestions = report.repeatsItsQuestions
        return (report, findings!)
    }

    /// Writes a folder for each subset, or nothing.
    ///
    /// - Parameter path: The path of `folder` among the results.
    /// - Returns: What was written, or the code of the reason why the data cannot be cleaned.
    func cleanSubsets(into folder: String, listedAs path: String, onProgress: (String, Double) -> Void) throws
        -> (DataCheck.Outcome.Cleaned?, reason: String?)
    {
        var whole = try settings(ofSubset: "")
        whole.audio = nil
        let options = try chosen.cleanOptions(keeping: [], for: whole)
        do {
            let writer = try CollectionCleaning(
                collection, into: folder, settings: whole, options: options, joiningSimilar: chosen.joinSimilar == true,
                inInputFormat: true)
            let indices = collection.subsets.indices
            let kept = collection.description.isTogether ? try indices.map { try subset($0, cleaningInto: folder) } : []
            guard !kept.contains(where: \.input.hasRecordingPaths) else { return (nil, "recordings") }
            if !kept.isEmpty { try writer.findLeaks(among: kept.map(\.input), settings: whole) }
            for index in indices {
                onProgress(collection.subsets[index].subset, Double(index) / Double(indices.count))
                let data = kept.isEmpty ? try subset(index, cleaningInto: folder) : kept[index]
                guard !data.input.hasRecordingPaths else { return (nil, "recordings") }
                try writer.add(data.input, subset: index, settings: data.settings)
            }
            try writer.publish()
            let files = try FolderListing(folder).files.map { "\(path)/\($0)" }
            var cleaned = DataCheck.Outcome.Cleaned(files: files, rows: [:], dropped: writer.droppedCount, moved: 0)
            cleaned.effects = writer.effects.map { DataCheck.CleaningEffect($0) }
            return (cleaned, nil)
        } catch let error as DatasetError where error.code != "unwritable" {
            return (nil, error.code)
        }
    }

    private func subset(_ index: Int, cleaningInto folder: String) throws -> UploadedDataset {
        try UploadedDataset(self, subset: index, cleaningInto: folder + "/" + collection.subsets[index].subset)
    }
}
