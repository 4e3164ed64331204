internal import Documents
internal import QuorumCore

/// SubStation Alpha's ASS and SSA: a `Dialogue` line for each cue, whose fields the `Format` line of the events names.
enum SubStationScript {
    private static let defaultFields = [
        "layer", "start", "end", "style", "name", "marginl", "marginr", "marginv", "effect", "text",
    ]

    static func recognises(_ start: [UInt8]) -> Bool { start[...].trimmed.starts(with: "[Script Info]".utf8) }

    /// - Parameter styles: The styles to read, or none for all. Subtitles in two languages have a style for each.
    static func read(_ text: TranscriptText, styles: [String]) throws(TranscriptError) -> TranscriptContent {
        var names = defaultFields
        var cues: [(tier: String, segment: TimedTranscript.Segment)] = []
        var seen: Set<TimedTranscript.Segment> = []
        var losses: [Message] = []
        for (index, range) in TextLines.ranges(in: text.utf8).enumerated() {
            let line = String(decoding: text.utf8[range].trimmed, as: UTF8.self)
            let content = line.drop { $0 != ":" }.dropFirst()
            if line.hasPrefix("Format:"), content.lowercased().contains("start") {
                names = content.split(separator: ",").dropLast().map { $0.lowercased().singleSpaced } + ["text"]
            }
            guard line.hasPrefix("Dialogue:") else { continue }
            let values = content.split(separator: ",", maxSplits: names.count - 1, omittingEmptySubsequences: false)
            let fields = Dictionary(zip(names, values.map(String.init))) { first, _ in first }
            let times = ["start", "end"].map { CueTimes.seconds(ArraySlice(fields[$0, default: ""].utf8).trimmed) }
            guard let marked = fields["text"], let time = TimedTranscript.time(from: times[0], to: times[1]) else {
                losses.append("line \(index + 1): \(Captions.Skipped.Reason.damagedTimes.message)")
                continue
            }
            let segment = TimedTranscript.Segment(
                start: time.lowerBound, end: time.upperBound, text: plain(marked),
                speaker: fields["name"] ?? fields["actor"])
            let style = fields["style", default: ""].singleSpaced
            // Outlines and shadows are drawn by repeating a cue on several layers.
            if !segment.text.isEmpty, seen.insert(segment).inserted { cues.append((style, segment)) }
        }
        if cues.isEmpty, let loss = losses.first { throw text.error(loss) }
        let tiers = Tier.all(grouping: cues)
        try tiers.checkNames(styles, in: text)
        let spoken = tiers.filter { $0.content != .other }
        let read = styles.isEmpty ? spoken.isEmpty ? tiers : spoken : tiers.filter { styles.contains($0.name) }
        if styles.isEmpty { try read.checkThatSpeakersTakeTurns(in: text) }
        let chosen = Set(read.map(\.name))
        if losses.count > 10 { losses[9...] = [losses[9] + Message(" and \(losses.count - 10) more")] }
        return TranscriptContent(
            tool: "ass",
            transcripts: [TimedTranscript(segments: cues.filter { chosen.contains($0.tier) }.map(\.segment))],
            notes: tiers.notes(reading: read), losses: losses)
    }

    private static func plain(_ marked: String) -> String {
        var markup = CueMarkup(isWebVTT: false, isSubStation: true)
        markup.read(ArraySlice(marked.utf8))
        return markup.rows.reduce(into: "") { $0.appendWords(String(decoding: $1.text, as: UTF8.self)) }
    }
}
