internal import Documents
internal import QuorumCore

/// Audacity's label tracks: a line for each label, with its start, end and text between tabs.
enum AudacityLabels {
    /// The times must have decimals, because a table of texts may begin with two columns of IDs.
    static func recognises(_ start: [UInt8]) -> Bool {
        guard let cells = rows(in: Array(start.prefix(4096))).first?.cells else { return false }
        return segment(cells) != nil && cells.prefix(2).allSatisfy { Int($0) == nil }
    }

    static func read(_ text: TranscriptText) throws(TranscriptError) -> TranscriptContent {
        var segments: [TimedTranscript.Segment] = []
        let rows = rows(in: text.utf8)
        // A backslash begins the frequencies of the label above.
        for (line, cells) in rows where cells[0] != "\\" {
            guard let segment = segment(cells) else {
                throw text.error(line: line, "it is not a label; write a start, a later end and a text, between tabs")
            }
            segments.append(segment)
        }
        return TranscriptContent(
            tool: "audacity", transcripts: [TimedTranscript(segments: segments)],
            notes: segments.count < rows.count ? ["the frequencies of its labels were not read"] : [])
    }

    private static func segment(_ cells: [String]) -> TimedTranscript.Segment? {
        let times = cells.prefix(2).map { Double($0.replacing(",", with: ".")) }
        guard (2...3).contains(cells.count), let time = TimedTranscript.time(from: times[0], to: times[1]) else {
            return nil
        }
        return TimedTranscript.Segment(start: time.lowerBound, end: time.upperBound, text: cells[2...].joined())
    }

    private static func rows(in bytes: [UInt8]) -> [(line: Int, cells: [String])] {
        TextLines.ranges(in: bytes).enumerated().compactMap { index, range in
            let cells = String(decoding: bytes[range].trimmed, as: UTF8.self).split { $0 == "\t" }.map(String.init)
            return cells.isEmpty ? nil : (index + 1, cells)
        }
    }
}
