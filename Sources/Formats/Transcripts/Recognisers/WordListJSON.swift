internal import QuorumCore

/// The JSON of Amazon Transcribe, Deepgram, AssemblyAI and Vosk. Each lists timed words, somewhere in its own structure.
///
/// A path names nested members, such as `results.items`, and passes through arrays.
struct WordListJSON {
    private struct Service {
        let tool: String
        /// The lists of words, or of utterances that have words, in order of preference.
        let words: [String]
        /// The list of turns, for words that name no speaker.
        var turns: String?
        var language: String?
    }

    private static let amazon = Service(
        tool: "amazon", words: ["results.channel_labels.channels.items", "results.items"],
        turns: "results.speaker_labels.segments", language: "results.language_code")
    private static let deepgram = Service(
        tool: "deepgram", words: ["results.channels.alternatives.words", "results.utterances"],
        turns: "results.utterances", language: "results.channels.detected_language")
    private static let assemblyAI = Service(
        tool: "assemblyai", words: ["words", "utterances", "sentences", "paragraphs"], turns: "utterances",
        language: "language_code")
    private static let vosk = Service(tool: "vosk", words: ["result", "alternatives.result"])

    private static let services = [amazon, deepgram, assemblyAI, vosk]
    private static let channelLabels = "results.channel_labels.channels.channel_label"
    private static let listPaths = Set(services.flatMap(\.words) + services.compactMap(\.turns))
    private static let valuePaths = Set(services.compactMap(\.language) + [channelLabels])

    private var paths: Set<String> = []
    /// The lists that have a timed text, even if they are cut off.
    private var timedPaths: Set<String> = []
    private var lists: [String: [[RecogniserEntry]]] = [:]
    private var values: [String: [String]] = [:]
    /// Vosk writes an object for each utterance, and people save those in an array or one after another.
    private var objectCount = 0
    private var failure: (offset: Int, error: JSONError)?

    /// - Parameter utf8: A file, or its start.
    init(_ utf8: [UInt8]) {
        utf8.withUnsafeBufferPointer { bytes in
            var cursor = JSONCursor(bytes)
            cursor.skipWhitespace()
            do throws(JSONError) {
                while !cursor.isAtEnd {
                    try readObjects(&cursor, prefix: "")
                    cursor.skipWhitespace()
                }
            } catch {
                failure = (cursor.position, error)
            }
        }
    }

    var isRecognised: Bool { service != nil }

    private var service: Service? {
        guard !paths.contains("segments"), !paths.contains(where: RecogniserEntry.isRowField) else { return nil }
        if !timedPaths.isDisjoint(with: Self.vosk.words) { return Self.vosk }
        guard objectCount == 1 else { return nil }
        if paths.contains("results.transcripts") || paths.isSuperset(of: ["jobName", "results"])
            || timedPaths.contains("results.items")
        {
            return Self.amazon
        }
        if paths.contains("results.channels.alternatives") || timedPaths.contains("results.utterances") {
            return Self.deepgram
        }
        let hasJob = !paths.isDisjoint(with: ["audio_url", "audio_duration", "status", "utterances"])
        return hasJob && !timedPaths.isDisjoint(with: Self.assemblyAI.words)
            || paths.isSuperset(of: ["acoustic_model", "audio_url"]) ? Self.assemblyAI : nil
    }

    /// Returns nil if none of these recognisers wrote the file.
    func content(of text: TranscriptText) throws(TranscriptError) -> TranscriptContent? {
        guard let service else { return nil }
        if let failure { throw text.error(at: failure.offset, "it is not valid JSON: \(failure.error.message)") }
        let present = service.words.filter { lists[$0] != nil }
        guard let path = present.first(where: { lists[$0]?.joined().isEmpty == false }) ?? present.first else {
            throw text.error("it has no segments with times and text; have the ASR model write timestamps")
        }
        var words = words(at: path)
        Self.fillInSpeakers(of: &words, from: service.turns.flatMap { lists[$0]?.first } ?? [])
        let (unit, channels) = (TimeUnit(of: words), Set(words.compactMap(\.channel)))
        let firstChannel = service.tool == Self.assemblyAI.tool && !channels.contains(0) ? 1 : 0
        var voices: [[String]: Int] = [:]
        var segments: [TimedTranscript.Segment] = []
        for word in words {
            guard let time = word.converted(from: unit).time else {
                throw text.error(
                    at: word.offset, "\"\((word.text ?? "").prefix(60))\" has no valid times; correct them")
            }
            var speaker = word.speaker
            let channel = channels.count > 1 ? word.channel.map { $0 - firstChannel } : nil
            // Each channel numbers its own speakers.
            if let channel, let own = speaker, own.first?.isNumber == true {
                let number = voices[["\(channel)", own]] ?? voices.count
                (voices[["\(channel)", own]], speaker) = (number, String(number))
            }
            segments.append(
                .init(
                    start: time.lowerBound, end: time.upperBound, text: word.text ?? "",
                    speaker: speaker.map(RecogniserMarks.speaker), channel: channel, score: word.score))
        }
        segments.sort { $0.start < $1.start }
        let areWords = 2 * segments.count { $0.text.contains(" ") } <= segments.count
        let languages = Set(service.language.flatMap { values[$0] } ?? [])
        let transcript = TimedTranscript(
            // AssemblyAI states the region of its default model, whoever speaks.
            language: languages.count == 1 ? languages.first.flatMap(LanguageCode.primary) : nil,
            segments: areWords ? segments.joinedIntoUtterances() : segments)
        return TranscriptContent(tool: service.tool, transcripts: [transcript])
    }

