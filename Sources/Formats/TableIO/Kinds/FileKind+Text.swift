internal import QuorumCore

extension FileKind {
    /// The fields that only one tool writes. A JSON file has them as keys, and a CSV file in its first line.
    private static let fields: [(names: [String], kind: FileKind)] = [
        (["annotations", "completed_by"], .export("Label Studio")),
        (["from_name", "to_name"], .export("Label Studio")),
        (["annotation_id", "annotator", "lead_time"], .export("Label Studio")),
        (["_input_hash", "_task_hash", "answer"], .export("Prodigy")),
        (["text", "Comments"], .export("doccano")),
        (["fields", "responses", "suggestions"], .export("Argilla")),
        ([".responses", ".responses.users"], .export("Argilla")),
        (["tokens", "ner_tags"], .conll),
        (["HITId", "WorkerId"], .export("Mechanical Turk")),
        (["ASSIGNMENT:worker_id"], .export("Toloka")),
        (["segments", "seek", "tokens"], .transcript("Whisper")),
        (["segments", "words", "word", "score"], .transcript("WhisperX")),
        (["systeminfo", "params"], .transcript("whisper.cpp")),
        (["jobName", "results", "transcripts"], .transcript("Amazon Transcribe")),
        (["request_id", "channels", "alternatives"], .transcript("Deepgram")),
        (["acoustic_model", "audio_url"], .transcript("AssemblyAI")),
        (["results", "alternatives", "startTime"], .otherTranscript("Google Cloud Speech-to-Text")),
        (["results", "alternatives", "endOffset"], .otherTranscript("Google Cloud Speech-to-Text")),
        (["result_index", "final"], .otherTranscript("IBM Watson")),
        (["combinedRecognizedPhrases"], .otherTranscript("Azure Speech")),
        (["combinedPhrases"], .otherTranscript("Azure Speech")),
        (["monologues", "elements"], .otherTranscript("Rev")),
        (["job", "transcription_config"], .otherTranscript("Speechmatics")),
        (["job", "speakers", "time", "duration"], .otherTranscript("Speechmatics")),
        (["events", "tStartMs"], .otherTranscript("YouTube json3")),
    ]
    /// Transcripts that are known by their extension. Under another name, they can still be cut as plain text.
    private static let extensions: [String: FileKind] = [
        "ctm": .transcript("CTM"), "stm": .transcript("STM"), "rttm": .transcript("RTTM"), "cha": .transcript("CHAT"),
        "trs": .transcript("Transcriber"), "ass": .transcript("ASS"), "ssa": .transcript("SSA"),
        "ttml": .otherTranscript("TTML"), "dfxp": .otherTranscript("TTML"), "flextext": .otherTranscript("FLEx"),
        "lrc": .otherTranscript("LRC"), "scc": .otherTranscript("SCC"), "sub": .otherTranscript("MicroDVD, SubViewer"),
    ]
    /// The root elements of transcripts that Quorum does not read.
    private static let otherRoots = [
        "<tt xml": "TTML", "<tt:tt ": "TTML", "<sami>": "SAMI", "<timedtext": "YouTube srv3",
        "<basic-transcription": "EXMARaLDA", "<folker-transcription": "FOLKER",
    ]

