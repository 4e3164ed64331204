import Documents
import Foundation
import QuorumCore
import Transcripts

/// Splits one text source into passages, captions or pairs.
struct TextJob {
    static let defaultColumn = "text"

    let chunker: Chunker
    let input: ChunkInput
    let format: TextFormat
    let cancellation: Cancellation
    /// Name of the recording that captions belong to.
    var recording: String?
    /// Where to save the text that is extracted from a document.
    var extractPath: String?

    func split(_ source: SourceIdentity) throws(ChunkingError) -> ChunkManifest {
        if chunker.readsPairs { return try pairs(source) }
        let splitter = PassageSplitter(
            settings: chunker.passages, breaker: try .forPassages(in: chunker.language))
        return switch format {
        case .document(.plain), .document(.markdown): try runningText(source, splitter)
        case .document: try extractedText(source, splitter)
        case .subRip, .webVTT: try captions(source)
        case .json, .jsonLines, .delimited: try cells(source, splitter)
        }
    }

    private func runningText(
        _ source: SourceIdentity, _ splitter: PassageSplitter
    ) throws(ChunkingError) -> ChunkManifest {
        let file = try TextFile(input, encoding: chunker.encoding)
        let text = try file.text()
        var warnings = file.warnings
        let blocks: [TextBlock]
        if format == .document(.markdown) {
            blocks = MarkdownBlocks.all(in: text.bytes)
            if blocks.first?.range.lowerBound != 0 { warnings.append("left out the front matter") }
        } else if PlainTextBlocks.hasOneTextPerLine(text.bytes) {
            blocks = PlainTextBlocks.lines(in: text.bytes)
        } else {
            blocks = PlainTextBlocks.all(in: text.bytes)
        }
        let ranges = passages(of: text.bytes, blocks, splitter)
        var records = ranges.enumerated().map { record(text, $1, number: $0, source) }
        // Include any byte order mark, so that the passages cover the whole file.
        if ranges.first?.lowerBound == 0 { records[0].startByte = 0 }
        return try manifest(records, source, encoding: file.encoding, warnings: warnings)
    }

    private func extractedText(
        _ source: SourceIdentity, _ splitter: PassageSplitter
    ) throws(ChunkingError) -> ChunkManifest {
        try TextFile.check(chunker.encoding, of: input)
        let document: Document
        do {
            document = try Document(path: input.path, name: input.name, encoding: chunker.encoding) {
                cancellation.isCancelled
            }
        } catch {
            try cancellation.check(input.path)
            throw ChunkingError(error, name: input.name, hasExplicitEncoding: true)
        }
        try cancellation.check(input.path)
        if let extractPath { try writeFile(extractPath, Data(document.utf8)) }
        var pages = document.pages[...]
        let records = passages(of: document.utf8, document.blocks, splitter).enumerated().map { number, range in
            while let next = pages.dropFirst().first, next.offset <= range.lowerBound { pages.removeFirst() }
            return TextChunkRecord(
                id: "\(source.name)#\(number)", source: source.name, sourceSHA256: source.sha256,
                startByte: Int64(range.lowerBound), endByte: Int64(range.upperBound),
                text: String(decoding: document.utf8[range], as: UTF8.self), page: pages.first?.page,
                language: source.language)
        }
        return try manifest(records, source, encoding: document.encoding, warnings: document.warnings)
    }

    private func passages(of text: [UInt8], _ blocks: [TextBlock], _ splitter: PassageSplitter) -> [Range<Int>] {
        guard let start = blocks.first?.range.lowerBound else { return [] }
        return switch input.cutting.kind {
        case .whole: [start..<text.count]
        case .lines: PlainTextBlocks.lines(in: text, from: start).map(\.range)
        case .pauses, .segments: splitter.split(text, blocks: blocks)
        }
    }

