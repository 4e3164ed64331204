internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Stores a corpus: first the recordings of a batch, then what is known about their tasks.
struct CorpusImporter {
    private static let batchSize = 200

    private let importer: Importer
    private let set: FileSet
    private let fields: ItemFields
    private let uploads: [SourceID: UploadedFile]
    private var plan: CorpusPlan
    private var counts = ImportCounts()
    private var copies: [String] = []

    var account: ImportAccount { plan.account }

    var taskCount: Int { plan.entries.reduce(0) { $0 + $1.examples.count } }

    /// Validates the corpus without changing anything.
    init(_ corpus: Corpus, in set: FileSet, with importer: Importer) async throws {
        self.importer = importer
        self.set = set
        fields = ItemFields(path: set.origin, project: importer.project, settings: importer.settings)
        let index = try await importer.store.sources.recordings(in: importer.project.id)
        uploads = Dictionary(uniqueKeysWithValues: index.files.map { ($0.source, $0) })
        // If a corpus brings its recordings, an upload with the name of a missing one is from another corpus.
        let bringsRecordings = corpus.clips.contains { if case .file = $0.content { true } else { false } }
        let usable = bringsRecordings ? RecordingIndex([]) : index
        var corpus = corpus
        corpus.fitTimes(to: try await Self.durations(of: corpus.timedRecordings, uploads: usable, importer))
        plan = try CorpusPlan(corpus, in: set, fields) { usable.find($0).file }
        try await importer.checkTypes(of: corpus.clips.flatMap(\.fieldFiles), in: set.origin)
        var seen = SeenItems()
        let texts = plan.entries.compactMap { entry in
            if case .text(let text) = entry.origin { (text: text, example: entry.examples[0]) } else { nil }
        }
        for start in stride(from: 0, to: texts.count, by: Importer.batchSize) {
            let batch = texts[start...].prefix(Importer.batchSize)
            let items = try batch.enumerated().map { try item(of: $1.text, $1.example, row: $0) }
            do {
                try await importer.store.sources.check(items, into: importer.project, &seen)
            } catch {
                throw failure(error, among: batch.map(\.example))
            }
        }
    }

    /// - Parameter details: What applies to every recording unless the corpus says otherwise.
    mutating func add(
        details: SourceDetails, by actor: UserID?, now: () -> Timestamp, progress: (Double) -> Void
    ) async throws -> ImportCounts {
        let file = ImportFile(
            name: set.isSingleFile ? set.members[0] : set.name,
            sha256: ImportFile.digest(ofMembers: set.members.map { ($0, set.size(of: $0)) }),
            bytes: set.members.reduce(0) { $0 + set.size(of: $1) }, details: details)
        // A text's row is its position in the source, so rows count on through all batches.
        var firstRow = 0
        for start in stride(from: 0, to: plan.entries.count, by: Self.batchSize) {
            try Task.checkCancellation()
            let entries = Array(plan.entries[start...].prefix(Self.batchSize))
            let tasks = try await tasks(of: entries, details: details, by: actor)
            var items: [ImportedItem] = []
            var examples: [CorpusPlan.Example] = []
            for (entry, tasks) in zip(entries, tasks) {
                for (index, example) in entry.examples.enumerated() {
                    if case .text(let text) = entry.origin {
                        items.append(try item(of: text, example, row: firstRow + examples.count))
                    } else if index < tasks.count, let task = tasks[index] {
                        items.append(Self.item(.task(task), example, row: firstRow + examples.count))
                    } else {
                        continue
                    }
                    examples.append(example)
                }
            }
            for part in Importer.transactions(of: items) where !part.isEmpty {
                do {
                    counts += try await importer.store.sources.add(
                        part, from: file, to: importer.project.id, by: actor, at: now())
                } catch {
                    throw failure(error, among: examples, from: firstRow).after(counts.items + counts.itemsPresent)
                }
            }
            firstRow += examples.count
            progress(Double(start + entries.count) / Double(plan.entries.count))
        }
        if let first = copies.first {
            plan.account.note("\(copies.count) of the recordings have the same bytes as another one (\(first))")
        }
        return counts
    }

    private static func durations(
        of recordings: Set<Clip.Content>, uploads: RecordingIndex, _ importer: Importer
    ) async throws -> [Clip.Content: Double] {
        var durations: [Clip.Content: Double] = [:]
        var files: [(content: Clip.Content, path: String)] = []
        for content in recordings {
            if case .file(let path, _) = content {
                files.append((content, path))
            } else if case .named(let name) = content, let upload = uploads.find(name).file {
                durations[content] = try await importer.store.sources.source(upload.source).duration
            }
        }
        let measured = try await importer.recordings?.durations(ofFiles: files.map(\.path)) ?? []
        for (file, duration) in zip(files, measured) { durations[file.content] = duration }
        return durations
    }

