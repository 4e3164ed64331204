import DatasetReader
import ModelClient
import QuorumCore
import TextAlignment

/// A row that `quorum predict` wrote for a chunk of a recording.
struct PredictedChunk {
    private static let seconds = 0.0...1e9

    let subject: PredictionSubject
    let heard: [HeardText]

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
                throw CommandFailure(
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
        let words = entries.compactMap { entry -> HeardText? in
            guard let word = entry["word"]?.text, let time = entry["time"]?.numeral.flatMap(Double.init),
                Self.seconds.contains(time)
            else { return nil }
            return HeardText(word, start: time, end: time)
        }
        self.subject = subject
        // Without a time for each word, the chunk's own times still tell where its words belong.
        heard = !words.isEmpty && words.count == entries.count ? words : [HeardText(label, start: start, end: end)]
    }
}
