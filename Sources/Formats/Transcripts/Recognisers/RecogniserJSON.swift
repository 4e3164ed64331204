internal import Documents
internal import QuorumCore
internal import TableIO

/// The JSON of Whisper, WhisperX, whisper.cpp, faster-whisper, whisper-timestamped, OpenAI's API and the speech
/// pipeline of Transformers. They share a list of segments, and differ in the names of its fields.
struct RecogniserJSON {
    /// The names of the list of segments. insanely-fast-whisper has `speakers` beside `chunks`, so the first wins.
    private static let lists = ["segments", "transcription", "speakers", "chunks"]
    /// Common in any English text, and words of hardly any other language.
    private static let englishWords: Set = [
        "the", "and", "that", "you", "this", "with", "have", "it", "are", "what", "not", "they", "of", "to", "is",
    ]

    private var members: Set<String> = []
    private var entries: [String: [RecogniserEntry]] = [:]
    /// The text, language and task of the whole file, and whisper.cpp's `translate`.
    private var values: [String: String] = [:]

    /// - Parameter start: The start of a file, which may end anywhere.
    static func recognises(_ start: [UInt8]) -> Bool {
        start.withUnsafeBufferPointer { bytes in
            var cursor = JSONCursor(bytes)
            cursor.skipWhitespace()
            if cursor.peek == UInt8(ascii: "[") { return cursor.startsWithSegment }
            guard cursor.peek == UInt8(ascii: "{") else { return false }
            var (names, hasSegments, hasWords): ([String], Bool, Bool) = ([], false, false)
            let end: Void? = try? cursor.forEachMember { (cursor, key) throws(JSONError) in
                let name = String(decoding: key, as: UTF8.self)
                names.append(name)
                if lists.contains(name), cursor.startsWithSegment { hasSegments = true }
                if name == "words" || name == "word_segments", cursor.startsWithSegment { hasWords = true }
                try cursor.skipValue()
            }
            cursor.skipWhitespace()
            // JSON Lines.
            if end != nil, !cursor.isAtEnd { return false }
            if hasSegments || names.contains("systeminfo") { return true }
            guard !names.contains(where: RecogniserEntry.isRowField) else { return false }
            // Whisper writes the whole text first, and nothing else for a silent recording.
            return hasWords || end == nil && names.last == "text" && bytes.count > 30_000
                || Set(names).isSuperset(of: ["segments", "language"])
        }
    }

    static func isFromWhisperCPP(_ path: String) -> Bool {
        (try? TableReader.readStart(path, length: 100, encoding: "utf-8"))?.contains("\"systeminfo\"") ?? false
    }

    static func read(_ text: TranscriptText) throws(TranscriptError) -> TranscriptContent {
        var json = RecogniserJSON()
        let failure: TranscriptError? = text.utf8.withUnsafeBufferPointer { bytes in
            var cursor = JSONCursor(bytes)
            do throws(JSONError) {
                try json.read(&cursor)
                return nil
            } catch {
                return text.error(at: cursor.position, "it is not valid JSON: \(error.message)")
            }
        }
        if let failure { throw failure }
        // Whisper's own files, which state their language, are always in seconds.
        let unit = json.members.contains("language") ? .seconds : TimeUnit(of: Array(json.entries.values.joined()))
        if unit != .seconds { json.entries = json.entries.mapValues { $0.map { $0.converted(from: unit) } } }
        var segments = try json.segments(in: text)
        // whisper.cpp numbers its speakers, and OpenAI's API gives them letters.
        if !json.members.isDisjoint(with: ["transcription", "task"]) {
            for index in segments.indices {
                segments[index].speaker = segments[index].speaker.map(RecogniserMarks.speaker)
            }
        }
        let language = json.values["language"]
        let isTranslation =
            json.values["task"] == "translate" || json.values["translate"] != nil
            || language.flatMap(LanguageCode.primary).map { $0 != "en" && isEnglish(segments) } ?? false
        return TranscriptContent(
            tool: json.tool, transcripts: [TimedTranscript(language: language, segments: segments)],
            isTranslation: isTranslation,
            notes: unit == .seconds ? [] : ["its times were read as \(Message("milliseconds"))"])
    }

    private mutating func read(_ cursor: inout JSONCursor) throws(JSONError) {
        cursor.skipWhitespace()
        if cursor.peek == UInt8(ascii: "{") {
            try readMembers(&cursor)
        } else {
            entries["segments"] = try cursor.readEntries()
        }
        cursor.skipWhitespace()
        guard cursor.isAtEnd else { throw JSONError("more follows the transcript; give one transcript a file") }
    }

    private mutating func readMembers(_ cursor: inout JSONCursor, isNested: Bool = false) throws(JSONError) {
        try cursor.forEachMember { (cursor, key) throws(JSONError) in
            let name = String(decoding: key, as: UTF8.self)
            members.insert(name)
            switch name {
            case "text", "language", "task": values[name] = try cursor.readText()
            case "translate" where cursor.peek == UInt8(ascii: "t"):
                values[name] = try cursor.readLiteral()?.description
            case "params", "result":
                guard !isNested, cursor.peek == UInt8(ascii: "{") else { return try cursor.skipValue() }
                try readMembers(&cursor, isNested: true)
            case _ where Self.lists.contains(name) || name == "words" || name == "word_segments":
                entries[name] = try cursor.readEntries()
            default: try cursor.skipValue()
            }
        }
    }

    private var tool: String {
        members.contains("transcription") ? "whisper.cpp" : members.contains("word_segments") ? "whisperx" : "whisper"
    }

