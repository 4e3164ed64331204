import AudioChunker
import DurableFiles
import Importer
import LabelStore
import ModelClient
import QuorumCore
import ServiceRecords
import TableIO

/// Reads the items of all inputs in order. A recording is cut only when its turn comes, and its chunks are removed
/// when they are done, so that memory and disk space do not grow with the number of inputs.
actor InputReader {
    enum Page {
        case items([InputItem])
        /// A recording or text that cannot be cut. The other inputs still count.
        case unreadable(ChunkingError, share: Double)
    }

    private enum Cursor {
        case table(ItemTable, path: String)
        case chunks(ChunkFolder)
        case version(DatasetVersion, LabelStore, next: Int)
    }

    private static let examplesPerPage = 1000

    private let run: PredictionRun
    private let ids: ItemIDs
    private let scratch: String
    /// Each input is an equal part of the progress.
    private let shareOfInput: Double
    private var inputs: ArraySlice<PredictionInput>
    private var current: (cursor: Cursor, name: String, count: Int)?
    private var detector: SpeechDetector?

    init(_ inputs: [PredictionInput], ids: ItemIDs, for run: PredictionRun, scratch: String) {
        self.inputs = inputs[...]
        self.ids = ids
        self.run = run
        self.scratch = scratch
        shareOfInput = 1 / Double(inputs.count)
    }

    /// Returns nil at the end. A page may be empty.
    func next() async throws -> Page? {
        if current == nil {
            guard let input = inputs.popFirst() else { return nil }
            do {
                try await open(input)
            } catch let error as ChunkingError where error.isAboutInput {
                return .unreadable(error, share: shareOfInput)
            }
        }
        guard let (_, name, count) = current, var items = try await nextItems() else {
            current = nil
            return .items([])
        }
        for index in items.indices {
            try run.check(items[index], of: name)
            items[index] = items[index].showing(run.question.form)
            items[index].subject = ids.distinct(items[index].subject)
            items[index].share = shareOfInput / Double(count)
            items[index].language = run.reading.language ?? items[index].language
        }
        return .items(items)
    }

    private func open(_ input: PredictionInput) async throws {
        switch input {
        case .table(let path, let rows):
            current = (.table(try run.reading.table(path, for: run.question), path: path), path, rows)
        case .chunks(let path):
            let chunks = try ChunkFolder(path)
            current = (.chunks(chunks), path, chunks.count)
        case .file(let path, let medium):
            let chunks = try ChunkFolder(try await cut(path, medium))
            current = (.chunks(chunks), path, chunks.count)
        case .version(let version, let store):
            let count =
                run.reading.isTrainingTest
                ? try await store.trainings.speech(in: .test, of: version.id).clips : version.exampleCount
            current = (.version(version, store, next: 0), "version \(version.name)", count)
        }
    }

    /// Cuts a file as the server cuts an upload.
    private func cut(_ path: String, _ medium: MediaKind) async throws -> ScratchFolder {
        var chunker = Chunker(settings: run.reading.chunking, language: run.reading.language)
        if medium == .audio { chunker.detector = try loadDetector() }
        chunker.stream = run.reading.stream
        chunker.prefersSpeech = true
        chunker.encoding = run.reading.tables.encoding
        return try await chunker.chunk(path, medium, inScratch: scratch, warningTo: run.status)
    }

    private func loadDetector() throws -> SpeechDetector {
        if let detector { return detector }
        var installed = try SpeechDetector.installed()
        // Say this once, not for every recording.
        if case .energy(let note?) = installed {
            run.status.warn(PredictionWarning(.chunking, Message(verbatim: note)))
            installed = .energy()
        }
        detector = installed
        return installed
    }

    /// Returns nil at the end of the current input.
    private func nextItems() async throws -> [InputItem]? {
        switch current?.cursor {
        case nil: return nil
        case .table(let table, let path):
            return try table.next()?.compactMap { InputItem($0, of: table, at: path) }
        case .chunks(let folder):
            let items = try folder.next()
            return items.isEmpty ? nil : items
        case .version(let version, let store, let next):
            guard next < version.exampleCount else { return nil }
            let ordinals = next..<next + Self.examplesPerPage
            current?.cursor = .version(version, store, next: ordinals.upperBound)
            let examples = try await store.versions.examples(of: version.id, ordinals: ordinals)
            let withheld = try await store.labeling.privateTasks(among: examples.map(\.label.task))
            if !withheld.isEmpty {
                run.status.warn(
                    PredictionWarning(.skipped, "\(withheld.count) of the examples are private, and are not sent"))
            }
            return examples.filter { !withheld.contains($0.label.task) }
                .compactMap { example in item(for: example).map { (source: example.source.id, item: $0) } }
                // Adjacent chunks must follow one another to share a window.
                .sorted { ($0.source, $0.item.subject.start ?? 0) < ($1.source, $1.item.subject.start ?? 0) }
                .map(\.item)
        }
    }

    /// Returns the item of an example, or nil if the run does not ask for the example.
    private func item(for example: VersionExample) -> InputItem? {
        guard run.reading.isTrainingTest else {
            return example.split == run.reading.split ?? example.split ? InputItem(example) : nil
        }
        guard example.split == .test, Training.Speech.includes(example.chunk) else { return nil }
        var item = InputItem(example)
        item.subject.id = "\(example.label.task)"
        return item
    }
}

extension ChunkingError {
    /// Whether other inputs may still be cut.
    fileprivate var isAboutInput: Bool {
        ![.cancelled, .unwritable, .outputExists, .invalidSettings, .damagedModel, .missingLibrary].contains(code)
    }
}
