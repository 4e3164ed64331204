/// What recognisers and aligners write between the words that were said.
enum RecogniserMarks {
    private static let inText = ["[SPEAKER_TURN]", "[BLANK_AUDIO]", "[_BEG_]", "[*]"]
    private static let pauses: Set = [
        "<eps>", "<sil>", "[sil]", "!sil", "<s>", "</s>", "<p:>", "<p>", "<blank>", "<b>",
    ]

    /// Whether it is a token such as `[_BEG_]`, `[_TT_150]` or `<|endoftext|>`.
    static func isSpecialToken(_ text: String) -> Bool { text.hasPrefix("[_") || text.hasPrefix("<|") }

    /// Whether an aligner's word stands for a pause.
    static func isPause(_ word: String) -> Bool { pauses.contains(word.lowercased()) || word == "sp" || word == "sil" }

    /// Makes `Speaker 0` or `Speaker A` of a bare number or letter, which would pass for a corpus's ID of a person.
    static func speaker(_ label: String) -> String {
        // Some programs write every number with a decimal point.
        let bare = label.hasSuffix(".0") ? label.dropLast(2) : label[...]
        return bare.utf8.count == 1 || UInt8(bare) != nil ? "Speaker \(bare)" : label
    }

    /// The segment without such marks, and with the speaker that whisper.cpp writes before its text. nil if no text is
    /// left.
    static func removed(from segment: TimedTranscript.Segment) -> TimedTranscript.Segment? {
        var segment = segment
        let original = segment.text
        if original.utf8.contains(UInt8(ascii: "[")) {
            for mark in inText { segment.text.replace(mark, with: " ") }
        }
        segment.text = segment.text.singleSpaced
        if segment.text.hasPrefix("(speaker "), let close = segment.text.prefix(12).firstIndex(of: ")") {
            let name = segment.text[..<close].dropFirst("(speaker ".count)
            segment.speaker = name == "?" ? nil : speaker(String(name))
            segment.text = String(segment.text[close...].dropFirst()).singleSpaced
        }
        if segment.text != original, !segment.words.isEmpty {
            let pieces = segment.words.map {
                TimedPiece(text: $0.text, time: TimedTranscript.time(from: $0.start, to: $0.end), score: $0.score)
            }
            segment.words = []
            segment.timeWords(by: pieces)
        }
        return segment.text.isEmpty ? nil : segment
    }
}