    private func segments(in text: TranscriptText) throws(TranscriptError) -> [TimedTranscript.Segment] {
        var words = (entries["words"] ?? entries["word_segments"] ?? [])[...]
        let lists = Self.lists.compactMap { entries[$0] }
        guard let list = lists.first(where: { $0.contains { $0.text != nil } }) else {
            if words.contains(where: { $0.time != nil }) { return Self.utterances(of: words, values["text"]) }
            guard !lists.isEmpty, lists.allSatisfy(\.isEmpty), values["text"]?.letters.isEmpty ?? true else {
                throw text.error("it has no segments with times and text; have the ASR model write timestamps")
            }
            return []
        }
        var segments: [TimedTranscript.Segment] = []
        for (index, var entry) in list.enumerated() {
            let next = index + 1 < list.count ? list[index + 1].start : nil
            let parts = entry.words + entry.tokens.filter { !RecogniserMarks.isSpecialToken($0.text ?? "") }
            let said = entry.text ?? parts.reduce(into: "") { $0.appendWords($1.text ?? "") }
            guard var segment = RecogniserMarks.removed(from: .init(start: 0, end: 0, text: said)) else { continue }
            entry.start = entry.start ?? parts.lazy.compactMap(\.start).first
            // Transformers leaves out the end of a last segment that is cut off. It then gets a usual pace of speech.
            entry.end =
                entry.end ?? parts.compactMap(\.end).last ?? next ?? entry.start.map { $0 + Double(said.count) / 15 }
            guard let time = entry.time else {
                throw text.error(
                    at: entry.offset, "segment \(index + 1) has no valid times; give a start and a later end in seconds"
                )
            }
            (segment.start, segment.end) = (time.lowerBound, time.upperBound)
            segment.speaker = entry.speaker ?? segment.speaker ?? parts.lazy.compactMap(\.speaker).first
            segment.score = entry.score ?? parts.compactMap(\.score).min()
            // OpenAI's API lists the words of all segments together.
            let own = words.prefix { word in next.map { (word.start ?? 0) < $0 + 0.5 } ?? true }
            words = words.drop { word in next.map { (word.start ?? 0) < $0 - 0.5 } ?? true }
            segment.timeWords(by: parts.isEmpty ? Self.pieces(own, from: segment) : parts.map(\.piece))
            segments += Self.turns(of: segment, by: parts)
        }
        return segments
    }

    /// Divides a segment where the speaker of its words changes. WhisperX credits all of it to whoever says the most.
    private static func turns(of segment: TimedTranscript.Segment, by parts: [RecogniserEntry]) -> [TimedTranscript
        .Segment]
    {
        var voiced = parts.filter { $0.speaker != nil && $0.time != nil }[...]
        guard Set(voiced.map(\.speaker)).count > 1, !segment.words.isEmpty else { return [segment] }
        var turns: [TimedTranscript.Segment] = []
        var rest = segment.text[...]
        for word in segment.words {
            while let next = voiced.dropFirst().first?.start, next <= (word.start + word.end) / 2 {
                voiced.removeFirst()
            }
            guard let end = rest.firstRange(of: word.text)?.upperBound else { return [segment] }
            if turns.last?.speaker != voiced.first?.speaker {
                let start = turns.isEmpty ? segment.start : word.start
                turns.append(
                    .init(start: start, end: start, text: "", speaker: voiced.first?.speaker, score: segment.score))
            }
            turns[turns.count - 1].text += rest[..<end]
            turns[turns.count - 1].words.append(word)
            turns[turns.count - 1].end = word.end
            rest = rest[end...]
        }
        turns[turns.count - 1].text += rest
        turns[turns.count - 1].end = segment.end
        return turns
    }

    /// The words from the first of a segment on. Near its edges, times do not tell whose a word is.
    private static func pieces(_ words: ArraySlice<RecogniserEntry>, from segment: TimedTranscript.Segment)
        -> [TimedPiece]
    {
        let letters = segment.text.letters
        let near = words.prefix(20).indices.filter { letters.starts(with: (words[$0].text ?? "").letters) }
        let first = near.min {
            abs((words[$0].start ?? 0) - segment.start) < abs((words[$1].start ?? 0) - segment.start)
        }
        return words[(first ?? words.startIndex)...].prefix(letters.count + 20).map(\.piece)
    }

    /// - Parameter text: The whole text, which has the punctuation that OpenAI's words lack.
    private static func utterances(of words: ArraySlice<RecogniserEntry>, _ text: String?) -> [TimedTranscript.Segment]
    {
        let times = words.compactMap(\.time)
        var whole = TimedTranscript.Segment(
            start: times.map(\.lowerBound).min() ?? 0, end: times.map(\.upperBound).max() ?? 0,
            text: text ?? words.reduce(into: "") { $0.appendWords($1.text ?? "") })
        whole.timeWords(by: words.map(\.piece))
        return (whole.words.isEmpty ? whole.estimatedWords : whole.words)
            .map { TimedTranscript.Segment(start: $0.start, end: $0.end, text: $0.text, score: $0.score) }
            .joinedIntoUtterances()
    }

    /// Whisper's command records the language that was spoken, but not that it translated it.
    private static func isEnglish(_ segments: [TimedTranscript.Segment]) -> Bool {
        let words = segments.prefix(200).flatMap { $0.text.lowercased().split { !$0.isLetter } }.map(String.init)
        let english = words.filter(englishWords.contains)
        return Set(english).count >= 4 && 100 * english.count >= 12 * words.count
    }
}
