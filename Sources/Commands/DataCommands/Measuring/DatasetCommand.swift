import ArgumentParser
import CSystemCalls
import CommandSupport
import DataMeasures
import DatasetReader
import QuorumCore

/// A command that reads a dataset with its settings file and runs checks on it: `measure` or `clean`.
protocol DatasetCommand: ServiceUsingCommand {
    var data: DataOptions { get }
    var described: SettingsOptions { get }
    var embedding: EmbeddingOptions { get }
    var recognition: RecogniserOptions { get }
    var memory: MemoryOptions { get }
    /// The files that the command's other options name, which are not data.
    var optionFiles: [String] { get }

    /// Returns the settings of the checks, as far as they do not depend on the rows.
    func checkSettings(file: SettingsFile?, recordings: (any VersionRecordings)?) throws -> MeasureSettings
}

extension DatasetCommand {
    /// Applies the memory limit, calls `body` with the settings file, and reports any error of the user's.
    func withSettingsFile(
        status: StatusLine, printsJSON: Bool, service: any ServiceAccess, _ body: (SettingsFile?) async throws -> Void
    )
        async throws
    {
        try embedding.checkEndpoint(service: service)
        var file: SettingsFile?
        do {
            let size = InputSize(data, embedding: embedding, service: service)
            try memory.apply(to: size, json: printsJSON)
            file = try described.read()
            if let file, size.plainBytes == 0 {
                try memory.requireRoom(for: InputSize(data, settings: file, service: service))
            }
            Allocator.tune()
            try await body(file)
        } catch {
            status.clear()
            guard let failure = CommandFailure(file?.locating(error) ?? error) else { throw error }
            try failure.report(json: printsJSON)
        }
    }

    /// The files that the run reads for another purpose than to measure them.
    func otherInputs(_ file: SettingsFile?) -> [String] {
        let named: [String?] = [file?.terms, file?.lexicon]
        let references = data.columns.reference + (file?.references ?? [])
        return embedding.vectors + references + optionFiles + named.compactMap(\.self)
    }

    /// The share of the work that embedding or transcribing takes. A model takes far longer than the checks.
    var modelShare: Double { embedding.embed == nil && recognition.recogniser == nil ? 0 : 0.9 }

    /// The settings of the checks, with the embeddings and transcripts of a dataset if the options ask for them.
    func settings(
        for input: Dataset, file: SettingsFile?, recordings: (any VersionRecordings)? = nil, status: StatusLine,
        service: any ServiceAccess
    )
        async throws -> MeasureSettings
    {
        var settings = try checkSettings(file: file, recordings: recordings)
        if data.frozen.isSpecified { try await service.acceptProblems(of: data.frozen, in: &settings) }
        settings.embeddings = try await embedding.embeddings(
            of: input, threads: settings.threads, status: status, service: service)
        settings.heard = try await recognition.texts(of: input, status: status, service: service)
        return settings
    }

    /// Reads one subset after the other, and returns the collection's report.
    ///
    /// - Parameter measure: Returns the report of a subset, given its rows and its index.
    func surveySubsets(
        of source: DataSource, settings: MeasureSettings, status: StatusLine,
        measure: (Dataset, Int) async throws -> Report
    ) async throws -> CollectionReport {
        try refuseWithSubsets("--vectors", isGiven: !embedding.vectors.isEmpty && embedding.column == nil)
        try refuseWithSubsets("--recogniser", isGiven: recognition.recogniser != nil)
        let subsets = source.collection.subsets
        var survey = CollectionSurvey(source.collection)
        for (index, layout) in subsets.enumerated() {
            status.show(
                "Subset \(index + 1) of \(subsets.count): \(layout.subset)",
                fraction: Double(index) / Double(subsets.count))
            let input: Dataset
            do {
                input = try source.load(subset: index, threads: settings.threads)
            } catch let error as DatasetError {
                survey.add(error, subset: index)
                continue
            }
            survey.add(try await measure(input, index), of: input, subset: index)
        }
        var report = try survey.report(settings: settings, isWhole: source.selection.subsets.isEmpty)
        report.selection = source.selection.subsets
        status.clear()
        return report
    }

    /// Refuses an option that names one file for the rows of one dataset.
    func refuseWithSubsets(_ option: String, isGiven: Bool) throws {
        guard isGiven else { return }
        throw CommandFailure(
            "usage", "\(option) is for one dataset, but the data has subsets; choose one with \(option: .subset)")
    }
}

private enum Allocator {
    /// Within a check, reusing freed arrays saves page faults. Between checks they are returned to the system.
    private static let retainedFreeBytes: Int32 = 16 << 20
    private static let minReturnedBlockBytes: Int32 = 5 << 20

    static func tune() {
        guard is_heap_unbounded() else { return keep_free_memory(1 << 20) }
        keep_free_memory(retainedFreeBytes)
        return_blocks_from(minReturnedBlockBytes)
    }
}
