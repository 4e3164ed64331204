internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import Synchronization

/// One row of a version, with the key that identifies it in every export.
///
/// This is a class because it is passed around often, and each copy of a struct would retain all its strings.
final class Example: Sendable {
    let key: String
    let ordinal: Int
    let split: Split
    let group: String
    let chunk: Chunk
    let sharedSource: SharedSource
    let label: ConsensusLabel
    /// Nil if tags are kept.
    let tagRemoval: TranscriptTags.Removal?
    /// The ID that the item was imported with; nil for a chunk of an upload.
    let item: String?
    let task: FormTask
    /// nil for a whole task.
    let part: TaskPart?
    /// The other task of a row that pairs two.
    let rejected: Example?
    private let parsedFields = Mutex<ImportedFields?>(nil)

    init(
        key: String, ordinal: Int, split: Split, group: String, chunk: Chunk, source: SharedSource,
        label: ConsensusLabel,
        item: String? = nil, tags: TranscriptTags? = nil, task: FormTask, part: TaskPart? = nil,
        rejected: Example? = nil
    ) {
        self.rejected = rejected
        self.task = task
        self.part = part
        tagRemoval = tags?.remove(from: label.label)
        self.key = key
        self.ordinal = ordinal
        self.split = split
        self.group = group
        self.chunk = chunk
        sharedSource = source
        self.label = label
        self.item = item
    }

    var source: Source { sharedSource.value }

    /// The examples that the row is made of.
    var tasks: [Example] { rejected.map { [self, $0] } ?? [self] }

    /// Who decided the row. A pair is a model's if either of its labels is.
    var labelSource: LabelSource { rejected?.labelSource == .model ? .model : LabelSource(label) }

    func preferred(over other: Example) -> Example {
        Example(
            key: key, ordinal: ordinal, split: split, group: group, chunk: chunk, source: sharedSource, label: label,
            item: item, task: task, rejected: other)
    }

    /// The label as it is exported, which may be without its tags.
    var answer: String { tagRemoval?.text ?? label.label }

    var audio: AudioSpan? {
        if case .audio(let span) = chunk.content { span } else { nil }
    }

    /// The text that was labeled; nil for a recording.
    var passage: TextSpan? {
        if case .text(let span) = chunk.content { span } else { nil }
    }

    /// The strings in the default columns, for estimating the size of a row.
    var strings: [String?] {
        [
            passage?.text, passage?.pair?.a, passage?.pair?.b, task.storedMetadata, answer,
            key, source.filename,
            group,
        ]
    }

    /// The chunk's range in its source: seconds for a recording, bytes for a text.
    var bounds: (start: Double, end: Double) {
        switch chunk.content {
        case .audio(let span): (span.start, span.end)
        case .text(let span): (Double(span.startByte), Double(span.endByte))
        }
    }

    /// The chunk's own speaker, or else the group that the uploader named. A source without one counts as a speaker of
    /// its own, and so does each side of a call.
    var speaker: String {
        if let speaker = audio?.speaker { return speaker }
        let name = group == source.sha256 ? "unknown-\(source.sha256.prefix(12))" : group
        guard let channel = audio?.channel, source.cutting.splitsChannels else { return name }
        return "\(name)-c\(channel)"
    }

    /// The transcript after the project's normalisation, in lower case and without punctuation.
    var normalizedText: String {
        let key = tagRemoval.map { TranscriptTags.removing($0.tags, fromNormalised: label.key) } ?? label.key
        let words = TranscriptWords(key, normalisation: .default)
        guard WordBreaks.mayBreak(key.utf8) else { return words.normalisedText }
        // A key lacks the spaces that Thai has between phrases, or that a Chinese corpus has between words.
        let written = TranscriptWords(answer, normalisation: .default)
        return (written.keys == words.keys ? written : words).normalisedText
    }

    /// The item's own language if it was imported with one, or else its source's.
    var language: String? {
        func column(_ name: String) -> String? { importedFields[name].text ?? task.fields.values[name]?.text }
        return column("language") ?? column("lang") ?? source.details.language
    }

    /// Parsed on first use, and then shared by all columns.
    var importedFields: ImportedFields {
        parsedFields.withLock { cached in
            let fields = cached ?? ImportedFields(json: chunk.content.metadata)
            cached = fields
            return fields
        }
    }

    /// Identifies the example in error messages.
    var chunkDescription: String {
        switch chunk.content {
        case .audio(let span): "chunk \(chunk.id) of \"\(source.filename)\" (\(span.start) s to \(span.end) s)"
        case .text(let span): "chunk \(chunk.id) of \"\(source.filename)\" (bytes \(span.startByte) to \(span.endByte))"
        }
    }
}
