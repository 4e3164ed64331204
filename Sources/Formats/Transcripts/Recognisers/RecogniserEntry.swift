internal import Glibc
internal import QuorumCore

/// A segment, a word or a token in a recogniser's JSON, by whichever names that recogniser has for its fields.
struct RecogniserEntry {
    /// Where it begins in the file.
    let offset: Int
    var start: Double?
    var end: Double?
    var text: String?
    var score: Double?
    var speaker: String?
    /// As the recogniser numbers it.
    var channel: Int?
    var isPunctuation = false
    var words: [RecogniserEntry] = []
    var tokens: [RecogniserEntry] = []
    /// Whether it has a field by which a row of a manifest names its recording or its label.
    var isRow = false

    var time: ClosedRange<Double>? { TimedTranscript.time(from: start, to: end) }
    var piece: TimedPiece { TimedPiece(text: text ?? "", time: time, score: score) }

    static func isRowField(_ name: String) -> Bool {
        [
            "source", "source_sha256", "label", "data", "audio", "audio_filepath", "file", "file_name", "filename",
            "path",
        ]
        .contains(name) || name.hasPrefix("recording")
    }

    /// Reads `1` and `ch_1`.
    static func channel(_ label: String) -> Int? { UInt8(label.trimmingPrefix("ch_")).map(Int.init) }

    /// With all its times in seconds.
    func converted(from unit: TimeUnit) -> RecogniserEntry {
        var entry = self
        entry.start = start.map { $0 / unit.rawValue }
        entry.end = end.map { $0 / unit.rawValue }
        entry.words = words.map { $0.converted(from: unit) }
        return entry
    }

    /// Reads the object at the cursor. After an error, it has the fields so far.
    mutating func read(_ cursor: inout JSONCursor, withParts: Bool = true) throws(JSONError) {
        var logProbability: Double?
        var punctuated: String?
        var delay: Double?
        var duration: Double?
        defer {
            if let duration, end == nil {
                start = start ?? delay
                end = start.map { $0 + duration }
            }
        }
        try cursor.forEachMember { (cursor, key) throws(JSONError) in
            switch String(decoding: key, as: UTF8.self) {
            case "start": start = try cursor.readNumber()
            case "end": end = try cursor.readNumber()
            case "start_time" where start == nil: start = try cursor.readNumber()
            case "end_time" where end == nil: end = try cursor.readNumber()
            case "offset": delay = try cursor.readNumber()
            case "duration", "dur": duration = try cursor.readNumber()
            case "text", "word": text = try cursor.readText()
            case "content" where text == nil, "transcript" where text == nil: text = try cursor.readText()
            case "punctuated_word": punctuated = try cursor.readText()
            case "type": isPunctuation = try cursor.readText() == "punctuation"
            case "channel": channel = try cursor.readText().flatMap(Self.channel)
            case "alternatives" where withParts && text == nil:
                if let best = try cursor.readEntries(withParts: false).first {
                    text = best.text
                    score = best.score
                }
            case "probability", "score", "confidence", "conf", "p": score = try cursor.readNumber()
            case "avg_logprob": logProbability = try cursor.readNumber()
            case "speaker", "speaker_label":
                speaker = try cursor.readText().flatMap { $0 == "?" || $0.isEmpty ? nil : $0 }
            case "words" where withParts: words = try cursor.readEntries(withParts: false)
            case "tokens" where withParts: tokens = try cursor.readEntries(withParts: false)
            case "offsets" where cursor.peek == UInt8(ascii: "{"):
                try cursor.forEachMember { (cursor, key) throws(JSONError) in
                    let seconds = try cursor.readNumber().map { $0 / 1000 }
                    if key.elementsEqual("from".utf8) { start = seconds }
                    if key.elementsEqual("to".utf8) { end = seconds }
                }
            case "timestamp" where cursor.peek == UInt8(ascii: "["):
                var times: [Double?] = []
                try cursor.forEachElement { (cursor) throws(JSONError) in times.append(try cursor.readNumber()) }
                if times.count == 2 {
                    start = times[0]
                    end = times[1]
                }
            case let name:
                isRow = isRow || Self.isRowField(name)
                try cursor.skipValue()
            }
        }
        text = punctuated ?? text
        score = (score ?? logProbability.map { exp($0) }).flatMap { (0...1).contains($0) ? $0 : nil }
    }
}

extension TimeUnit {
    init(of entries: [RecogniserEntry]) {
        self.init(
            of: entries.compactMap { entry in
                entry.start.map { (start: $0, end: entry.end ?? $0, text: entry.text ?? "") }
            })
    }
}

extension JSONCursor {
    /// Whether it is at a list that begins with a timed text. The list may be cut off.
    var startsWithSegment: Bool {
        var cursor = self
        guard cursor.peek == UInt8(ascii: "[") else { return false }
        cursor.position += 1
        cursor.skipWhitespace()
        guard cursor.peek == UInt8(ascii: "{") else { return false }
        var entry = RecogniserEntry(offset: 0)
        try? entry.read(&cursor)
        return entry.start != nil && entry.end != nil && entry.text != nil && !entry.isRow
    }
}

/// Each of these consumes one value, and returns nothing if it has another type.
extension JSONCursor {
    mutating func readEntries(withParts: Bool = true) throws(JSONError) -> [RecogniserEntry] {
        var entries: [RecogniserEntry] = []
        guard peek == UInt8(ascii: "[") else {
            try skipValue()
            return []
        }
        try forEachElement { (cursor) throws(JSONError) in
            guard cursor.peek == UInt8(ascii: "{") else { return try cursor.skipValue() }
            var entry = RecogniserEntry(offset: cursor.position)
            try entry.read(&cursor, withParts: withParts)
            entries.append(entry)
        }
        return entries
    }

    /// A string, or a number as it is written.
    mutating func readText() throws(JSONError) -> String? {
        if peek == UInt8(ascii: "\"") {
            var text: [UInt8] = []
            try readString(into: &text)
            return String(decoding: text, as: UTF8.self)
        }
        let start = position
        let isNumber = "-0123456789".utf8.contains(peek)
        try skipValue()
        return isNumber ? String(decoding: slice(from: start), as: UTF8.self) : nil
    }

    mutating func readNumber() throws(JSONError) -> Double? {
        try readText().flatMap(Double.init).flatMap { $0.isFinite ? $0 : nil }
    }
}
