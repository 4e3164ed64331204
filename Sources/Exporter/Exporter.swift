internal import DurableFiles
package import LabelStore
internal import QuorumCore
package import ServiceRecords

/// Writes a frozen dataset version as files a training job reads.
package enum Exporter {
    /// Exports a version into a new folder. On failure, the folder is not created.
    ///
    /// The folder holds the shards, `manifest.json` (sizes and checksums), `lineage.jsonl` (where each example comes
    /// from), `README.md` (the dataset card) and `croissant.json` (machine-readable metadata). The same version, format
    /// and options give the same bytes, unless word times have been added. After a crash, the same export reuses the
    /// shards that were finished.
    ///
    /// - Parameters:
    ///   - threads: The number of threads that read recordings and compute features.
    ///   - pageLength: The number of examples to read from the database at a time.
    /// - Complexity: The examples are read from the database once, and kept on the disk of `out` for the later passes.
    ///   Buffers are bounded, whatever the size of the shards.
    @discardableResult
    package static func export(
        _ id: VersionID, from store: LabelStore, media: any RecordingFiles, format: ExportFormat, to out: String,
        options: ExportOptions, threads: Int = 1, pageLength: Int = ExamplePages.defaultLength,
        gate: (any ExportGate)? = nil,
        progress: ExportProgress.Handler? = nil
    ) async throws(ExportError) -> ExportResult {
        precondition(threads > 0, "An export needs a thread")
        try options.validate()
        let (version, project): (DatasetVersion, Project)
        var tags: TranscriptTags?
        var timingRevision: Int64?
        do {
            (version, project) = try await (store.versions.version(id), store.versions.project(of: id))
            if format.usesWordTimes(with: options) { timingRevision = try await store.sources.timingRevision(of: id) }
            if options.tags != .keep {
                tags = TranscriptTags(declared: try await store.projects.transcriptionAids(of: project.id).allTags)
            }
        } catch {
            throw ExportError(store: error)
        }
        var options = options
        try await options.filter.resolveModel(for: version, in: store)
        let subject = try ExportSubject(format, options: options, of: project)
        options.question = subject.questionName
        let format = (subject.chats == nil ? nil : format.chatsVariant) ?? format
        let view = FormView(project, subject: subject, format: format)
        let staging = try writing { () throws(FileError) in try StagedFolder(for: out) }
        // A rerun that stops before writing, such as at the gate, must not discard the shards of a crashed run.
        staging.keepsLeftovers = true
        var run = ExportRun(
            version: version, project: view.project, view: view, store: store, media: media, format: format,
            options: options, tags: tags, timingRevision: timingRevision, threads: threads, pageLength: pageLength,
            spool: ExampleSpool(in: staging.path))
        return try await withTaskExecutorPreference(BlockingIOExecutor()) {
            () async throws(ExportError) -> ExportResult in
            if subject.pairsTasks { run.pairs = try await run.findPairs() }
            return try await run.write(to: staging, gate: gate, progress: progress)
        }
    }
}
