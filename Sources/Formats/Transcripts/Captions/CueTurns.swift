internal import Documents
internal import QuorumCore

/// Reads what subtitles say about speakers without naming them: a dash begins a turn, and a sentence keeps its speaker.
struct CueTurns {
    private static let dashes = ["-", "‐", "–", "—"]
    /// After more seconds than this, a cue does not continue a sentence.
    private static let maxPause = 2.0

    private(set) var cues: [CaptionCue] = []
    private var dialogues = 0, continuations = 0

    init(_ labeled: [CaptionCue]) {
        for var cue in labeled where !cue.rows.isEmpty {
            var speaker = continuedSpeaker(in: cue)
            if speaker != nil { continuations += 1 }
            var unnamed = 0
            for (index, row) in cue.rows.enumerated() {
                let dash = Self.dashLength(in: row.text)
                cue.rows[index].removeFirst(dash)
                let followsName = index > 0 && cue.rows[index - 1].speaker != speaker
                guard row.speaker == nil else { continue }
                if dash > 0 || followsName || index == 0 && speaker == nil {
                    unnamed += 1
                    speaker = unnamed > 1 ? "\(TimedTranscript.unnamedSpeaker) \(unnamed)" : nil
                }
                cue.rows[index].speaker = speaker
            }
            if unnamed > 1 { dialogues += 1 }
            cues.append(cue)
        }
    }

    var notes: [Message] {
        let parted: Message =
            "in \(dialogues) of the cues, several unnamed people speak; each got a turn with the cue's times"
        let continued: Message = "in \(continuations) of the cues, a sentence goes on, so its speaker was kept"
        return (dialogues > 0 ? [parted] : []) + (continuations > 0 ? [continued] : [])
    }

    private func continuedSpeaker(in cue: CaptionCue) -> String? {
        let row = cue.rows[0]
        guard row.speaker == nil, !row.mayChangeSpeaker, let previous = cues.last, let last = previous.rows.last,
            cue.start - previous.end <= Self.maxPause,
            let ending = String(decoding: last.text, as: UTF8.self).last,
            let opening = String(decoding: row.text, as: UTF8.self).first(where: { !".…\"“".contains($0) })
        else { return nil }
        let isUnfinished = ending.isLetter || ending.isNumber || ",;،，、".contains(ending)
        return opening.isLowercase || isUnfinished && (opening.isLetter || opening.isNumber) ? last.speaker : nil
    }

    /// The bytes of a dialogue's dash and the spaces after it. A minus sign or `--` has none.
    private static func dashLength(in text: [UInt8]) -> Int {
        guard let dash = dashes.first(where: { text.starts(with: $0.utf8) }) else { return 0 }
        let rest = text.dropFirst(dash.utf8.count)
        guard let next = rest.first, !next.isASCIIDigit, next != UInt8(ascii: "-") else { return 0 }
        return rest.drop(while: \.isBlank).startIndex
    }
}
