internal import Documents
internal import QuorumCore
internal import TableIO

/// Transcriber's TRS. Each `Sync` of a turn begins a segment, and `Who` divides that among people who speak at once.
final class TranscriberDocument: XMLHandler {
    private var transcript = TimedTranscript(segments: [])
    private var names: [String: String] = [:]
    private var localNames: Set<String> = []
    private var turn: (speakers: [String], end: Double?)?
    private var segmentStart: Double?
    /// What each speaker has said since `segmentStart`.
    private var said: [(speaker: String?, text: [UInt8])] = []
    private var hasEvents = false

    let isDone = false
    private(set) var problem: Message?

    static func recognises(_ start: [UInt8]) -> Bool {
        start[...].trimmed.first == UInt8(ascii: "<")
            && ["<Trans ", "<Trans>"].contains { start.prefix(400).contains($0.utf8) }
    }

    static func read(_ text: TranscriptText) throws(TranscriptError) -> TranscriptContent {
        let document = TranscriberDocument()
        do {
            try XMLReader(utf8: text.utf8, document, path: text.path, remedy: "save it again in Transcriber").readAll()
        } catch {
            throw text.error(error.reason)
        }
        var transcript = document.transcript
        // Empty segments are pauses, unless the file only says who speaks when.
        let hasText = transcript.segments.contains { !$0.text.isEmpty }
        transcript.segments.removeAll { hasText ? $0.text.isEmpty : $0.speaker == nil }
        return TranscriptContent(
            tool: "transcriber", transcripts: [transcript],
            notes: document.hasEvents ? ["only the words were read, without codes, events and comments"] : [])
    }

    func start(_ element: XMLElement) {
        func seconds(_ attribute: StaticString) -> Double? {
            element.text(attribute).flatMap { Double($0.singleSpaced) }
        }
        func filled(_ attribute: StaticString) -> String? { element.text(attribute).flatMap { $0.isEmpty ? nil : $0 } }
        if element.name == "Trans" {
            transcript.recording = filled("audio_filename")
            transcript.language = filled("lang")
        } else if element.name == "Speaker", let id = filled("id") {
            // Transcriber proposes `speaker#1` for the first voice of every recording.
            names[id] = filled("name")?.replacing("speaker#", with: "Speaker ")
            if filled("scope") == "local" { localNames.insert(names[id] ?? id) }
        } else if element.name == "Section", filled("type") == "nontrans",
            let time = TimedTranscript.time(from: seconds("startTime"), to: seconds("endTime"))
        {
            transcript.exclusions.append(time.lowerBound..<time.upperBound)
        } else if element.name == "Turn" {
            let ids = filled("speaker")?.split(separator: " ").map(String.init) ?? []
            turn = (ids.map { names[$0] ?? $0 }, seconds("endTime"))
            endSegment(at: seconds("startTime"))
        } else if element.name == "Sync" {
            endSegment(at: seconds("time"))
        } else if element.name == "Who", let speakers = turn?.speakers {
            let number = filled("nb").flatMap { Int($0) } ?? 0
            said.append((number > 0 && number <= speakers.count ? speakers[number - 1] : nil, []))
        } else if element.name == "Event" || element.name == "Comment" || element.name == "Vocal" {
            hasEvents = true
            if !said.isEmpty { said[said.count - 1].text.append(0x0A) }
        }
    }

    func end(_ name: XMLName) {
        guard name == "Turn" else { return }
        let end = turn?.end
        turn = nil
        endSegment(at: end)
    }

    func text(_ bytes: UnsafeBufferPointer<UInt8>) {
        if !said.isEmpty { said[said.count - 1].text += bytes }
    }

    /// Within a turn, this also begins the next segment.
    private func endSegment(at end: Double?) {
        for (speaker, bytes) in said {
            let text = String(decoding: bytes, as: UTF8.self).singleSpaced
            if let time = TimedTranscript.time(from: segmentStart, to: end), !text.isEmpty || segmentStart != end {
                var segment = TimedTranscript.Segment(
                    start: time.lowerBound, end: time.upperBound, text: text, speaker: speaker)
                segment.isSpeakerLocal = speaker.map(localNames.contains) ?? false
                transcript.segments.append(segment)
            } else if !text.isEmpty, problem == nil {
                problem = Message("\"\(text.prefix(60))\" has no valid times; correct them")
            }
        }
        segmentStart = end
        said = turn.map { [($0.speakers.count == 1 ? $0.speakers[0] : nil, [])] } ?? []
    }
}
