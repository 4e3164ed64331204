/// Makes generated speaker labels local to one recording, since `SPEAKER_00` is somebody else in each.
///
/// They get the beginning of the recording's hash: `SPEAKER_00@5c1f09ab73de`. File names can repeat, and can name people.
struct LocalSpeakers {
    /// What diarisers, meeting software and editors put before a number or a letter.
    private static let prefixes: Set<String> = [
        "speaker", "spk", "spkr", "guest", "voice", "cluster", "channel", "ch", "unknown", "unknownspeaker",
        "unidentifiedspeaker", "sprecher", "locuteur", "intervenant", "hablante", "orador", "locutor", "falante",
        "spreker", "спикер", "говорящий", "说话人", "发言人", "話者", "화자", "المتحدث",
    ]
    private static let unnumbered: Set<String> = ["speaker", "unknown", "unknownspeaker", "unidentifiedspeaker", "uu"]

    let sha256: String
    let filename: String
    /// The names that the recording already has as its group or its speakers.
    var stored: Set<String> = []
    /// The names that the transcript itself marks as local.
    var declared: Set<String> = []

    func name(for label: String) -> String {
        (declared.contains(label) || Self.isGenerated(label) && !isInFilename(label)) && !stored.contains(label)
            ? "\(label)@\(sha256.prefix(12))" : label
    }

    /// True for `SPEAKER_00`, `Speaker B`, `spk_1`, `S1`, `0` and `A`. The identifiers of corpora have other letters or
    /// more digits, as `p225`, `S0002`, `s01`, `spk103` and `19` do.
    static func isGenerated(_ label: String) -> Bool {
        let parts = words(of: label)
        let joined = parts.joined()
        if unnumbered.contains(joined) { return true }
        if let last = parts.last, last.utf8.count == 1 {
            if parts.count == 1 || prefixes.contains(parts.dropLast().joined()) { return true }
        }
        let prefix = String(joined.prefix { !$0.isNumber })
        let number = joined.dropFirst(prefix.count)
        guard (1...2).contains(number.count), number.allSatisfy(\.isNumber) else { return false }
        return prefixes.contains(prefix) || prefix == "s" && (number.count == 1 || number.first != "0")
    }

    /// A file such as `spk3_take2.wav` is named after a speaker of its corpus.
    private func isInFilename(_ label: String) -> Bool {
        label.count > 1 && Self.words(of: filename).contains(Self.words(of: label))
    }

    private static func words(of text: String) -> [Substring] {
        text.lowercased().split { !$0.isLetter && !$0.isNumber }
    }
}
