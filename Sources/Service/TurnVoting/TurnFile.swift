import QuorumCore
import TableIO
import Transcripts

/// The speaker turns in an RTTM file.
package struct TurnFile: Sendable {
    /// Matching speakers takes cubic time.
    private static let maxSpeakers = 500

    let path: String
    /// By the recording's name.
    var recordings: [String: [TimedSegment]] = [:]
    /// What was left out or assumed in reading it.
    var notes: [String] = []

    package var rttm: String {
        func seconds(_ time: Int) -> String { "\(time / 1000)." + String(1000 + time % 1000).dropFirst() }
        var text = ""
        for (name, turns) in recordings.sorted(by: { $0.key < $1.key }) {
            for turn in turns.sorted() {
                text +=
                    "SPEAKER \(name) 1 \(seconds(turn.start)) \(seconds(turn.length)) <NA> <NA> \(turn.track) <NA> <NA>\n"
            }
        }
        return text
    }
}

extension TurnFile {
    package init(reading path: String, encoding: String?) throws {
        let file = try TranscriptFile(path, format: .rttm, options: TableOptions(encoding: encoding))
        self.init(path: path, notes: (file.notes + file.losses).map(\.text))
        var empty = 0
        var unnamed = 0
        var hasChannels = false
        for transcript in file.transcripts {
            var turns: [TimedSegment] = []
            for segment in transcript.segments {
                let start = Int((segment.start * 1000).rounded())
                let end = Int((segment.end * 1000).rounded())
                if start < end { turns.append(TimedSegment(start: start, end: end, track: segment.speaker ?? "<NA>")) }
                if segment.speaker == nil { unnamed += 1 }
                if segment.channel != nil { hasChannels = true }
            }
            empty += transcript.segments.count - turns.count
            let name = transcript.recording ?? ""
            let speakers = Set(turns.map(\.track)).count
            guard speakers <= Self.maxSpeakers else {
                throw CommandFailure(
                    "too_large",
                    "\(path): \(name) has \(speakers) speakers, and the limit is \(Self.maxSpeakers); check that the "
                        + "eighth field names the speaker", path: path)
            }
            recordings[name] = turns
        }
        guard !recordings.isEmpty else {
            throw CommandFailure("empty", "\(path): it has no SPEAKER lines; give RTTM with speaker turns", path: path)
        }
        if empty > 0 { notes.append("turns of no length were left out: \(empty)") }
        if unnamed > 0 { notes.append("turns without a speaker were taken as one person's: \(unnamed)") }
        if hasChannels { notes.append("the channels of a recording were taken together") }
        notes = notes.map { "\(path): \($0)" }
    }
}
