import Importer
import LabelServices
package import LabelStore
import LoopbackAudio
package import MediaStorage
package import ModelClient
package import ModelRuntime
import QuorumCore
package import ServiceRecords
import Transcripts

/// One run of `quorum predict`: checks the inputs, opens the output, and sends what it does not have yet.
package struct PredictionRun: Sendable {
    var settings: ModelSettings
    /// Nil for a model on a server.
    let localModel: LocalWhisper?
    let question: ModelQuestion
    let key: String?
    private(set) var reading: InputSettings
    let policy: RetryPolicy
    var out: String
    let retriesFailed: Bool
    var status: any PredictionStatus
    /// Whether each row also has the pauses of its chunk, from which captions estimate missing word times.
    var writesPauses = false
    /// The versions of the judges in the project that the question comes from.
    package var judgeVersions: [JudgeVersion] = []

    /// - Parameter out: The JSON Lines file to write or to continue. Captions choose their own.
    package init(
        settings: ModelSettings, localModel: LocalWhisper?, question: ModelQuestion, key: String?,
        reading: InputSettings, policy: RetryPolicy, out: String, retriesFailed: Bool, status: any PredictionStatus
    ) {
        self.settings = settings
        self.localModel = localModel
        self.question = question
        self.key = key
        self.reading = reading
        // A labeling configuration names the columns that its backend reads.
        if settings.labelConfig != nil { self.reading.sendsOnlyText = true }
        self.policy = policy
        self.out = out
        self.retriesFailed = retriesFailed
        self.status = status
        if settings.api == .transcriptions, let language = reading.language {
            let code = WhisperLanguage.requestCode(of: language)
            if code == nil || localModel != nil && code.map(WhisperLanguage.isKnown) == false {
                status.warn(
                    PredictionWarning(
                        .language, "Whisper does not know the language \(language), so the model chooses one"))
            }
        }
    }

    /// Decides whether a chat model writes reasons. Without a choice, an output is continued as it was begun.
    package mutating func askForReasons(_ choice: Bool?) {
        settings.askForReasons(choice ?? PredictionFile.hasReasons(out))
    }

    /// What the question applies to.
    var media: Set<MediaKind> { question.medium.map { [$0] } ?? [.audio, .text] }

    var finder: InputFinder { InputFinder(kind: question.form.plainKind, media: media, out: out, status: status) }

    /// - Throws: `PredictionError` if the model cannot take the item.
    func check(_ item: InputItem, of input: String) throws {
        guard media.contains(item.medium), !question.form.hasPair || item.subject.pair != nil else {
            throw finder.unsuitable(input)
        }
        guard item.medium == .audio, settings.api == .labelStudio, !settings.isOnThisMachine else { return }
        throw PredictionError(
            "usage",
            "a Label Studio backend downloads the audio, which this command serves only to its own machine; run it "
                + "there with --endpoint http://localhost:PORT, or connect the backend to a project")
    }

    /// A chat model needs all fields of a form. A file fills only the main one, and a table has no stored pictures.
    private func checkFields(of input: PredictionInput) throws {
        guard settings.api == .chat else { return }
        var missing = question.form.fieldsInMetadata
        if case .table = input { missing = question.form.fields.filter(\.type.isFile) }
        guard let field = missing.first else { return }
        throw PredictionError(
            "usage",
            "these files cannot fill the field \"\(field.name)\"; import them and connect the model to the project, "
                + "or give a version with --version")
    }

    package func perform(on paths: [String]) async throws -> PredictionSummary {
        var ids = ItemIDs()
        var columns: [SentColumns] = []
        let inputs = try paths.flatMap(finder.inputs).map { input -> PredictionInput in
            try checkFields(of: input)
            if case .chunks(let path) = input, reading.stream != nil {
                throw PredictionError("usage", "\(path): it is already cut; leave out --stream", path: path)
            }
            guard case .table(let path, _) = input else { return input }
            status.show("Checking \(path)", fraction: 0)
            let table = try reading.table(path, for: question)
            let rows = try ids.add(table, at: path, form: question.form)
            for line in table.skippedRecords { status.warn(PredictionWarning(.skipped, "\(line)", about: path)) }
            if let example = table.example { columns.append(SentColumns(example, of: path)) }
            return .table(path, rows: rows)
        }
        for note in columns.compactMap(\.note) { status.print(note) }
        var summary = try await perform(inputs, ids, store: nil)
        if !columns.isEmpty { summary.columns = columns }
        return summary
    }

    package func perform(
        on version: DatasetVersion, in store: LabelStore, media: (any MediaStore)?
    ) async throws -> PredictionSummary {
        try await perform([.version(version, store)], ItemIDs(), store: media)
    }

    private func perform(
        _ inputs: [PredictionInput], _ ids: ItemIDs, store: (any MediaStore)?
    ) async throws -> PredictionSummary {
        let audio = ChunkAudio(store: store, scratch: PredictionFile.scratchPath(of: out))
        guard settings.api == .labelStudio, media.contains(.audio), settings.isOnThisMachine else {
            return try await send(inputs, ids, audio: audio)
        }
        return try await LoopbackAudioServer.run { server in
            var served = audio
            served.server = server
            return try await send(inputs, ids, audio: served)
        }
    }

    private func send(_ inputs: [PredictionInput], _ ids: ItemIDs, audio: ChunkAudio) async throws -> PredictionSummary
    {
        let predictor = settings.predictor(
            for: question, key: key, audio: audio, allowsPrivate: true, localModel: localModel
        ) {
            status.show("Downloading \(settings.name): \(Int($0 * 100)) %", fraction: 0)
        }
        if localModel != nil { status.show("Loading \(settings.name)", fraction: 0) }
        let retries = RetryNotices(status)
        let version: String?
        do {
            version = try await PredictionLoop.prepare(predictor, policy: policy, onRetry: retries.report)
        } catch let error as ModelError {
            var summary = PredictionSummary(out: out, model: settings.predictionName())
            summary.stopped = PredictionSummary.Stop(error.problem)
            return summary
        }
        let model = versionedName(of: settings.predictionName(reportedVersion: version))
        let file = try PredictionFile(out, for: header(model), question: question, ids: ids)
        let spent = file.spending.cost
        let queue = FileQueue(
            InputReader(inputs, ids: ids, for: self, scratch: audio.scratch), into: file,
            summary: PredictionSummary(out: out, model: model), prices: settings.prices, isPaid: predictor.isPaid,
            retriesFailed: retriesFailed, writesPauses: writesPauses, status: status, retries: retries)
        let prepared = queue.preparingSpeech(
            for: question, api: settings.api, audio: audio,
            withoutSpeech: SpeechlessAudio(sendsAllChunks: reading.sendsAllChunks, isBuiltInModel: localModel != nil))
        do {
            let problem = try await PredictionLoop(
                predictor, settings: settings, policy: policy, queue: prepared, spent: spent
            ).run()
            return await queue.close(problem.map(PredictionSummary.Stop.init))
        } catch {
            let summary = await queue.close(.cancelled)
            guard Task.isCancelled else { throw error }
            return summary
        }
    }

    /// Returns the name for the predictions. Importing them must not mix them with another version of the project's judge.
    private func versionedName(of judge: String) -> String {
        guard judgeVersions.contains(where: { $0.judge == judge }),
            let instructions = question.judgeInstructions(for: settings)
        else { return judge }
        let digest = UInt32(truncatingIfNeeded: [instructions.systemMessage, instructions.fields].stableHash)
        return judgeVersions.version(of: judge, given: instructions)?.model ?? "\(judge)#x\(String(digest, radix: 16))"
    }

    /// The address, the limits and the inputs may change between the runs that write one file.
    private func header(_ model: String) -> PredictionJournal.Header {
        let chunking = reading.chunking
        let schema = question.form.questions[0]
        let asked = [schema.kind.rawValue, schema.scale.map { "\($0.points)" } ?? ""] + schema.labels
        var dependencies: [String: [String]] = [
            "protocol": [settings.api.rawValue],
            "question": question.form.storedJSON.map { [$0] } ?? asked,
            // Only a chat model sees the guidelines.
            "guidelines": [settings.api == .chat ? question.guidelines : ""],
            "prompt": [settings.prompt ?? ""], "labeling configuration": [settings.labelConfig ?? ""],
            "language": [reading.language ?? ""],
            "chunking": media.contains(.audio)
                ? [chunking.minimum, chunking.maximum, chunking.pause].map { "\($0)" } : [],
        ]
        if settings.asksForReasons { dependencies[PredictionJournal.Header.reasonsSetting] = ["before the answer"] }
        if let stream = reading.stream { dependencies["audio stream"] = ["\(stream)"] }
        if reading.sendsAllChunks { dependencies["choice of chunks"] = ["all"] }
        if settings.api == .chat, question.hidesFieldNames { dependencies["naming of compared fields"] = ["neutral"] }
        return PredictionJournal.Header(model: model, settings: dependencies)
    }
}

extension ModelSettings {
    fileprivate var isOnThisMachine: Bool {
        host?.lowercased().wholeMatch(of: /localhost|::1|0\.0\.0\.0|127(\.\d+){3}/) != nil
    }
}

extension ModelQuestion {
    package static let transcription = ModelQuestion(
        project: 1, form: Form(asking: QuestionSettings(kind: .transcription)), guidelines: "")
}
