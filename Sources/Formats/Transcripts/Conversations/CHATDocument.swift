internal import Documents
internal import QuorumCore

/// TalkBank's CHAT: headers after `@`, an utterance after each `*`, and dependent tiers after `%`.
///
/// A "bullet" between two U+0015 gives the milliseconds of the text before it.
struct CHATDocument {
    private struct Line {
        let number: Int
        let name: String
        var content: String
    }

    /// An utterance, or its part up to a bullet.
    private struct Part {
        let line: Int
        let speaker: String
        var piece: TimedPiece
        var words: [TimedPiece] = []
    }

    /// An utterance without times needs a gap of this many seconds. Otherwise it overlaps the one before it.
    private static let minGap = 0.2

    private var headers: [String: String] = [:]
    private var parts: [Part] = []
    private var unreadTiers: Set<String> = []

    static func recognises(_ start: [UInt8]) -> Bool {
        start[...].trimmed.first == UInt8(ascii: "@") && start.prefix(4096).contains("@Participants:".utf8)
    }

    static func read(_ text: TranscriptText) throws(TranscriptError) -> TranscriptContent {
        var document = CHATDocument()
        var utterance = 0..<0
        for line in try lines(of: text) {
            if line.name.hasPrefix("@") {
                document.headers[line.name] = line.content.singleSpaced
            } else if line.name.hasPrefix("*") {
                let first = document.parts.count
                let speaker = String(line.name.dropFirst())
                document.parts += try pieces(of: line, in: text).map {
                    Part(line: line.number, speaker: speaker, piece: $0)
                }
                utterance = first..<document.parts.count
            } else if ["%wor", "%xwor"].contains(line.name), utterance.count == 1 {
                document.parts[utterance.lowerBound].words = try pieces(of: line, in: text).flatMap(timingLastWord)
            } else {
                document.unreadTiers.insert(line.name)
            }
        }
        guard document.parts.isEmpty || document.parts.contains(where: { $0.piece.time != nil }) else {
            throw text.error("its utterances have no times; link them to the recording in CLAN or with Batchalign")
        }
        return document.content
    }

    private var content: TranscriptContent {
        let names = participants
        let local = Set(parts.map(\.speaker)).filter { Self.isRole(names[$0] ?? $0) }
        var segments: [TimedTranscript.Segment] = []
        var waiting: [Part] = []
        var previous: ClosedRange<Double>? = nil
        var placed: Int = 0
        func add(_ part: Part, during time: ClosedRange<Double>) {
            var segment = TimedTranscript.Segment(
                start: time.lowerBound, end: time.upperBound, text: part.piece.text,
                speaker: names[part.speaker] ?? part.speaker)
            segment.isSpeakerLocal = local.contains(part.speaker)
            segment.timeWords(by: part.words)
            if !segment.text.isEmpty { segments.append(segment) }
        }
        for part in parts {
            guard let time = part.piece.time else {
                waiting.append(part)
                continue
            }
            let from = previous?.upperBound ?? 0
            let gap = time.lowerBound - from >= Self.minGap ? from...time.lowerBound : previous ?? time
            for untimed in waiting { add(untimed, during: gap) }
            add(part, during: time)
            previous = time
            placed = placed + waiting.count
            waiting = []
        }
        let languages = headers["@Languages"]?.split(whereSeparator: ", ".contains) ?? []
        let transcript = TimedTranscript(
            recording: headers["@Media"]?.split(separator: ",").first.map(String.init),
            language: languages.count == 1 ? String(languages[0]) : nil, segments: segments)
        var notes: [Message] = ["only the words were read, without codes, events and comments"]
        if !unreadTiers.isEmpty { notes.append("these dependent tiers were not read: \(unreadTiers.sorted().quoted)") }
        if placed > 0 { notes.append("\(placed) of the utterances have no times, and were placed by their neighbours") }
        let losses: [Message] = waiting.prefix(1).map { "from line \($0.line) on, the utterances have no times" }
        return TranscriptContent(tool: "chat", transcripts: [transcript], notes: notes, losses: losses)
    }

