/// One layer of annotation in a TextGrid or an ELAN document.
struct Tier {
    struct Interval {
        var time: ClosedRange<Double>
        var text: String
    }

    /// What a tier holds, judged by its name.
    enum Content {
        case utterances, words
        /// Its labels are the names of those who speak.
        case speakers
        /// Phones, glosses, translations and the like.
        case other
        /// Probably the utterances of the speaker whom it is named after.
        case unknown
    }

    private static let contents: [String: Content] = {
        let names: [(Content, String)] = [
            (
                .utterances,
                "utterance utt phrase sentence text txt tx transcript transcription trans trs ortho speech ipu"
            ),
            (.utterances, "orthography orthographic"),
            (.words, "word wrd ort token"),
            (.other, "phone phon phoneme phonetic phn ipa mau kan syllable syll syl vowel pitch tone break stress"),
            (.other, "translation ft gloss gls ge pos ps morph morpheme mb ref segnum lemma gesture gest gaze"),
            (.other, "comment note nt misc noise event remark background laughter sign silence pause vad vuv"),
            (.other, "emotion sentiment topic intonation prosody tobi übersetzung traduction traducción"),
        ]
        return Dictionary(names.flatMap { content, list in list.split(separator: " ").map { (String($0), content) } }) {
            $1
        }
    }()

    /// What SayMore writes for a segment that is not to be transcribed.
    private static let ignoreMark = "%ignore%"

    let name: String
    var intervals: [Interval]
    /// ELAN's annotations without a text. In a TextGrid, those are the pauses.
    var blanks: [ClosedRange<Double>] = []
    /// The stretches that are marked as not transcribed.
    let exclusions: [Range<Double>]
    var content: Content
    var speaker: String?
    /// Whether the file says that `speaker` is a person. Otherwise that is a guess from the name.
    var namesSpeaker: Bool
    var language: String?

    /// Reads names such as `words`, `Ann - phones`, `word - Ann` and `tx@Ann`.
    init(name: String, intervals: [Interval]) {
        self.name = name
        self.intervals = intervals.filter { !$0.text.isEmpty && $0.text != Self.ignoreMark }
            .sorted { $0.time.lowerBound < $1.time.lowerBound }
        exclusions = intervals.filter { $0.text == Self.ignoreMark }.map { $0.time.lowerBound..<$0.time.upperBound }
        content = Self.content(named: name)
        let parts = name.contains("@") ? Array(name.split(separator: "@").reversed()) : name.split(separator: " - ")
        let others = name.split(whereSeparator: " _".contains).filter { Self.content(named: String($0)) == .unknown }
        namesSpeaker = content != .unknown && parts.count > 1
        speaker =
            content == .unknown
            ? name : parts.count > 1 ? String(parts[0]) : others.isEmpty ? nil : others.joined(separator: " ")
        if content == .unknown, parts.count == 2, !name.contains("@"), let first = Self.contents[parts[0].lowercased()]
        {
            (content, speaker) = (first, String(parts[1]))
        }
    }

    /// The tiers of a file that names one for each segment, in the order in which they begin.
    static func all(grouping rows: [(tier: String, segment: TimedTranscript.Segment)]) -> [Tier] {
        Dictionary(grouping: rows.indices) { rows[$0].tier }.sorted { $0.value[0] < $1.value[0] }.map { name, indices in
            let segments = indices.map { rows[$0].segment }
            var tier = Tier(name: name, intervals: segments.map { Interval(time: $0.start...$0.end, text: $0.text) })
            if let speaker = segments[0].speaker, segments.allSatisfy({ $0.speaker == speaker }) {
                tier.speaker = speaker
            }
            return tier
        }
    }

    static func content(named name: String) -> Content {
        let name = String(name.lowercased().prefix { $0 != "@" }.split(separator: " - ").last ?? "")
        if ["speaker", "speakers", "spk", "spkr"].contains(name) { return .speakers }
        // WebMAUS names its words after its phones.
        if name == "ort-mau" { return .words }
        let found = name.split { !$0.isLetter }.compactMap { word in
            contents[String(word)] ?? (word.hasSuffix("s") ? contents[String(word.dropLast())] : nil)
        }
        return [.other, .words, .utterances].first(where: found.contains) ?? .unknown
    }
}
