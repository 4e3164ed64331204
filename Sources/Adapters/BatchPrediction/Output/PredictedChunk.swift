import DatasetReader
import LabelStore
import ModelClient
import QuorumCore

/// A row that `quorum predict` wrote for a chunk of a recording.
struct PredictedChunk {
    /// The times that a row can have.
    static let seconds = 0.0...1e9

    let subject: PredictionSubject
    let transcript: TimedText
    /// The middle of each word, or else the transcript.
    let heard: [TimedText]
    /// The words that have a start and an end.
    let timing: [CaptionTranscript.Word]
    let score: Double?

    /// - Returns: nil if the file is not from `quorum predict`.
    static func rows(of path: String) throws -> [PredictedChunk]? {
        guard !FilePattern.isFolder(path) else { return nil }
        let lines = try LineReader(path)
        var rows: [PredictedChunk] = []
        while let line = lines.next() {
            guard !line.allSatisfy(\.isWhitespace) else { continue }
            let json = JSONTree(line)
            if rows.isEmpty, json?["source_sha256"] == nil { return nil }
            guard let row = json.flatMap(PredictedChunk.init) else {
                throw PredictionError(
                    "invalid",
                    "\(path): line \(lines.number) is not the transcript of a chunk; it needs source, source_sha256, "
                        + "start, end and label, as quorum predict writes them", path: path)
            }
            rows.append(row)
        }
        return rows.isEmpty ? nil : rows
    }

    private init?(_ row: JSONTree) {
        guard let subject = PredictionSubject(row: row, form: ModelQuestion.transcription.form), subject.isRecording,
            let label = row["label"]?.text,
            let start = subject.start, let end = subject.end, start <= end,
            [start, end].allSatisfy(Self.seconds.contains)
        else { return nil }
        let entries = row["words"]?.elements ?? []
        func words(from first: String, to last: String, kind: TimedText.Kind) -> [CaptionTranscript.Word] {
            entries.compactMap { entry in
                let times = [first, last].compactMap { entry[$0]?.numeral.flatMap(Double.init) }
                guard let word = entry["word"]?.text, times.count(where: Self.seconds.contains) == 2 else { return nil }
                return CaptionTranscript.Word(
                    TimedText(word, start: times[0], end: times[1], kind: kind),
                    confidence: entry["confidence"]?.finiteNumber)
            }
        }
        let middles = words(from: "time", to: "time", kind: .estimatedWord).map(\.timed)
        self.subject = subject
        transcript = TimedText(label, start: start, end: end, kind: .cue)
        timing = words(from: "start", to: "end", kind: .word)
        score = row["score"]?.finiteNumber
        // Without a time for each word, the chunk's own times still tell where its words belong.
        heard = !middles.isEmpty && middles.count == entries.count ? middles : [transcript]
    }
}
