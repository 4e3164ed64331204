internal import Documents
internal import QuorumCore

/// NIST's CTM, STM and RTTM: a line for each word, utterance or turn, with the name of its recording.
struct NISTLines {
    private typealias Segment = TimedTranscript.Segment

    private var names: [String] = []
    private var segments: [String: [Segment]] = [:]
    private var exclusions: [String: [Range<Double>]] = [:]

    /// `recording channel start duration word [confidence]`
    static func ctm(_ text: TranscriptText) throws(TranscriptError) -> TranscriptContent {
        var lines = NISTLines()
        var alternative = 0
        for (line, fields) in fields(of: text, timesAt: 2) {
            // A reference may list alternatives, of which the first is taken.
            if fields.count >= 5, let step = ["<ALT_BEGIN>": 1, "<ALT>": 2, "<ALT_END>": 0][fields[4]] {
                alternative = step
                continue
            }
            guard fields.count >= 5, let time = time(from: fields[2], lasting: fields[3]) else {
                throw text.error(
                    line: line, "it is not a line of CTM; write recording, channel, start, duration and word")
            }
            guard alternative < 2, fields[4] != "@", let word = word(fields[4]) else { continue }
            let score = fields.dropFirst(5).first.flatMap(Double.init).flatMap { (0...1).contains($0) ? $0 : nil }
            // The longer form has the kind of token and the speaker.
            lines.add(fields[0], fields[1], time, word, speaker: fields.dropFirst(7).first, score: score)
        }
        var content = lines.content("ctm") { $0.sorted { $0.start < $1.start }.joinedIntoUtterances() }
        let words = lines.segments.values.reduce(0) { $0 + $1.count }
        if words > 1 { content.notes = ["its \(words) words were joined into utterances, which count as its records"] }
        return content
    }

    /// `recording channel speaker start end [<labels>] text`
    static func stm(_ text: TranscriptText) throws(TranscriptError) -> TranscriptContent {
        var lines = NISTLines()
        var hasAlternatives = false
        for (line, fields) in fields(of: text, timesAt: 3) {
            guard fields.count >= 5, let time = TimedTranscript.time(from: Double(fields[3]), to: Double(fields[4]))
            else {
                throw text.error(
                    line: line, "it is not a line of STM; write recording, channel, speaker, start, end and text")
            }
            var words = fields[5...]
            if let labels = words.first, labels.hasPrefix("<"), labels.hasSuffix(">"), labels != "<unk>" {
                words.removeFirst()
            }
            // TED-LIUM ends a line with the utterance's ID.
            if words.last?.hasPrefix("(\(fields[0])-") == true { words.removeLast() }
            let chosen = firstAlternatives(in: words)
            if chosen.count < words.count { hasAlternatives = true }
            let said = chosen.compactMap(word).joined(separator: " ")
            if said.lowercased() == "ignore_time_segment_in_scoring" {
                lines.exclusions[fields[0], default: []].append(time.lowerBound..<time.upperBound)
            } else if !said.isEmpty {
                lines.add(fields[0], fields[1], time, said, speaker: fields[2])
            }
        }
        var content = lines.content("stm")
        if case let count = lines.exclusions.values.joined().count, count > 0 {
            content.notes.append("in \(count) of its lines, a stretch is excluded from scoring and has no transcript")
        }
        if hasAlternatives { content.notes.append("of alternatives such as { yeah / yes }, the first was taken") }
        return content
    }

    /// Resolves `{ um / uh / @ }`, where `@` is no word. Braces that do not close are kept as text.
    private static func firstAlternatives(in words: ArraySlice<String>) -> [String] {
        var chosen: [String] = []
        // For each open brace, whether its words are being skipped.
        var skips: [Bool] = []
        for word in words {
            switch word {
            case "{": skips.append(skips.last ?? false)
            case "/" where !skips.isEmpty: skips[skips.count - 1] = true
            case "}" where !skips.isEmpty: skips.removeLast()
            case "@" where !skips.isEmpty: break
            default: if skips.last != true { chosen.append(word) }
            }
        }
        return skips.isEmpty ? chosen : Array(words)
    }