    /// The name of each code that has its own, as in `CHI Eve Target_Child`.
    private var participants: [String: String] {
        let entries = headers["@Participants", default: ""].split(separator: ",").map { $0.split(separator: " ") }
        let byName = Dictionary(grouping: entries.filter { $0.count == 3 }) { String($0[1]).replacing("_", with: " ") }
        return Dictionary(byName.filter { $1.count == 1 }.map { (String($1[0][0]), $0) }) { first, _ in first }
    }

    /// Whether a code or a name is only a role, which somebody else has in the next file, as `CHI`, `PAR0` or `Mother`.
    private static func isRole(_ name: String) -> Bool {
        let word = name.lowercased().filter(\.isLetter)
        return roles.contains { word == $0 || word == $0.prefix(3) }
    }

    private static let roles = [
        "adult", "boy", "brother", "caretaker", "child", "doctor", "examiner", "experimenter", "father", "friend",
        "girl", "grandfather", "grandmother", "interviewer", "investigator", "mother", "observer", "other",
        "participant", "sibling", "sister", "speaker", "student", "subject", "targetchild", "teacher", "unidentified",
        "visitor",
    ]

    /// An indented line continues the one above it.
    private static func lines(of text: TranscriptText) throws(TranscriptError) -> [Line] {
        var lines: [Line] = []
        for (index, range) in TextLines.ranges(in: text.utf8).enumerated() {
            let line = String(decoding: text.utf8[range].trimmed, as: UTF8.self)
            guard let first = line.first else { continue }
            let name = line.prefix { $0 != ":" }
            let isIndented = text.utf8[range.lowerBound].isBlank && !lines.isEmpty
            let isTier = "*%".contains(first) && name.endIndex < line.endIndex && !name.contains(where: \.isWhitespace)
            if isTier || first == "@" && !isIndented {
                lines.append(
                    Line(number: index + 1, name: String(name), content: String(line[name.endIndex...].dropFirst())))
            } else if isIndented {
                lines[lines.count - 1].content += " " + line
            } else {
                throw text.error(line: index + 1, "it is not a line of CHAT; begin it with @, *CODE:, %tier: or a tab")
            }
        }
        return lines
    }

    /// The text before each bullet. What follows the last bullet is untimed, unless it is only punctuation.
    private static func pieces(of line: Line, in text: TranscriptText) throws(TranscriptError) -> [TimedPiece] {
        // CLAN shows the delimiter as a bullet, and a text that was copied from it has that character.
        let fields = line.content.split(omittingEmptySubsequences: false) { $0 == "\u{15}" || $0 == "•" }
        var pieces: [TimedPiece] = []
        for index in stride(from: 1, to: fields.count, by: 2) {
            // Older files name the recording first: `%snd:"talk"_0_1200`.
            let numbers = fields[index].split(separator: "_").suffix(2).map { Double($0.prefix { $0 != "-" }) }
            guard index + 1 < fields.count, numbers.count == 2,
                let time = TimedTranscript.time(from: numbers[0].map { $0 / 1000 }, to: numbers[1].map { $0 / 1000 })
            else {
                throw text.error(line: line.number, "\"\(fields[index].prefix(60))\" has no valid times; correct them")
            }
            pieces.append(TimedPiece(text: CHATText.spoken(fields[index - 1]), time: time))
        }
        let rest = CHATText.spoken(fields[fields.count - 1])
        if !rest.isEmpty { return pieces + [TimedPiece(text: rest)] }
        if !pieces.isEmpty {
            pieces[pieces.count - 1].text = CHATText.spoken("\(fields[fields.count - 3]) \(fields[fields.count - 1])")
        }
        return pieces
    }

    /// On the tier of words, those that could not be aligned have no bullet.
    private static func timingLastWord(_ piece: TimedPiece) -> [TimedPiece] {
        let words = piece.text.split(separator: " ")
        return words.indices.map { TimedPiece(text: String(words[$0]), time: $0 == words.count - 1 ? piece.time : nil) }
    }
}
