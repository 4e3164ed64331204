internal import DatasetReader
internal import QuorumCore
internal import TableIO

extension PredictionMatch {
    /// Matches what `quorum predict` wrote about recordings by their content. Returns nil for any other file.
    static func matchingRecordings(
        _ file: PredictionTable, _ data: Dataset, splits: [Int], joinsChunks: Bool
    ) throws -> Self? {
        guard let hashes = file.table["source_sha256"], let starts = file.table["start"]?.asNumbers() else {
            return nil
        }
        let chunks = Dictionary(grouping: starts.indices.sorted { starts[$0] < starts[$1] }) { hashes.text($0) ?? "" }
        let audio = data.roles.audio?.column
        var hashOfPath: [String: String] = [:]
        func hash(_ split: Dataset.Split, _ row: Int) -> String? {
            let recording = split.recording(of: row, column: audio)
            guard case .file(let path) = recording else { return recording?.sha256 }
            if hashOfPath[path] == nil { hashOfPath[path] = recording?.sha256 }
            return hashOfPath[path]
        }
        var (match, unused) = (Self(method: "recording"), chunks)
        for split in splits.map({ data.splits[$0] }) {
            let spans = split.spans(audio: audio)
            match.answers += try (0..<split.rowCount).map { row -> String? in
                guard let hash = hash(split, row), let lines = chunks[hash] else { return nil }
                unused[hash] = nil
                guard joinsChunks || Set(lines.map(file.answer)).count == 1 else {
                    throw DatasetError(
                        "ambiguous", file.path, "the chunks of \(split.place(of: row)) have different labels; keep one")
                }
                guard joinsChunks else { return file.answer(lines[0]) }
                return file.transcript(of: spans?[row] ?? .whole, chunks: lines, starts: starts)
            }
        }
        for (index, split) in data.splits.enumerated() where !splits.contains(index) {
            for row in 0..<split.rowCount where !unused.isEmpty {
                match.elsewhere += hash(split, row).flatMap { unused.removeValue(forKey: $0) }?.count ?? 0
            }
        }
        match.surplus = unused.values.joined().sorted()
        match.unknown = unused.values.map { $0[0] }
        return match
    }
}

extension PredictionTable {
    /// Manifests round their times.
    private static let spareSeconds = 0.05

    /// Returns nil if the span divides a chunk whose words have no times.
    fileprivate func transcript(of span: RecordingSpan, chunks: [Int], starts: [Double]) -> String? {
        var parts: [String] = []
        let first = chunks.lastIndex { starts[$0] <= span.start + Self.spareSeconds } ?? 0
        for chunk in chunks[first...].prefix(while: { starts[$0] < span.end - Self.spareSeconds }) {
            let end = table["end"]?.text(chunk).flatMap { Double($0) } ?? .infinity
            if starts[chunk] >= span.start - Self.spareSeconds, end <= span.end + Self.spareSeconds {
                parts.append(answer(chunk))
            } else {
                guard let words = timedWords(chunk) else { return nil }
                parts += words.filter { $0.time >= span.start && $0.time < span.end }.map(\.word)
            }
        }
        return parts.filter { !$0.isEmpty }.joined(separator: " ")
    }
}