    /// Stores the recordings, and returns the task of each example. Those without one are accounted for.
    private mutating func tasks(
        of entries: [CorpusPlan.Entry], details: SourceDetails, by actor: UserID?
    ) async throws -> [[TaskID?]] {
        let recordings = entries.compactMap {
            Self.recording(of: $0, details, stream: importer.settings.cutting.stream)
        }
        let files = entries.flatMap(\.examples).flatMap(\.clip.fieldFiles)
        // Adding the recordings takes the same locks, so these cannot be held meanwhile.
        _ = try await importer.keep(files) { ImportCounts() }
        var outcomes = try await importer.addRecordings(recordings, by: actor)[...]
        var all: [[TaskID?]] = []
        for entry in entries {
            var tasks: [TaskID?] = []
            var reason: Message = "its times lie outside of its recording"
            switch entry.origin {
            case .text:
                all.append([])
                continue
            case .upload(let source):
                do {
                    tasks = try await recut(source, for: entry, by: actor)
                    counts.itemsPresent += tasks.count { $0 != nil }
                } catch let error as StoreError where error.code == .conflict {
                    reason = error.message
                }
            case .file:
                switch outcomes.removeFirst() {
                case .refused(let name, let refusal): reason = "\(name): \(refusal)"
                case .stored(let stored) where stored.tasks.count != entry.examples.count:
                    reason = "its recording was uploaded with other cuts"
                case .stored(let stored):
                    tasks = stored.tasks
                    counts.items += stored.newTasks
                    counts.itemsPresent += tasks.count { $0 != nil } - stored.newTasks
                    if let other = stored.copyOf { copies.append("\(entry.name) and \(other)") }
                    for warning in stored.warnings { plan.account.note("\(entry.name): \(warning)") }
                }
            }
            for (index, example) in entry.examples.enumerated() where index >= tasks.count || tasks[index] == nil {
                plan.account.leftOut.add(.record, row: example.clip.row, of: example.clip.manifest, reason)
            }
            all.append(try await withoutOtherFields(tasks, of: entry))
        }
        try await importer.recordings?.reconcile(files)
        return all
    }

    /// Leaves out the rows whose recording already has a task with other fields, which their answers are not about.
    private mutating func withoutOtherFields(_ tasks: [TaskID?], of entry: CorpusPlan.Entry) async throws -> [TaskID?] {
        let form = importer.project.form
        guard !form.fieldsInMetadata.isEmpty else { return tasks }
        var tasks = tasks
        for (index, example) in zip(tasks.indices, entry.examples) {
            guard let task = tasks[index] else { continue }
            let stored = try await importer.store.labeling.chunk(of: task).content.metadata
            let clip = example.clip
            if form.identity(text: nil, metadata: stored) != form.identity(text: nil, metadata: clip.otherFields) {
                plan.account.leftOut.add(.record, row: clip.row, of: clip.manifest, CorpusPlan.otherFieldsReason)
                tasks[index] = nil
            }
        }
        return tasks
    }

    private func recut(_ source: SourceID, for entry: CorpusPlan.Entry, by actor: UserID?) async throws -> [TaskID?] {
        do {
            return try await importer.recordingStore().recut(
                source, at: Self.segments(of: entry), splitsChannels: nil, in: importer.project, by: actor)
        } catch let error as StoreError where error.code == .conflict {
            // A clip that was short enough to stay one task needs no other cuts.
            guard entry.isWhole, let file = uploads[source] else { throw error }
            let tasks = try await importer.store.sources.tasks(of: file)
            guard tasks.count == 1 else { throw error }
            return [tasks[0].task]
        }
    }

    private static func recording(of entry: CorpusPlan.Entry, _ defaults: SourceDetails, stream: Int?) -> NewRecording?
    {
        guard case .file(let path) = entry.origin else { return nil }
        func shared(_ values: [String?]) -> String? { Set(values).count == 1 ? values[0] : nil }
        var details = defaults
        details.group = shared(entry.examples.map(\.details.group)) ?? defaults.group
        details.language = shared(entry.examples.map(\.clip.language)) ?? defaults.language
        return NewRecording(
            path: path, name: entry.name,
            cutting: Cutting(entry.isWhole ? .whole : .segments(segments(of: entry))).with(stream: stream),
            details: details, clip: entry.isWhole ? entry.examples[0].details : ClipDetails())
    }

    private static func segments(of entry: CorpusPlan.Entry) -> [Cutting.Segment] {
        entry.examples.map { example in
            let part = example.clip.part ?? Clip.Part()
            return Cutting.Segment(start: part.start, end: part.end, channel: part.channel, details: example.details)
        }
    }

    private func item(of text: String, _ example: CorpusPlan.Example, row: Int) throws(ImportError) -> ImportedItem {
        do {
            let content = try fields.content(
                cells: [fields.project.form.fields[0].name: .string(text)], group: example.details.group,
                metadata: example.details.metadata,
                row: row)
            let reference = try fields.reference(id: example.details.item, task: nil, content: content, row: row)
            return Self.item(reference, content: content, example, row: row)
        } catch {
            throw set.failure(error.code, in: example.clip.manifest, error.message, isDiskFull: error.isDiskFull)
        }
    }

    private static func item(
        _ reference: ItemReference, content: ImportedContent? = nil, _ example: CorpusPlan.Example, row: Int
    ) -> ImportedItem {
        ImportedItem(
            row: row, reference: reference, content: content, predictions: example.predictions,
            annotations: example.annotations, gold: example.gold)
    }

    /// - Parameter examples: Those of the failed batch, whose first has the row `firstRow`.
    private func failure(_ error: StoreError, among examples: [CorpusPlan.Example], from firstRow: Int = 0)
        -> ImportError
    {
        let failure = ImportError(error, path: set.origin)
        guard let row = error.row.map({ $0 - firstRow }), examples.indices.contains(row) else { return failure }
        let clip = examples[row].clip
        return set.failure(failure.code, in: clip.manifest, row: clip.row, field: failure.field, failure.message)
    }
}

extension CorpusPlan.Entry {
    fileprivate var isWhole: Bool { examples.count == 1 && examples[0].clip.part == nil }
}
