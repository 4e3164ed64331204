internal import Consensus
internal import DatasetReader
internal import FileHashing
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// The tasks and answers that a corpus's clips become, validated without a database.
///
/// Rows about the same part of a recording become one task, since manifests overlap and annotators have a row each.
struct CorpusPlan {
    /// Where the content of tasks comes from.
    enum Origin: Hashable {
        case file(path: String)
        /// A recording that the project already has.
        case upload(SourceID)
        case text(String)
    }

    /// One task.
    struct Example {
        /// The first row about it.
        var clip: Clip
        var details = ClipDetails()
        var predictions: [NewPrediction] = []
        var annotations: [ImportedAnnotation] = []
        var gold: String?
        fileprivate var hasDraft = false
    }

    /// A recording or a text, and its tasks.
    struct Entry {
        let origin: Origin
        var name: String
        var examples: [Example] = []
    }

    private struct Key: Hashable {
        let origin: Origin
        let part: Clip.Part?
    }

    static let missingReason: Message =
        "its recording is missing, or several fit; put it with the manifest, or upload all first"
    static let otherFieldsReason: Message =
        "its recording already has a task with other fields; to show it in several, put another field first in the form"

    private(set) var entries: [Entry] = []
    var account: ImportAccount

    private let set: FileSet
    private let fields: ItemFields
    private let subject: ImportSubject
    /// The model or annotator that the corpus's own answers are credited to.
    private let author: String

    /// - Parameter upload: Finds a recording of the project by the name that a manifest has for it.
    init(_ corpus: Corpus, in set: FileSet, _ fields: ItemFields, upload: (String) -> UploadedFile?) throws(ImportError)
    {
        (self.set, self.fields, account) = (set, fields, ImportAccount(reading: corpus.account))
        subject = corpus.layout.subject(fields.settings.subject)
        author = corpus.layout == .quorum ? TextExportReader.author : TranscriptSettings.defaultAnnotator
        var entryIndices: [Origin: Int] = [:]
        var exampleIndices: [Key: Int] = [:]
        var repeats = 0
        for clip in corpus.clips {
            guard let (origin, name) = origin(of: clip, upload) else { continue }
            let entry = entryIndices[origin, default: entries.count]
            if entry == entries.count {
                entryIndices[origin] = entry
                entries.append(Entry(origin: origin, name: name))
            }
            let key = Key(origin: origin, part: clip.part)
            let example = exampleIndices[key, default: entries[entry].examples.count]
            if example == entries[entry].examples.count {
                exampleIndices[key] = example
                entries[entry].examples.append(Example(clip: clip))
            } else if case let form = fields.project.form,
                form.identity(text: nil, metadata: clip.otherFields)
                    != form.identity(text: nil, metadata: entries[entry].examples[example].clip.otherFields)
            {
                throw set.failure(
                    "conflict", in: clip.manifest, row: clip.row, field: form.fields[0].name,
                    Self.otherFieldsReason)
            } else {
                repeats += 1
            }
            var merged = entries[entry].examples[example]
            try merge(clip, into: &merged)
            entries[entry].examples[example] = merged
        }
        if repeats > 0 { account.note("\(repeats) of the rows repeat another row's example, and share its task") }
        try name()
        // Kaldi's speakers are global by definition, and those of an export have been imported before.
        if ![.kaldi, .quorum].contains(corpus.layout) { localiseSpeakers(upload) }
    }

    /// A manifest that lists the turns of several generated speakers in a recording is a diariser's. In a list of clips,
    /// `speaker1` is one voice throughout.
    private mutating func localiseSpeakers(_ upload: (String) -> UploadedFile?) {
        let labels = entries.map { entry in
            Set(entry.examples.filter { $0.clip.part != nil }.compactMap(\.clip.speaker))
                .filter(LocalSpeakers.isGenerated)
        }
        guard labels.contains(where: { $0.count > 1 }) else { return }
        for entry in entries.indices where !labels[entry].isEmpty {
            // A file that cannot be read is reported when it is cut.
            let sha256: String? =
                switch entries[entry].examples[0].clip.content {
                case .file(let path, _): (try? FileSHA256(path: path))?.hexadecimal
                case .named(let name): upload(name)?.sha256
                case .text: nil
                }
            guard let sha256 else { continue }
            let speakers = LocalSpeakers(sha256: sha256, filename: entries[entry].name)
            for (index, example) in entries[entry].examples.enumerated() {
                guard let name = example.clip.speaker.map(speakers.name), name != example.clip.speaker else { continue }
                entries[entry].examples[index].details.speaker = name
                entries[entry].examples[index].details.group = example.clip.group
            }
        }
    }

    private mutating func origin(of clip: Clip, _ upload: (String) -> UploadedFile?) -> (Origin, String)? {
        switch clip.content {
        case .file(let path, let name): return (.file(path: path), name)
        case .text(let text): return (.text(text), clip.manifest)
        case .named(let name):
            if let file = upload(name) {
                account.note("it came without recordings, so the project's recordings of the same names were taken")
                return (.upload(file.source), file.name)
            }
            account.leftOut.add(.record, row: clip.row, of: clip.manifest, Self.missingReason)
            return nil
        }
    }

    private mutating func merge(_ clip: Clip, into example: inout Example) throws(ImportError) {
        if let split = clip.split, let first = example.clip.split, Split(name: split) != Split(name: first) {
            account.note(
                "some examples are listed in two splits, and keep the first (\(clip.manifest) row \(clip.row + 1))")
        }
        for field in [\Clip.id, \.speaker, \.group, \.language, \.split, \.otherFields] {
            example.clip[keyPath: field] = example.clip[keyPath: field] ?? clip[keyPath: field]
        }
        do {
            try addAnswers(of: clip, to: &example)
        } catch {
            throw set.failure(error.code, in: clip.manifest, row: clip.row, field: error.field, error.message)
        }
    }

