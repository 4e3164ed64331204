import AudioChunker
import DurableFiles
import Foundation
import Importer
import LabelStore
import LabelWorker
import ModelClient
import QuorumCore
import ServiceRecords

/// One chunk, passage or table row to predict.
struct InputItem: Sendable {
    var subject: PredictionSubject
    let content: ModelItem.Content
    var language: String?
    /// Its share of all the work, for the progress line.
    var share = 0.0
    /// Keeps a chunk's temporary file until the item is done.
    var folder: ScratchFolder?

    var medium: MediaKind { if case .audio = content { .audio } else { .text } }

    /// Adds a form's fields to the subject.
    func showing(_ form: Form) -> InputItem {
        guard case .text(let span) = content else { return self }
        var item = self
        item.subject.setFields(of: form, from: TaskFields(of: form, in: .text(span)).values)
        return item
    }
}

extension InputItem {
    /// - Parameter id: The ID of an imported item, which then takes the place of its position in the file.
    init(_ chunk: ChunkContent, id: String? = nil, source: String, sha256: String, language: String? = nil) {
        var subject = PredictionSubject(id: id, source: source, sha256: sha256)
        switch chunk {
        case .audio(let span):
            // An encoder's delay can put the first chunk just before zero, which no reader of the rows accepts.
            subject.start = max(0, span.start)
            subject.end = span.end
            content = .audio(span, recording: Int64(truncatingIfNeeded: sha256.hashValue))
        case .text(let span):
            if id == nil {
                subject.start = Double(span.startByte)
                subject.end = Double(span.endByte)
            }
            subject.text = span.text
            subject.pair = span.pair
            content = .text(span)
        }
        self.subject = subject
        self.language = language
    }

    init(_ example: VersionExample) {
        self.init(
            example.chunk.content, id: example.item, source: example.source.filename, sha256: example.source.sha256,
            language: example.source.details.language)
    }

    init?(_ row: ImportedItem, of table: ItemTable, at path: String) {
        guard let content = row.content, case .item(let id) = row.reference else { return nil }
        var subject = PredictionSubject(id: id, source: URL(filePath: path).lastPathComponent, sha256: table.sha256)
        subject.text = content.text
        subject.pair = content.pair
        subject.group = content.hasOwnGroup ? content.group : nil
        subject.example = table.example?.message(for: content)
        let text = subject.example ?? content.text
        let span = TextSpan(
            startByte: 0, endByte: Int64(text.utf8.count), text: text, pair: content.pair, metadata: content.metadata)
        self.init(subject: subject, content: .text(span))
    }

    init(_ record: ChunkRecord, in folder: String) {
        let content = record.content(in: folder)
        switch record {
        case .audio(let chunk):
            self.init(content, source: chunk.source, sha256: chunk.sourceSHA256, language: chunk.language)
        case .text(let passage):
            self.init(content, source: passage.source, sha256: passage.sourceSHA256, language: passage.language)
        }
    }
}