    /// `SPEAKER recording channel start duration <NA> <NA> speaker …`
    static func rttm(_ text: TranscriptText) throws(TranscriptError) -> TranscriptContent {
        var lines = NISTLines()
        var otherTypes: Set<String> = []
        for (line, var fields) in fields(of: text) {
            // The recording's name may have spaces. The channel and the times are the last fields before an empty one.
            if let empty = fields.dropFirst(5).firstIndex(where: ["<NA>", "NA"].contains),
                time(from: fields[empty - 2], lasting: fields[empty - 1]) != nil
            {
                fields[1..<empty - 3] = [fields[1..<empty - 3].joined(separator: " ")]
            }
            guard fields.count >= 8, fields[0] != "SPEAKER" || time(from: fields[3], lasting: fields[4]) != nil else {
                throw text.error(
                    line: line, "it is not a line of RTTM; write SPEAKER call 1 0.40 2.99 <NA> <NA> ann <NA> <NA>")
            }
            if fields[0] == "SPEAKER", let time = time(from: fields[3], lasting: fields[4]) {
                // A name with spaces, such as "Speaker 1", makes more than ten fields.
                let name = fields[7..<max(8, fields.count - 2)].prefix { $0 != "<NA>" }
                lines.add(fields[1], fields[2], time, "", speaker: name.joined(separator: " "))
            } else if fields[0] != "SPKR-INFO" {
                otherTypes.insert(String(fields[0].prefix(20)))
            }
        }
        var content = lines.content("rttm")
        if !otherTypes.isEmpty {
            let types = otherTypes.sorted().prefix(10).joined(separator: ", ")
            content.notes = ["only the SPEAKER lines were read, not those of the types \(types)"]
        }
        return content
    }

    private static func fields(of text: TranscriptText) -> some Sequence<(line: Int, fields: [String])> {
        TextLines.ranges(in: text.utf8).enumerated().lazy.compactMap { index, range in
            let line = text.utf8[range].trimmed
            guard !line.isEmpty, !line.starts(with: ";;".utf8), !line.starts(with: "# ".utf8) else { return nil }
            return (index + 1, line.split(whereSeparator: \.isBlank).map { String(decoding: $0, as: UTF8.self) })
        }
    }

    /// Joins the names of recordings and speakers that have spaces, which push the times beyond their `usual` field.
    private static func fields(of text: TranscriptText, timesAt usual: Int) -> some Sequence<
        (line: Int, fields: [String])
    > {
        func position(ofTimesIn fields: [String]) -> Int {
            fields.indices.dropFirst(usual).dropLast().first { index in
                fields[index...index + 1].allSatisfy { $0.utf8.contains(UInt8(ascii: ".")) && Double($0) != nil }
            } ?? usual
        }
        // Beside regular lines, decimals in other fields are something that was said.
        let regular = Set(
            fields(of: text).lazy.filter { position(ofTimesIn: $0.fields) == usual }.map {
                Array($0.fields.prefix(usual))
            })
        return fields(of: text).lazy.map { line, fields in
            let times = position(ofTimesIn: fields)
            guard times > usual, !regular.contains(Array(fields.prefix(usual))),
                let channel = usual == 2 ? times - 1 : fields[1..<times - 1].lastIndex(where: { $0.utf8.count == 1 })
            else { return (line: line, fields: fields) }
            let names = [fields[..<channel], fields[channel...channel], fields[channel + 1..<times]].prefix(usual)
            return (line: line, fields: names.map { $0.joined(separator: " ") } + fields[times...])
        }
    }

    private static func time(from start: String, lasting duration: String) -> ClosedRange<Double>? {
        guard let start = Double(start), let duration = Double(duration) else { return nil }
        return TimedTranscript.time(from: start, to: ((start + duration) * 1e6).rounded() / 1e6)
    }

    /// A word without the number of its pronunciation, as in `the(2)`. nil for a pause.
    private static func word(_ token: String) -> String? {
        guard token == "sp" || token == "sil" || !RecogniserMarks.isPause(token) else { return nil }
        guard token.hasSuffix(")"), let open = token.lastIndex(of: "("), open > token.startIndex,
            Int(token[open...].dropFirst().dropLast()) != nil
        else { return token }
        return String(token[..<open])
    }

    private mutating func add(
        _ recording: String, _ channel: String, _ time: ClosedRange<Double>, _ text: String, speaker: String?,
        score: Double? = nil
    ) {
        if segments[recording] == nil { names.append(recording) }
        let letter = channel.utf8.count == 1 ? channel.utf8.first.flatMap { $0.isLetter ? Int($0 & 0x1F) : nil } : nil
        let speaker = ["<NA>", "NA", "null", "unknown"].contains(speaker ?? "") ? nil : speaker
        segments[recording, default: []].append(
            Segment(
                start: time.lowerBound, end: time.upperBound, text: text, speaker: speaker,
                channel: (Int(channel) ?? letter).flatMap { (0...64).contains($0) ? $0 : nil }, score: score))
    }

    private func content(_ tool: String, _ finish: ([Segment]) -> [Segment] = { $0 }) -> TranscriptContent {
        let transcripts = names.map { name in
            var segments = segments[name] ?? []
            // The column cannot be left empty, so it means something only if it varies. Some tools count from 0.
            let channels = Set(segments.compactMap(\.channel))
            for index in segments.indices {
                let channel = segments[index].channel.map { channels.contains(0) ? $0 : $0 - 1 }
                segments[index].channel = channels.count > 1 ? channel : nil
            }
            return TimedTranscript(recording: name, segments: finish(segments), exclusions: exclusions[name] ?? [])
        }
        return TranscriptContent(tool: tool, transcripts: transcripts)
    }
}
