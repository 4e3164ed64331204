package import TableIO

/// What the columns of a table of timed segments hold. Headings are compared by their letters, in lower case.
package struct TimedColumns {
    /// A column of times, with the unit that its heading states.
    struct Times {
        let column: Column
        var unit: TimeUnit?
    }

    private static let starts = [
        "start", "begin", "onset", "from", "in", "tmin", "xmin", "beginn", "anfang", "von", "début", "debut", "inicio",
    ]
    private static let ends = ["end", "stop", "finish", "offset", "to", "out", "tmax", "xmax", "ende", "bis", "fin"]
    private static let durations = ["duration", "dur", "dauer", "durée", "duración"]
    private static let texts = [
        "text", "transcript", "transcription", "sentence", "utterance", "caption", "subtitle", "dialogue", "content",
        "speech", "phrase", "word", "words", "txt", "transkript", "texte", "texto", "testo", "текст", "文本",
    ]
    private static let speakers = [
        "speaker", "speakername", "speakerid", "speakerlabel", "spk", "spkid", "participant", "who", "sprecher",
        "locuteur", "hablante",
    ]
    /// Rows that differ in such a column belong to different transcripts.
    private static let origins = [
        "file", "path", "audio", "wav", "recording", "video", "media", "episode", "meeting", "session", "call",
        "conversation", "interview", "annotator",
    ].flatMap { (kind: String) in ["", "id", "name", "file", "path", "filepath"].map { "\(kind)\($0)" } }
    private static let units: [String: TimeUnit] = [
        "s": .seconds, "sec": .seconds, "secs": .seconds, "seconds": .seconds, "ssmsec": .seconds, "mmss": .seconds,
        "hhmmss": .seconds, "hhmmssms": .seconds, "ms": .milliseconds, "msec": .milliseconds, "millis": .milliseconds,
        "milliseconds": .milliseconds,
    ]

    let start: Times
    let end, duration: Times?
    let text, speaker, tier: Column?
    /// The columns without a role.
    let others: [Column]

    package var hasText: Bool { text != nil }
    /// Whether it has all that a transcript needs, and nothing else.
    package var isPlainTranscript: Bool { hasText && (end ?? duration) != nil && others.isEmpty }

    /// A column by which the rows belong to several recordings or annotators.
    var varyingOrigin: Column? {
        others.first { Self.origins.contains(Self.key($0.name)) && Set((0..<$0.count).compactMap($0.text)).count > 1 }
    }

    /// Returns nil if the table has no times.
    ///
    /// - Parameter chosenText: The column that the user named as the transcript.
    package init?(_ table: Table, text chosenText: String? = nil) {
        let columns = table.columns.filter { $0.hasValues || !$0.name.hasPrefix("column_") }
        let keys = columns.map { Self.key($0.name) }
        func named(_ names: [String], among isFit: (Column) -> Bool = { _ in true }) -> Column? {
            names.lazy.compactMap { name in keys.firstIndex(of: name).map { columns[$0] } }.first(where: isFit)
        }
        func times(_ names: [String]) -> Times? {
            names.lazy.flatMap { name in zip(columns, keys).compactMap { Self.times($0, key: $1, named: name) } }.first
        }
        // A column `utterance` may only number the rows.
        var text = named(Self.texts) { !Self.holdsTimes($0, withFractions: false) } ?? named(["text", "word"])
        duration = times(Self.durations)
        if let first = times(Self.starts) {
            (start, end) = (first, times(Self.ends))
        } else if let offset = times(["offset", ""]), duration != nil {
            (start, end) = (offset, nil)
        } else if keys.count > 2, keys.allSatisfy({ $0 == "column" }),
            let first = (keys.count == 3 ? [1, 0] : [0]).first(where: {
                columns[$0...($0 + 1)].allSatisfy { Self.holdsTimes($0, withFractions: true) }
            })
        {
            (start, end) = (Times(column: columns[first]), Times(column: columns[first + 1]))
            text = keys.count == 3 ? columns[first == 0 ? 2 : 0] : nil
        } else {
            return nil
        }
        if let chosenText { text = table[chosenText] ?? columns.first { $0.name.letters == chosenText.letters } }
        (self.text, speaker, tier) = (text, named(Self.speakers), named(["tier"]))
        let used = [start.column, end?.column, duration?.column, text, speaker, tier].map { $0?.name }
        others = columns.filter { !used.contains($0.name) }
    }

    /// A number such as `62.5`, `62,5 s` or `1,062.5`, or a time such as `01:02.5` in seconds.
    static func number(_ cell: String) -> Double? {
        let marks = cell.filter(".,".contains)
        let thousands = marks.first == marks.last ? nil : marks.first
        let digits = cell.filter { !$0.isWhitespace && $0 != thousands }.replacing(",", with: ".")
        let parts = digits.dropLast(digits.hasSuffix("s") ? 1 : 0).split(
            separator: ":", omittingEmptySubsequences: false)
        let total = parts.reduce(0.0) { $0 * 60 + (Double($1) ?? .nan) }
        return parts.count <= 3 && total.isFinite ? total : nil
    }

    private static func key(_ heading: String) -> String { heading.prefix(100).lowercased().filter(\.isLetter) }

    /// Reads headings such as `start`, `startTime`, `segment_start` and `Start time (ms)`.
    private static func times(_ column: Column, key: String, named name: String) -> Times? {
        var rest = key[...]
        for word in ["segment", "timestamp", "timecode", "time"] { rest.trimPrefix(word) }
        guard rest.hasPrefix(name), !name.isEmpty || key.hasPrefix("time") else { return nil }
        for word in [name, "timestamp", "timecode", "time", "zeit", "offset", "in"] { rest.trimPrefix(word) }
        return rest.isEmpty ? Times(column: column) : units[String(rest)].map { Times(column: column, unit: $0) }
    }

    private static func holdsTimes(_ column: Column, withFractions: Bool) -> Bool {
        let cells = (0..<min(column.count, 100)).compactMap(column.text)
        return 2 * cells.count { number($0) != nil } > cells.count
            && (!withFractions || cells.contains { number($0) != nil && $0.contains(where: ".,:".contains) })
    }
}