    /// The words with their channels, and with the punctuation that Amazon lists between them.
    private func words(at path: String) -> [RecogniserEntry] {
        var words: [RecogniserEntry] = []
        for (index, list) in lists[path, default: []].enumerated() {
            let label = values[Self.channelLabels]?.dropFirst(index).first
            let channel = path.contains(".channels.") ? label.flatMap(RecogniserEntry.channel) ?? index : nil
            let first = words.count
            var opening = ""
            for entry in list {
                for var word in entry.words.isEmpty ? [entry] : entry.words {
                    guard let text = word.text?.singleSpaced, !text.isEmpty else { continue }
                    if !word.isPunctuation {
                        (word.text, opening) = (opening + text, "")
                        word.speaker = word.speaker ?? entry.speaker
                        word.channel = channel ?? word.channel ?? entry.channel
                        words.append(word)
                    } else if words.count == first || text.allSatisfy("¿¡(「".contains) {
                        opening += text
                    } else {
                        words[words.count - 1].text?.append(text)
                    }
                }
            }
        }
        return words
    }

    private static func fillInSpeakers(of words: inout [RecogniserEntry], from turns: [RecogniserEntry]) {
        var turns = turns.sorted { $0.start ?? 0 < $1.start ?? 0 }[...]
        let middles = words.map { (($0.start ?? 0) + ($0.end ?? 0)) / 2 }
        for index in words.indices.sorted(by: { middles[$0] < middles[$1] }) where words[index].speaker == nil {
            turns = turns.drop { $0.end ?? 0 < middles[index] }
            if let turn = turns.first, turn.start ?? 0 <= middles[index] { words[index].speaker = turn.speaker }
        }
    }

    /// Reads an object or an array of objects. Of alternatives, the first is the likeliest.
    private mutating func readObjects(_ cursor: inout JSONCursor, prefix: String) throws(JSONError) {
        guard cursor.peek == UInt8(ascii: "[") else { return try readObject(&cursor, prefix: prefix) }
        var isWanted = true
        try cursor.forEachElement { (cursor) throws(JSONError) in
            if isWanted { try readObject(&cursor, prefix: prefix) } else { try cursor.skipValue() }
            isWanted = !prefix.hasSuffix("alternatives.")
        }
    }

    private mutating func readObject(_ cursor: inout JSONCursor, prefix: String) throws(JSONError) {
        guard cursor.peek == UInt8(ascii: "{") else { return try cursor.skipValue() }
        if prefix.isEmpty { objectCount += 1 }
        try cursor.forEachMember { (cursor, key) throws(JSONError) in
            let path = prefix + String(decoding: key, as: UTF8.self)
            paths.insert(path)
            if Self.listPaths.contains(path), cursor.peek == UInt8(ascii: "[") {
                if cursor.startsWithSegment { timedPaths.insert(path) }
                let entries = try cursor.readEntries()
                if entries.contains(where: { $0.time != nil && $0.text != nil && !$0.isRow }) {
                    timedPaths.insert(path)
                }
                lists[path, default: []].append(entries)
            } else if Self.valuePaths.contains(path) {
                if let value = try cursor.readText() { values[path, default: []].append(value) }
            } else if case let inner = path + ".", Self.listPaths.contains(where: { $0.hasPrefix(inner) }) {
                try readObjects(&cursor, prefix: inner)
            } else {
                try cursor.skipValue()
            }
        }
    }
}
