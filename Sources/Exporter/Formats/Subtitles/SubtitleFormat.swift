internal import QuorumCore
internal import ServiceRecords
internal import TextAlignment

/// A format of subtitles, which has a cue for each example or, in the style `captions`, cues within limits.
protocol SubtitleFormat: TimelineFormat {
    /// Nil for a cue for each example.
    var limits: CaptionLimits? { get }
    var plannedShards: [PlannedShard] { get }

    /// A text as players show it, which is what the limits apply to.
    static func shown(_ text: String, of voice: String?) -> String

    static func document(of captions: [Caption]) -> String

    /// Makes a document of cues that are taken from others, each given as its lines.
    static func document(ofBlocks blocks: [[Substring]]) -> String
}

extension SubtitleFormat {
    static func usesWordTimes(with options: ExportOptions) -> Bool { options.captions != nil }

    static func caveat(forTimesOf example: Example, options: ExportOptions) -> Message? {
        guard let limits = options.captions,
            example.transcripts.contains(where: {
                Caption.needsEstimates(for: $0.timedWords, in: $0.language, within: limits)
            })
        else { return nil }
        return "cues are divided at estimated times. To measure them, export with Whisper's word times (align)"
    }

    static func shown(_ words: [TimedWords.Word], of voice: String?) -> [TimedWords.Word] {
        words.enumerated().flatMap { index, word -> [TimedWords.Word] in
            let parts = PlainText.words(shown(word.text, of: index == 0 ? voice : nil))
            return parts.enumerated().map { number, text in
                var part = TimedWords.Word(
                    text, followsSpace: number > 0 || word.followsSpace, start: word.start,
                    end: number + 1 == parts.count ? word.end : word.start)
                part.cue = word.cue
                part.isEstimated = word.isEstimated
                return part
            }
        }
    }

    func document(of cues: [Cue], in source: Source) -> String {
        guard let limits else { return Self.document(of: cues.map(Self.whole)) }
        // A segment is a turn of its own, whereas a speaker's sentence can go on in their next chunk.
        let turns = Dictionary(grouping: cues.filter(\.example.isTranscript)) {
            $0.example.utterance == nil ? "\($0.example.audio?.channel ?? 0) \($0.example.speaker)" : $0.example.key
        }
        var captions = cues.filter { !$0.example.isTranscript }.map(Self.whole)
        for (_, turn) in turns.sorted(by: { $0.key < $1.key }) {
            let passages = turn.map { Self.shown($0.example.timedWords.words, of: $0.voice) }
            for var caption in Caption.cut(passages, in: turn[0].example.language, within: limits) {
                caption.voice = turn[0].voice
                captions.append(caption)
            }
        }
        return Self.document(of: Caption.timeline(of: captions, duration: source.duration ?? 0, within: limits))
    }

    /// Writes each recording's cues once more under its own name. Its speakers may be in different splits.
    func writeIndex(of shards: [Manifest.Shard], in folder: OutputFolder) throws(ExportError) {
        let shardsBySource = Dictionary(grouping: plannedShards, by: \.source?.id)
        let sources = shardsBySource.values.compactMap { $0[0].source }.sorted { $0.id < $1.id }
        let names = CaptionNames.names(for: sources.map(\.filename), fileExtension: Self.fileExtension)
        for (source, name) in zip(sources, names) {
            var documents: [[UInt8]] = []
            for shard in shardsBySource[source.id] ?? [] { documents.append(try folder.read(path(of: shard))) }
            try folder.write(documents.count == 1 ? documents[0] : Self.merged(documents), to: "captions/" + name)
        }
    }

    private static func merged(_ documents: [[UInt8]]) -> [UInt8] {
        let blocks = documents.flatMap { String(decoding: $0, as: UTF8.self).split(separator: "\n\n") }
        let cues = blocks.compactMap { block -> (times: Substring, lines: [Substring])? in
            let lines = block.split(separator: "\n")
            return lines.first { $0.contains(" --> ") }.map { ($0, lines) }
        }
        // Times are padded with zeros, so they sort as text.
        return Array(document(ofBlocks: cues.sorted { $0.times < $1.times }.map(\.lines)).utf8)
    }

    private static func whole(_ cue: Cue) -> Caption {
        Caption(
            text: shown(PlainText.paragraph(cue.text), of: cue.voice), start: cue.start.milliseconds,
            end: cue.end.milliseconds, isGiven: true, id: cue.example.key, voice: cue.voice)
    }
}