    private func captions(_ source: SourceIdentity) throws(ChunkingError) -> ChunkManifest {
        let file = try TextFile(input, encoding: chunker.encoding)
        let text = try file.text()
        let captions = Captions(text.bytes)
        guard !captions.captions.isEmpty else {
            throw ChunkingError(
                .emptyFile, path: input.name,
                ([Message("it contains no captions")] + captions.warnings).joined(by: "; "),
                remedy: "use an SRT or WebVTT file with cue times such as 00:00:01,000 --> 00:00:02,000")
        }
        let records = captions.captions.enumerated().map { index, caption in
            var record = record(text, caption.range, number: index, row: index + 1, source)
            record.text = caption.segment.text
            record.start = caption.segment.start
            record.end = caption.segment.end
            record.speaker = caption.segment.speaker
            record.recording = recording
            return record
        }
        return try manifest(
            records, source, encoding: file.encoding, warnings: file.warnings + captions.warnings + captions.notes)
    }

    private func cells(
        _ source: SourceIdentity, _ splitter: PassageSplitter
    ) throws(ChunkingError) -> ChunkManifest {
        let column = chunker.column ?? Self.defaultColumn
        let file = try TextFile(input, columns: [column], encoding: chunker.encoding)
        let (cells, missing) = try file.cells(of: column)
        var records: [TextChunkRecord] = []
        for (row, cell) in cells where !cell.bytes.allSatisfy(\.isBlank) {
            for range in passages(of: cell.bytes, PlainTextBlocks.all(in: cell.bytes), splitter) {
                records.append(record(cell, range, number: records.count, row: row, source))
            }
        }
        let warnings: [Message] = file.warnings + (missing > 0 ? ["skipped rows without text: \(missing)"] : [])
        return try manifest(records, source, encoding: file.encoding, warnings: warnings)
    }

    private func pairs(_ source: SourceIdentity) throws(ChunkingError) -> ChunkManifest {
        guard format.isTable else {
            throw ChunkingError(
                .notText, path: input.name, "it is not a table, so it has no text pairs",
                remedy: "use a CSV or JSONL file with columns a and b")
        }
        let file = try TextFile(
            input, columns: ["a", "b", chunker.column ?? Self.defaultColumn], encoding: chunker.encoding)
        let pairs = try TextPairs(name: input.name, column: chunker.column) {
            column throws(ChunkingError) in try file.cells(of: column).cells
        }.pairs
        let records = pairs.enumerated().map { record(of: $1, number: $0, source) }
        return try manifest(records, source, encoding: file.encoding, warnings: file.warnings)
    }

    private func record(
        _ text: OffsetText, _ range: Range<Int>, number: Int, row: Int? = nil, _ source: SourceIdentity
    ) -> TextChunkRecord {
        TextChunkRecord(
            id: "\(source.name)#\(number)", source: source.name, sourceSHA256: source.sha256,
            startByte: Int64(text.fileOffset(range.lowerBound)), endByte: Int64(text.fileOffset(range.upperBound)),
            text: text.string(range), row: row, language: source.language)
    }

    private func manifest(
        _ records: [TextChunkRecord], _ source: SourceIdentity, encoding: String?, warnings: [Message]
    ) throws(ChunkingError) -> ChunkManifest {
        guard !records.isEmpty else {
            throw ChunkingError(
                .emptyFile, path: input.name, "there is no text in it", remedy: "use a file that contains text")
        }
        let report = SourceReport(
            kind: .text, source: source.name, sha256: source.sha256, encoding: encoding,
            format: format.name, chunks: records.count, language: source.language,
            warningMessages: warnings, decoderErrors: [])
        return ChunkManifest(source: report, chunks: records.map(ChunkRecord.text))
    }

    private func record(of pair: TextPairs.Pair, number: Int, _ source: SourceIdentity) -> TextChunkRecord {
        func string(_ text: OffsetText) -> String { text.string(0..<text.bytes.count) }
        var record = TextChunkRecord(
            id: "\(source.name)#\(number)", source: source.name, sourceSHA256: source.sha256,
            startByte: Int64(pair.bytes.lowerBound), endByte: Int64(pair.bytes.upperBound),
            text: pair.text.map(string) ?? "", row: pair.row, language: source.language)
        record.a = string(pair.a)
        record.b = string(pair.b)
        return record
    }
}

extension SentenceBreaker {
    fileprivate static func forPassages(in language: String?) throws(ChunkingError) -> SentenceBreaker {
        guard let breaker = SentenceBreaker(language: language) else {
            throw ChunkingError(
                .invalidSettings, path: language ?? "en", "no sentence rules are known for this language",
                remedy: "use a language tag such as en or pt-BR")
        }
        return breaker
    }
}
