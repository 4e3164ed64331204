package import QuorumCore

/// What is said in an SRT, SBV or WebVTT file, without markup and without the repeats of rolling captions.
///
/// ```swift
/// let captions = Captions(Array("1\n00:00:01,000 --> 00:00:02,000\n<i>Hello</i>\n".utf8))
/// captions.transcript.segments[0].text  // "Hello"
/// ```
package struct Captions: Sendable {
    /// What one speaker says in one cue. Line breaks are kept.
    package struct Caption: Sendable {
        package let segment: TimedTranscript.Segment
        /// The bytes of its lines, with their markup and without the final line ending.
        package let range: Range<Int>
        /// The one-based line of the cue's times.
        package let line: Int
    }

    /// Text that has no valid times, and is therefore in no caption.
    package struct Skipped: Sendable, Hashable {
        package enum Reason: Sendable, CaseIterable {
            case damagedTimes, reversedTimes, noTimes

            var message: Message {
                switch self {
                case .damagedTimes: "the cue's times are damaged"
                case .reversedTimes: "the cue ends before it starts"
                case .noTimes: "the text has no cue times"
                }
            }
        }

        /// One-based.
        package let line: Int
        package let reason: Reason
    }

    /// In the file's order.
    package let captions: [Caption]
    package let skipped: [Skipped]
    /// From the header that YouTube writes.
    package let language: String?
    /// What was guessed in reading, a sentence each.
    package let notes: [Message]

    package var transcript: TimedTranscript { TimedTranscript(language: language, segments: captions.map(\.segment)) }

    /// One sentence for each reason why text was skipped, with the first few line numbers.
    package var warnings: [Message] {
        Skipped.Reason.allCases.compactMap { reason in
            let lines = skipped.filter { $0.reason == reason }.map { String($0.line) }
            guard !lines.isEmpty else { return nil }
            let more: Message = lines.count > 5 ? " and \(lines.count - 5) more" : ""
            let list = lines.prefix(5).joined(separator: ", ")
            return "skipped at line\(plural: lines.count) \(list)\(more): \(reason.message)"
        }
    }

    /// Reads WebVTT if the text begins with `WEBVTT`, and otherwise SRT or SBV.
    ///
    /// - Parameters:
    ///   - utf8: The decoded file, without a byte order mark.
    ///   - findsTurns: Whether dashes and unfinished sentences also say who speaks.
    package init(_ utf8: [UInt8], findsTurns: Bool = false) {
        let file = CueFile(utf8)
        let (cues, guessed) = SpeakerLabels.extract(from: CueRepeats.remove(from: file.cues))
        let turns = findsTurns ? CueTurns(cues) : nil
        captions = (turns?.cues ?? cues).flatMap(\.captions)
        let names = guessed.prefix(20).joined(separator: ", ") + (guessed.count > 20 ? ", …" : "")
        let guesses: [Message] =
            guessed.isEmpty ? [] : ["took these words before a colon for speakers, not for speech: \(names)"]
        notes = guesses + (turns?.notes ?? [])
        skipped = file.skipped
        language = file.language
    }

    /// Whether a text that begins with `utf8` is SRT or WebVTT, whatever its name.
    package static func recognises(_ utf8: some Collection<UInt8>) -> Bool {
        let lines = utf8.prefix(512).split { $0 == 0x0A || $0 == 0x0D }.prefix(2)
        return utf8.starts(with: "WEBVTT".utf8) || lines.contains { CueTimes(Array($0)[...]) != nil }
    }
}
