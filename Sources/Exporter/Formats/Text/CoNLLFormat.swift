internal import QuorumCore
internal import ServiceRecords

/// Tokens with IOB2 tags, in three files per split.
///
/// Readers disagree on the layout: spaCy needs the token in the first column and allows no comments, `conllu` takes a
/// line that starts with the token `#` for a comment, and `datasets` needs lists.
struct CoNLLFormat: DatasetFormat {
    static let info = FormatInfo(
        name: "conll", title: "CoNLL", summary: "data/train.conll with one token and its IOB2 tag per line.",
        kinds: [.span], media: [.text], sharding: .perSplit)

    private let tags: [String]
    /// The columns of the JSON Lines files. `TokenColumn.all` come first.
    private let columns: [ExportColumn]

    static func skipReason(for example: Example) -> Message? {
        (example.passage?.text ?? "").unicodeScalars.allSatisfy(SpanTagger.isSeparator) ? "blank text" : nil
    }

    static func caveat(for example: Example) -> Message? {
        let spans = (CanonicalAnswer.spans(example.label.label) ?? []).sorted { $0.start < $1.start }
        return zip(spans, spans.dropFirst()).contains { $1.start < $0.end }
            ? "spans overlap, and only the longest of them is tagged" : nil
    }

    init(_ context: ExportContext) throws(ExportError) {
        var labelsByType: [String: String] = [:]
        var tags = ["O"]
        for label in context.project.labels {
            let type = SpanTagger.entityType(of: label)
            if let other = labelsByType.updateValue(label, forKey: type) {
                throw ExportError(
                    .format, "labels \(JSONBuilder.quoted(other)) and \(JSONBuilder.quoted(label))",
                    "both would be tagged B-\(type), because a tag cannot contain white space",
                    remedy: "export as jsonl or parquet, which keep labels as they are")
            }
            tags += ["B-" + type, "I-" + type]
        }
        self.tags = tags
        columns = TokenColumn.all.map(\.column).appending(context.schema.jsonColumns)
    }

    var layout: FormatLayout {
        FormatLayout(
            mediaType: "text/plain", columns: columns,
            files: [
                ("data/SPLIT.conll", "a token, a tab and its IOB2 tag per line, and a blank line after each example"),
                ("data/SPLIT.conllup", "the same as CoNLL-U Plus, with example IDs and character offsets"),
                ("data/SPLIT.jsonl", "the same as lists, with all columns"),
                ("tags.txt", "all tags, one per line"),
            ],
            dataFilesPattern: { "data/\($0.rawValue).jsonl" }, loadedFields: columns.map(\.field),
            notes: [
                """
                Tokens end at Unicode word boundaries and at the edges of spans. Where spans overlap, only the longest \
                is tagged, or the first of equally long ones. The column `spans` has them all.
                """
            ])
    }

    func path(of shard: PlannedShard) -> String { "data/\(shard.split.rawValue).conll" }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        try CoNLLWriter(
            stem: "data/\(shard.split.rawValue)", in: folder,
            otherColumns: Array(columns.dropFirst(TokenColumn.all.count)))
    }

    func writeIndex(of shards: [Manifest.Shard], in folder: OutputFolder) throws(ExportError) {
        try folder.write(Array(tags.map { $0 + "\n" }.joined().utf8), to: "tags.txt")
    }
}

/// A column with one string per token. The writer fills all of them from one tokenisation.
private struct TokenColumn: Sendable {
    static let all = [
        TokenColumn(name: "tokens", meaning: "the tokens of the text") { $0.text },
        TokenColumn(name: "ner_tags", meaning: "the IOB2 tag of each token") { $0.tag },
    ]

    let name: String
    let meaning: String
    let element: @Sendable (TaggedToken) -> String

    var column: ExportColumn {
        ExportColumn(name, .list(of: .string), meaning) { value(of: SpanTagger().tokens(of: $0.example)) }
    }

    func value(of tokens: [TaggedToken]) -> ColumnValue { .list(tokens.map { .string(element($0)) }) }
}

private final class CoNLLWriter: ShardWriter {
    private let conll: HashingWriter
    private let conllUPlus: HashingWriter
    private let jsonLines: HashingWriter
    private let otherColumns: [ExportColumn]
    private let tagger = SpanTagger()

    init(stem: String, in folder: OutputFolder, otherColumns: [ExportColumn]) throws(ExportError) {
        self.otherColumns = otherColumns
        conll = try folder.create(stem + ".conll")
        conllUPlus = try folder.create(stem + ".conllup")
        jsonLines = try folder.create(stem + ".jsonl")
        try conllUPlus.write("# global.columns = ID FORM NER START END\n")
    }

    func write(_ record: ExportRecord) throws(ExportError) {
        let tokens = tagger.tokens(of: record.example)
        try conllUPlus.write("# sent_id = \(record.example.key)\n")
        for (index, token) in tokens.enumerated() {
            try conll.write("\(token.text)\t\(token.tag)\n")
            try conllUPlus.write("\(index + 1)\t\(token.text)\t\(token.tag)\t\(token.start)\t\(token.end)\n")
        }
        try conll.write("\n")
        try conllUPlus.write("\n")

        var line = JSONBuilder()
        line.object { json in
            for column in TokenColumn.all {
                json.key(column.name)
                json.value(column.value(of: tokens))
            }
            json.members(of: record, columns: otherColumns)
        }
        line.newline()
        try jsonLines.write(line.bytes)
    }

    func finish() throws(ExportError) {
        for file in [conll, conllUPlus, jsonLines] { try file.finish() }
    }
}