    private mutating func addAnswers(of clip: Clip, to example: inout Example) throws(ImportError) {
        let settings = fields.settings
        var given = clip.label ?? (fields.project.form.plainKind == .transcription ? clip.transcript : nil)
        if let hypothesis = clip.hypothesis, !hypothesis.allSatisfy(\.isWhitespace) {
            if subject == .predictions {
                given = hypothesis
                account.note("the suggestions are the ASR model's transcripts; the corpus's own were not taken")
            } else if !example.predictions.contains(where: { $0.model == "pred_text" }) {
                example.predictions.insert(try draft(hypothesis, by: "pred_text", of: clip), at: 0)
            }
        }
        guard let given, !given.allSatisfy(\.isWhitespace) else { return }
        let answer = try fields.clipAnswer(given, fields: clip.otherFields, row: clip.row)
        if clip.isCutShort, fields.project.form.plainKind == .transcription, subject == .annotations || subject == .gold
        {
            return account.leftOut.add(.answer, row: clip.row, of: clip.manifest, RecordingTasks.overshootReason)
        }
        let earlier: String?
        switch subject {
        case .items, .predictions:
            earlier = example.hasDraft ? example.predictions.last?.label : nil
            if earlier == nil {
                example.predictions.append(try draft(answer, by: settings.model ?? author, of: clip))
            }
            example.hasDraft = true
        case .annotations:
            let annotation = try fields.annotation(
                annotator: clip.annotator ?? settings.transcripts.annotator ?? author, answer: answer, at: nil,
                row: clip.row)
            earlier = example.annotations.first { $0.annotator == annotation.annotator }?.answer
            if earlier == nil { example.annotations.append(annotation) }
        case .gold:
            earlier = example.gold
            example.gold = earlier ?? answer
        }
        if let earlier, earlier != answer {
            let advice: Message = clip.annotator != nil && subject != .annotations ? "; import them as annotations" : ""
            account.leftOut.add(
                .answer, row: clip.row, of: clip.manifest,
                "an earlier row has another one for the same example\(advice)")
        }
    }

    private func draft(_ answer: String, by model: String, of clip: Clip) throws(ImportError) -> NewPrediction {
        NewPrediction(
            model: try fields.modelName(model, clip.row),
            label: try fields.clipAnswer(answer, fields: clip.otherFields, row: clip.row), score: nil,
            uncertainty: nil)
    }

    /// Gives each recording the shortest name, and each task an ID, that is unique in the corpus.
    private mutating func name() throws(ImportError) {
        func counts(_ names: some Sequence<String>) -> [String: Int] {
            Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
        }
        func fileName(_ entry: Entry) -> String { MemberPath.components(of: entry.name).last ?? entry.name }
        let fileNames = counts(entries.lazy.map(fileName))
        let ids = counts(entries.lazy.flatMap(\.examples).compactMap(\.clip.id))
        var taken: [String: Int] = ids.filter { $0.value == 1 }
        for entry in entries.indices {
            if fileNames[fileName(entries[entry])] == 1 { entries[entry].name = fileName(entries[entry]) }
            for index in entries[entry].examples.indices {
                let clip = entries[entry].examples[index].clip
                var item = clip.id.flatMap { ids[$0] == 1 ? $0 : nil }
                if item == nil, !entries[entry].origin.isText {
                    let name = Self.itemName(of: clip.part, in: entries[entry].name)
                    taken[name, default: 0] += 1
                    item = taken[name] == 1 ? name : "\(name)-\(taken[name, default: 0])"
                }
                entries[entry].examples[index].details = try details(of: clip, item: item)
            }
        }
    }

    /// A recording's name, with the part as in a media fragment: `talk.wav#t=1.5,4.0`.
    private static func itemName(of part: Clip.Part?, in recording: String) -> String {
        let name = String(
            String.UnicodeScalarView(recording.unicodeScalars.filter { $0.value >= 0x20 && $0.value != 0x7F }))
        let short = String(decoding: name.utf8.suffix(120).drop(while: UTF8.isContinuation), as: UTF8.self)
        guard let part else { return short }
        return "\(short)#t=\(part.start)" + (part.end.map { ",\($0)" } ?? "")
            + (part.channel.map { "&channel=\($0)" } ?? "")
    }

    private func details(of clip: Clip, item: String?) throws(ImportError) -> ClipDetails {
        let names = [("id", item), ("speaker", clip.speaker), ("group", clip.group), ("language", clip.language)]
        for case (let field, let name?) in names {
            do {
                _ = try fields.validatedName(name, clip.row, field)
            } catch {
                throw set.failure(error.code, in: clip.manifest, row: clip.row, field: field, error.message)
            }
        }
        var metadata: [String: JSONTree] = [:]
        if case .object(let others)? = clip.otherFields.flatMap({ JSONTree($0) }) { metadata = others }
        if let transcript = clip.transcript, metadata[SpelledOutText.originalField] == nil,
            let spelledOut = SpelledOutText.text(in: { metadata[$0]?.text }),
            SpelledOutText.differs(spelledOut, from: transcript)
        {
            metadata[SpelledOutText.originalField] = .string(transcript)
        }
        if let split = clip.split { metadata["split"] = .string(split) }
        if let language = clip.language { metadata["language"] = .string(language) }
        return ClipDetails(
            item: item, speaker: clip.speaker, group: clip.group ?? clip.speaker,
            metadata: metadata.isEmpty ? nil : JSONTree.object(metadata).json)
    }
}

extension CorpusPlan.Origin {
    var isText: Bool { if case .text = self { true } else { false } }
}
