internal import QuorumCore

extension [Tier] {
    /// Chooses the tiers that hold what was said: for each speaker, one of utterances, one of words, or both.
    ///
    /// - Parameter wanted: The names of the tiers to read, whatever they seem to hold. Empty to choose.
    func content(
        tool: String, recording: String? = nil, choosing wanted: [String], for use: TranscriptUse,
        in text: TranscriptText
    ) throws(TranscriptError) -> TranscriptContent {
        try checkNames(wanted, in: text)
        if use != .words, case let tracks = tracks(choosing: wanted, for: use), !tracks.isEmpty {
            let transcript = TimedTranscript(recording: recording, segments: tracks.flatMap { $0.segments(for: use) })
            return TranscriptContent(
                tool: tool, transcripts: [transcript], notes: filter(\.hasAnnotations).notes(reading: tracks))
        }
        let filled = filter { !$0.intervals.isEmpty }.markingUtterances
        let spoken = wanted.isEmpty ? filled.likelySpoken : filled.filter { wanted.contains($0.name) }
        guard !spoken.isEmpty || filled.isEmpty || !wanted.isEmpty else {
            throw text.error(
                "none of its tiers seems to hold words or utterances; choose among \(names) with \(option: .tier)")
        }
        let speakers = filled.first { tier in tier.content == .speakers && !spoken.contains { $0.name == tier.name } }
        var (segments, read): ([TimedTranscript.Segment], [Tier]) = ([], [])
        let voices = spoken.voices
        if wanted.isEmpty { try voices.compactMap { $0.utterances ?? $0.words }.checkThatSpeakersTakeTurns(in: text) }
        for (words, utterances) in voices {
            let tiers = [utterances, words].compactMap { $0 }
            // The only tier of a file is not named after a speaker, but by default.
            let isDefault = use == .words && voices.count == 1 && tiers[0].speaker == tiers[0].name
            segments += Self.segments(words, utterances, speaker: isDefault ? nil : tiers[0].speaker, speakers)
            read += tiers
        }
        read += [speakers].compactMap { $0 }
        if use != .words {
            // A blank annotation may have its text on a dependent tier.
            let times = Set(segments.map { [$0.start, $0.end] })
            for tier in self where wanted.isEmpty ? tier.content != .other : wanted.contains(tier.name) {
                segments += tier.segments(for: use).filter {
                    $0.text.isEmpty && tier.content != .speakers && !times.contains([$0.start, $0.end])
                }
            }
        }
        let languages = Set(read.compactMap(\.language))
        let transcript = TimedTranscript(
            recording: recording, language: languages.count == 1 ? languages.first : nil, segments: segments,
            exclusions: read.flatMap(\.exclusions))
        var notes: [Message] = filled.notes(reading: read)
        if !transcript.exclusions.isEmpty {
            notes.append(
                "\(transcript.exclusions.count) of the segments are marked to be ignored, and have no transcript")
        }
        return TranscriptContent(tool: tool, transcripts: [transcript], notes: notes)
    }

    func checkNames(_ wanted: [String], in text: TranscriptText) throws(TranscriptError) {
        if let missing = wanted.first(where: { name in !contains { $0.name == name } }) {
            throw text.error("it has no tier \"\(missing)\"; choose among \(names)")
        }
    }

    func notes(reading read: [Tier]) -> [Message] {
        guard count > 1 else { return [] }
        var unread = self
        for tier in read {
            if let index = unread.firstIndex(where: { $0.name == tier.name }) { unread.remove(at: index) }
        }
        return unread.isEmpty
            ? ["read the tiers \(read.names)"]
            : ["read the tiers \(read.names), not \(unread.names); choose with \(option: .tier)"]
    }

    /// The tiers that hold labels, or else nothing but the names of speakers. Empty for a transcript.
    private func tracks(choosing wanted: [String], for use: TranscriptUse) -> [Tier] {
        let tiers = filter { $0.hasAnnotations && (wanted.isEmpty || wanted.contains($0.name)) }
        let labeled = tiers.filter { tier in
            use.isLabel(tier.name)
                || 2 * tier.intervals.count { use.isLabel($0.text) } >= Swift.max(1, tier.intervals.count)
        }
        guard labeled.isEmpty else { return wanted.isEmpty ? labeled : tiers }
        let spoken = wanted.isEmpty ? tiers.likelySpoken : tiers
        return spoken.allSatisfy { $0.content == .speakers } ? spoken : []
    }

    private var names: String { map(\.name).quoted }

