internal import CSystemCalls
internal import DurableFiles
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// One export. A first pass surveys the version, and a second pass writes the files. All passes share one spool.
struct ExportRun {
    let version: DatasetVersion
    let project: Project
    let view: FormView
    let store: LabelStore
    let media: any RecordingFiles
    let format: ExportFormat
    let options: ExportOptions
    /// Nil unless `options` remove them.
    let tags: TranscriptTags?
    /// Nil if the export uses no stored times.
    let timingRevision: Int64?
    let threads: Int
    let pageLength: Int
    let spool: ExampleSpool
    /// Set if each row is made of two tasks.
    var pairs: ReplyPairs?

    var whisper: WhisperRequirements? { WhisperRequirements(options.features, kind: project.kind) }

    /// - Parameter selection: The split of each example to read. Nil reads all.
    func pages(selection: [Split?]? = nil) -> ExamplePages {
        // Only the first pass, which has no selection yet, looks for caveats.
        let needsPauses = format.usesWordTimes(with: options) || format.info.checksPauses && selection == nil
        return ExamplePages(
            of: version, in: store, pageLength: pageLength, spool: spool, selection: selection, tags: tags,
            withTimings: timingRevision != nil,
            waveforms: needsPauses ? media : nil, view: view, pairs: pairs)
    }

    func write(
        to staging: StagedFolder, gate: (any ExportGate)?, progress: ExportProgress.Handler?
    ) async throws(ExportError) -> ExportResult {
        let columns = options.columns.union(format.info.impliedColumns)
        let extras = try await ExtraColumns.load(
            columns, of: project,
            from: ExamplePages(of: version, in: store, pageLength: pageLength, spool: spool, view: view))
        let (survey, plan) = try await surveyAndPlan(extras: extras)
        let context = makeContext(survey: survey, plan: plan, extras: extras)
        let dataset = try format.implementation.init(context)
        let selection = survey.splitsByOrdinal
        let rows = ExportedRows(
            version: version, store: store, spool: spool, splitsByOrdinal: selection, form: exportedForm,
            holdsLabels: view.subject.chats == nil)
        let gateResult = try await gate?.enforce(on: rows) ?? .notChecked
        // Otherwise the memory that the gate freed would add to that of the writers.
        return_free_memory()

        let journal = try ShardJournal(root: staging.path, format: format, context: context)
        let recovered = try journal.recover(from: staging.leftovers, threads: threads)
        staging.removeLeftovers()

        let folder = OutputFolder(root: staging.path)
        let shardSet = ShardSet(plan.shards, format: dataset, journal: journal, recovered: recovered)
        let loader = RecordLoader(media: media, format: dataset, features: options.features)
        let measures = try await ExportPipeline(
            plan: plan, shards: shardSet, queue: LoadQueue(loader: loader, threads: threads),
            lineage: LineageFile(
                in: folder, project: project, version: version, isForWhisper: whisper?.hasTranscripts == true),
            measures: ExportMeasures(view),
            onProgress: progress
        ).run(pages(selection: selection))
        spool.discard()

        // Likewise, the writers' memory would add to that of the agreement coefficients.
        return_free_memory()

        let (shards, dataFiles) = try shardSet.writeIndex()
        let unsettled = try await UnsettledVotes(
            of: version, in: store, view: view, examples: selection.count { $0 != nil })
        let description = ExportDescription(
            project: project, version: version, options: options, layout: dataset.layout, survey: survey,
            shards: shards, files: try folder.finish() + dataFiles, answers: measures.answers,
            measures: measures.values(with: unsettled), gate: gateResult, view: view,
            accepted: survey.content.hasModelLabels ? try await acceptedLabels() : [],
            omittedModelLabels: try await omittedModelLabels(), judge: try await judgedRows(among: selection))
        for (name, bytes) in description.metadataFiles { try folder.write(bytes, to: name) }
        let manifest = Manifest(
            context, format: format, tags: tags, gate: gateResult, shards: shards,
            files: try folder.finish() + dataFiles, judge: description.judge)
        try folder.write(manifest.json(), to: Manifest.fileName)

        try await publish(staging, removing: journal)
        var examples = OrdinalSet()
        for ordinal in selection.indices where selection[ordinal] != nil { examples.insert(ordinal) }
        return ExportResult(manifest: manifest, version: version, examples: examples, notices: survey.noticeTexts)
    }

    private func omittedModelLabels() async throws(ExportError) -> Int {
        do {
            return try await store.versions.versionHistory(of: version.project).caveats(of: version).omittedModelLabels
        } catch {
            throw ExportError(store: error)
        }
    }

    private func judgedRows(among selection: [Split?]) async throws(ExportError) -> JudgedRows? {
        do {
            return try await JudgedRows(of: version, view: view, selection: selection, in: store)
        } catch {
            throw ExportError(store: error)
        }
    }

    private func acceptedLabels() async throws(ExportError) -> [AcceptedLabels] {
        do {
            return try await store.versions.acceptedLabels(in: version)
        } catch {
            throw ExportError(store: error)
        }
    }

    /// The fields and questions that a model is trained on.
    private var exportedForm: Form {
        let subject = view.question?.on ?? view.form.fields[0].name
        var form = view.form
        form.fields.removeAll { format.info.forms == .subject && view.extracted != nil && $0.name != subject }
        if let chats = view.subject.chats { form.fields.removeAll { !$0.type.isFile && !chats.fields.contains($0) } }
        form.questions = view.questions + [view.words].compactMap { $0 }
        return form
    }

    private func makeContext(survey: ExportSurvey, plan: ShardPlan, extras: [ExportColumn]) -> ExportContext {
        let schema = ExportSchema(
            project: project, content: survey.content, features: options.features, extras: extras, view: view)
        return ExportContext(
            project: project, version: version, options: options, schema: schema, survey: survey, shards: plan.shards,
            timingRevision: timingRevision)
    }

    private func publish(_ staging: StagedFolder, removing journal: ShardJournal) async throws(ExportError) {
        // Syncing can take long, so it is done while a crash can still be resumed.
        try writing { () throws(FileError) in try FolderTree.sync(staging.path) }
        try await checkNothingWasErased()
        try ExportError.checkCancellation()
        journal.remove()
        try writing { () throws(FileError) in try staging.publish() }
    }

    /// Fails if examples were erased during the export, so that erased data is never published.
    func checkNothingWasErased() async throws(ExportError) {
        let current: DatasetVersion
        do {
            current = try await store.versions.version(version.id)
        } catch {
            throw ExportError(store: error)
        }
        guard current.erasedCount == version.erasedCount else {
            throw ExportError(
                .store, "version \(version.name)", "examples were erased during the export", remedy: "export again")
        }
    }
}