    static func ofText(_ start: [UInt8], suffix: String) -> FileKind? {
        // Without its zero bytes, UTF-16 reads as ASCII.
        let bytes = start.dropFirst(TextEncoding.byteOrderMark(start)?.length ?? 0).filter { $0 != 0 }
        guard bytes.count == start.count || start.first == 0xEF || TableReader.isWideText(start) else { return nil }
        let text = bytes.drop { $0 <= .space }
        if text.starts(with: "version https://git-lfs.github.com/spec".utf8) {
            return .pointer("a Git LFS pointer", remedy: "run git lfs pull")
        }
        if text.starts(with: "/annex/objects/".utf8) {
            return .pointer("a git-annex pointer", remedy: "run git annex get")
        }
        if text.starts(with: "outs:".utf8), text.contains("md5:".utf8) {
            return .pointer("a DVC pointer", remedy: "run dvc pull")
        }
        if text.starts(with: #"{\rtf"#.utf8) { return .otherDocument("an RTF document") }
        if ["mht", "mhtml"].contains(suffix) { return .document(format: "MHTML") }
        if text.starts(with: "%!PS".utf8) { return .otherDocument("a PostScript file") }
        if text.starts(with: #"File type = "ooTextFile"#.utf8) { return .transcript("Praat") }
        if text.first == UInt8(ascii: "<"), let kind = ofMarkup(text) { return kind }
        if let kind = ofRecords(text) { return kind }
        if let kind = extensions[suffix] { return kind }
        return ["conll", "conllu"].contains(suffix) || isCoNLL(text) ? .conll : nil
    }

    /// Goes by the root element.
    private static func ofMarkup(_ text: ArraySlice<UInt8>) -> FileKind? {
        var rest = text
        while rest.starts(with: "<?".utf8) || rest.starts(with: "<!--".utf8),
            let end = rest.firstRange(of: (rest.starts(with: "<?".utf8) ? "?>" : "-->").utf8)
        {
            rest = rest[end.upperBound...].drop { $0 <= .space }
        }
        let tag = String(decoding: rest.prefix(32), as: UTF8.self).lowercased()
        if ["<!doctype html", "<html", "<head>", "<body>"].contains(where: tag.hasPrefix) { return .webPage }
        if tag.hasPrefix("<annotation_document") { return .transcript("ELAN") }
        if let root = otherRoots.first(where: { tag.hasPrefix($0.key) }) { return .otherTranscript(root.value) }
        if tag.hasPrefix("<svg") || tag.hasPrefix("<!doctype svg") { return .image("SVG") }
        if tag.hasPrefix("<fictionbook") { return .book(format: "FictionBook (FB2)") }
        if tag.hasPrefix("<office:document") { return .document(format: "OpenDocument XML") }
        if tag.hasPrefix("<w:worddocument") || tag.hasPrefix("<pkg:package") { return .document(format: "Word XML") }
        guard tag.hasPrefix("<error>"), rest.contains("<Code>".utf8) else { return nil }
        return .pointer("a storage service's error message", remedy: "download it again with a valid link")
    }

    private static func ofRecords(_ text: ArraySlice<UInt8>) -> FileKind? {
        let isJSON = text.first == UInt8(ascii: "{") || text.first == UInt8(ascii: "[")
        let names: [ArraySlice<UInt8>]
        if isJSON {
            let pieces = text.split(separator: .quote, omittingEmptySubsequences: false)
            names = zip(pieces, pieces.dropFirst()).filter { $1.first { $0 != .space } == .colon }.map(\.0)
        } else {
            names = text.prefix { $0 != .lineFeed }.split { ",;\t\"\r".utf8.contains($0) }
        }
        // Argilla begins a field's name with that of its question.
        let found = Set(names.map { String(decoding: $0.contains(0x2E) ? $0.drop { $0 != 0x2E } : $0, as: UTF8.self) })
        // Other tables have a column of comments too.
        return fields.first { found.isSuperset(of: $0.names) && (isJSON || $0.kind != .export("doccano")) }?.kind
    }

    /// Whether the lines are tokens with BIO tags, or the ten columns of CoNLL-U.
    private static func isCoNLL(_ text: ArraySlice<UInt8>) -> Bool {
        if text.starts(with: "-DOCSTART-".utf8) { return true }
        // The last line may be cut off.
        let lines = text.split { $0 == .lineFeed || $0 == .carriageReturn }.dropLast().filter { $0.first != 0x23 }
        guard lines.count >= 4 else { return false }
        let isUniversal = lines.allSatisfy { $0.count { $0 == .tab } == 9 && $0.contains("\t_".utf8) }
        if isUniversal, lines[0].starts(with: "1".utf8) { return true }
        let tags = lines.map { $0.split { $0 == .space || $0 == .tab }.dropFirst().last ?? [] }
        let entities = tags.count {
            $0.count > 2 && "BIESLU".utf8.contains($0[$0.startIndex]) && $0[$0.startIndex + 1] == 0x2D
        }
        return entities > 0 && entities + tags.count { $0.elementsEqual("O".utf8) } == lines.count
    }
}