    /// Tiers with unknown names count only if none says that it holds the text. Of each speaker, the first counts.
    private var likelySpoken: [Tier] {
        let choices: [[Tier.Content]] = [[.words, .utterances], [.unknown], [.speakers]]
        // Somebody may count aloud, so numbers give way only to a tier with words.
        let worded = filter { $0.content != .other && !$0.holdsCodes }
        let candidates = worded.contains { $0.content != .speakers } ? worded : self
        let tiers =
            choices.lazy.map { choice in candidates.filter { choice.contains($0.content) } }.first { !$0.isEmpty } ?? []
        var seen: Set<[String?]> = []
        return tiers.filter { seen.insert([$0.speaker, "\($0.content)"]).inserted }
    }

    /// Beside `Ann - words`, the tier `Ann` has her utterances.
    private var markingUtterances: [Tier] {
        let names = Set(map(\.name))
        return map { tier in
            var tier = tier
            if tier.content == .unknown, names.contains("\(tier.name) - words") { tier.content = .utterances }
            return tier
        }
    }

    /// Pairs each tier of words with the tier of utterances that has the same speaker, or else the same text.
    private var voices: [(words: Tier?, utterances: Tier?)] {
        var voices: [(words: Tier?, utterances: Tier?)] = []
        var bySpeaker: [String?: Int] = [:]
        var byText: [[Unicode.Scalar]: Int] = [:]
        let ordered = sorted {
            ($0.content == .words ? 1 : 0, $0.intervals.count) < ($1.content == .words ? 1 : 0, $1.intervals.count)
        }
        for tier in ordered {
            let letters = tier.intervals.filter { !RecogniserMarks.isPause($0.text) }.flatMap(\.text.letters)
            let sameText = byText[letters].flatMap { index in
                voices[index].utterances.flatMap { $0.intervals.count < tier.intervals.count ? index : nil }
            }
            if let index = (tier.content == .words ? bySpeaker[tier.speaker] : nil) ?? sameText,
                voices[index].words == nil
            {
                voices[index].words = tier
            } else if tier.content == .words {
                voices.append((tier, nil))
            } else {
                (bySpeaker[tier.speaker], byText[letters]) = (voices.count, voices.count)
                voices.append((nil, tier))
            }
        }
        return voices
    }

    private static func segments(
        _ words: Tier?, _ utterances: Tier?, speaker: String?, _ speakers: Tier?
    ) -> [TimedTranscript.Segment] {
        func spoken(_ tier: Tier?) -> [TimedTranscript.Segment] {
            var turns = (speakers?.intervals ?? [])[...]
            return (tier?.intervals ?? []).filter { !RecogniserMarks.isPause($0.text) }.map { interval in
                let middle = (interval.time.lowerBound + interval.time.upperBound) / 2
                turns = turns.drop { $0.time.upperBound <= middle }
                let turn = turns.first.flatMap { $0.time.contains(middle) ? $0.text : nil }
                return TimedTranscript.Segment(
                    start: interval.time.lowerBound, end: interval.time.upperBound, text: interval.text,
                    speaker: turn ?? speaker)
            }
        }
        var (rest, outside): (ArraySlice<TimedTranscript.Segment>, [TimedTranscript.Segment]) = (spoken(words)[...], [])
        var segments = spoken(utterances)
        for index in segments.indices {
            let before = rest.prefix { ($0.start + $0.end) / 2 < segments[index].start }
            let own = rest[before.endIndex...].prefix { ($0.start + $0.end) / 2 <= segments[index].end }
            segments[index].timeWords(by: own.map { TimedPiece(text: $0.text, time: $0.start...$0.end) })
            outside += before
            rest = rest[own.endIndex...]
        }
        // A "word" may be several, if an ELAN tier does not say where they meet.
        let loose = (outside + rest).flatMap { segment in
            segment.estimatedWords.map {
                TimedTranscript.Segment(start: $0.start, end: $0.end, text: $0.text, speaker: segment.speaker)
            }
        }
        return segments + loose.joinedIntoUtterances()
    }
}

extension Tier {
    fileprivate var hasAnnotations: Bool { !intervals.isEmpty || !blanks.isEmpty }

    /// Each annotation as it stands.
    fileprivate func segments(for use: TranscriptUse) -> [TimedTranscript.Segment] {
        let own = use.isLabel(name) ? name : speaker
        return (intervals + blanks.map { Interval(time: $0, text: "") }).map {
            TimedTranscript.Segment(
                start: $0.time.lowerBound, end: $0.time.upperBound, text: content == .speakers ? "" : $0.text,
                speaker: content == .speakers ? $0.text : own)
        }
    }
}
