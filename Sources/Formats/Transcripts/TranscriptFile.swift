package import QuorumCore
package import TableIO

/// The timed transcripts in a file of any `TranscriptFormat`.
package struct TranscriptFile: Sendable {
    private static let maxBytes = 128 << 20

    /// One for each recording. Segments are sorted by their start, and have valid times and single spaces.
    package let transcripts: [TimedTranscript]
    /// What wrote the file, or else its format.
    package let tool: String
    /// Whether the text is an English translation of what was said.
    package let isTranslation: Bool
    /// How the file was understood, such as which tiers were read.
    package let notes: [Message]
    /// Text that is in no segment, because its times are damaged.
    package let losses: [Message]

    /// - Parameters:
    ///   - name: The file's own name, if `path` has another.
    ///   - format: nil to detect it.
    ///   - tiers: The tiers to read of a TextGrid or an ELAN document; none to choose them by their names.
    ///   - options: How to read a table. The encoding applies to all formats.
    ///   - textColumn: The column of a table that holds the transcript; nil to choose it by its heading.
    package init(
        _ path: String, name: String? = nil, format: TranscriptFormat? = nil, tiers: [String] = [],
        options: TableOptions = TableOptions(), textColumn: String? = nil, use: TranscriptUse = .words
    ) throws(TranscriptError) {
        guard let format = format ?? TranscriptFormat(detecting: path, name: name) else {
            throw Self.refusal(of: path, name: name ?? path, encoding: options.encoding)
        }
        // whisper.cpp writes tokens that end inside a character, which would pass for another encoding.
        let isUTF8 = format == .whisper && RecogniserJSON.isFromWhisperCPP(path)
        let (text, decodingNotes) =
            format == .whisperTable
            ? (TranscriptText(path: path, utf8: []), [])
            : try Self.read(path, encoding: isUTF8 ? "utf-8" : options.encoding)
        let content: TranscriptContent =
            switch format {
            case .whisper:
                if let content = try WordListJSON(text.utf8).content(of: text) {
                    content
                } else {
                    try RecogniserJSON.read(text)
                }
            case .whisperTable: try SegmentTable.read(path, options, text: textColumn, tiers: tiers, for: use)
            case .srt: try Self.captions(text, tool: "srt", for: use)
            case .vtt: try Self.captions(text, tool: "vtt", for: use)
            case .sbv: try Self.captions(text, tool: "sbv", for: use)
            case .textgrid: try TextGrid.read(text, tiers: tiers, for: use)
            case .eaf: try ELANDocument.read(text, tiers: tiers, for: use)
            case .ctm: try NISTLines.ctm(text)
            case .stm: try NISTLines.stm(text)
            case .rttm: try NISTLines.rttm(text)
            case .audacity: try AudacityLabels.read(text)
            case .chat: try CHATDocument.read(text)
            case .trs: try TranscriberDocument.read(text)
            case .ass: try SubStationScript.read(text, styles: tiers)
            }
        let stated = content.transcripts.map { transcript in
            // Names in a row look like words, but make no utterance.
            let mayBeNames =
                [.textgrid, .eaf, .audacity].contains(format) || transcript.segments.contains { use.isLabel($0.text) }
            return transcript.normalised(joiningWords: use == .words || !mayBeNames)
        }
        // Tools that download captions also write them as JSON or as tables.
        let mayBeCaptions = [.srt, .vtt, .sbv, .ass, .whisper, .whisperTable].contains(format)
        let hasDisplayTimes = mayBeCaptions && stated.contains(where: \.hasDisplayTimes)
        let shortened: Message = "its cues overlap as in automatic captions, so each was ended where the next begins"
        transcripts = hasDisplayTimes ? stated.map(\.withSpeechTimes) : stated
        tool = content.tool
        isTranslation = content.isTranslation
        notes = decodingNotes + content.notes + (hasDisplayTimes ? [shortened] : [])
        losses = content.losses
    }

    private static func refusal(of path: String, name: String, encoding: String?) -> TranscriptError {
        if let kind = FileKind(path: path, name: name), case .otherTranscript = kind {
            return TranscriptError(path: path, line: nil, message: TableError(kind, path: path, needing: .data).reason)
        }
        do {
            return try read(path, encoding: encoding).0.error(
                "it is not a timed transcript; give an ASR model's JSON, a table with start, end and text, or an SRT, "
                    + "WebVTT, ASS, TextGrid, EAF, CHAT, TRS, CTM, STM or RTTM file")
        } catch {
            return error
        }
    }

    private static func read(_ path: String, encoding: String?) throws(TranscriptError) -> (TranscriptText, [Message]) {
        let table: Table?
        do {
            let length = try TableReader.readStart(path, length: maxBytes + 1, encoding: encoding).utf8.count
            table = length > maxBytes ? nil : try TableReader.readText(path, encoding: encoding)
        } catch {
            throw TranscriptError(path: path, line: nil, message: error.reason)
        }
        guard let table, case .utf8(let column) = table.columns[0].storage else {
            throw TranscriptError(
                path: path, line: nil, message: "it has more than \(maxBytes >> 20) MB; split it by recording")
        }
        let repaired = String(decoding: column.bytes, as: UTF8.self)
        // What XML declares is better than a guess among legacy encodings. Files that were converted to Unicode often
        // keep their old declaration.
        if encoding == nil, table.encoding?.lowercased().hasPrefix("utf") == false,
            let declared = repaired.prefix(200).prefixMatch(of: /<\?xml[^>]*encoding=.([\w-]+)/)?.1.lowercased(),
            !declared.hasPrefix("utf"), declared != "iso-8859-1" || table.encoding != "windows-1252",
            TableReader.canDecode(declared)
        {
            return try read(path, encoding: declared)
        }
        return (TranscriptText(path: path, utf8: Array(repaired.utf8)), table.notes.map(\.reason))
    }

    private static func captions(_ text: TranscriptText, tool: String, for use: TranscriptUse) throws(TranscriptError)
        -> TranscriptContent
    {
        let captions = Captions(text.utf8, findsTurns: use != .words)
        if captions.captions.isEmpty, let first = captions.skipped.first {
            throw text.error(line: first.line, "\(first.reason.message); write 00:00:01,000 --> 00:00:02,500")
        }
        var transcript = captions.transcript
        transcript.segments = transcript.segments.compactMap(RecogniserMarks.removed)
        var notes = captions.notes
        if use != .words, let named = withSpeakersBeforeColons(transcript.segments), named != transcript.segments {
            transcript.segments = named
            notes.append("every cue begins with a name and a colon, so those were taken for speakers")
        }
        return TranscriptContent(
            tool: tool, transcripts: [transcript], notes: notes, losses: captions.warnings)
    }

    /// Where speakers are expected, even a name that occurs once is one. nil unless each of several cues has a name.
    private static func withSpeakersBeforeColons(_ cues: [TimedTranscript.Segment]) -> [TimedTranscript.Segment]? {
        var cues = cues
        for index in cues.indices where cues[index].speaker == nil {
            let parts = cues[index].text.split(separator: ": ", maxSplits: 1)
            guard cues.count > 1, parts.count == 2, parts[0].split(separator: " ").count <= 3 else { return nil }
            cues[index].speaker = String(parts[0])
            cues[index].text = String(parts[1])
        }
        return cues
    }
}

extension TimedTranscript {
    fileprivate func normalised(joiningWords: Bool) -> TimedTranscript {
        var segments = segments.map { segment in
            var segment = segment
            segment.text = segment.text.singleSpaced
            segment.speaker = segment.speaker.map(\.singleSpaced).flatMap { $0.isEmpty ? nil : $0 }
            return segment
        }
        // The sort is stable, so words with equal times keep their order.
        segments.sort { $0.start < $1.start }
        return TimedTranscript(
            recording: recording, language: language.flatMap(LanguageCode.tag),
            segments: joiningWords && segments.areSingleWords ? segments.joinedIntoUtterances() : segments,
            exclusions: exclusions)
    }
}
