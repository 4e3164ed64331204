internal import Documents
internal import QuorumCore

/// A row for each segment: Whisper's TSV, whisper.cpp's CSV, and whisper-timestamped's CSV, which has no header.
///
/// These are not read as tables, because Whisper does not quote its texts and whisper.cpp has escaped them in two ways.
enum SegmentTable {
    private static let columns: Set = ["start", "end", "text", "speaker"]
    private static let unnamedColumns = ["text", "start", "end"]

    private struct Row {
        let line: Int
        var cells: [String]
    }

    static func recognises(_ start: [UInt8]) -> Bool {
        guard let first = rows(in: Array(start.prefix(4096))).first else { return false }
        return header(first) != nil || lacksHeader(first)
    }

    static func read(_ text: TranscriptText) throws(TranscriptError) -> TranscriptContent {
        var rows = rows(in: text.utf8)[...]
        guard let first = rows.first, let names = header(first) ?? (lacksHeader(first) ? unnamedColumns : nil) else {
            throw text.error(line: 1, "it needs the columns start, end and text; add a header row")
        }
        if header(first) != nil { rows.removeFirst() }
        var segments: [TimedTranscript.Segment] = []
        var areIntegers = true
        for var row in rows {
            // An unquoted text may have the delimiter in it, and an empty one may be trimmed away.
            if names.last == "text", row.cells.count >= names.count - 1 {
                let delimiter = first.cells.count > 1 && text.utf8.prefix(40).contains(0x09) ? " " : ","
                row.cells[(names.count - 1)...] = [row.cells[(names.count - 1)...].joined(separator: delimiter)]
            }
            let cells = Dictionary(uniqueKeysWithValues: zip(names, row.cells))
            let (start, end) = (cells["start"] ?? "", cells["end"] ?? "")
            guard row.cells.count == names.count, let from = number(start), let to = number(end), to >= from else {
                throw text.error(line: row.line, "it needs a start, a later end and a text; correct the row")
            }
            areIntegers = areIntegers && from == from.rounded() && to == to.rounded() && !end.contains(":")
            let speaker = cells["speaker"].flatMap { $0 == "?" ? nil : $0 }
            let segment = TimedTranscript.Segment(start: from, end: to, text: cells["text"] ?? "", speaker: speaker)
            if let spoken = RecogniserMarks.removed(from: segment) { segments.append(spoken) }
        }
        // Hardly any word lasts less than 60 ms, and hardly any segment more than 60 s.
        let areMilliseconds = areIntegers && 2 * segments.count { $0.end - $0.start >= 60 } >= segments.count
        for index in segments.indices {
            let unit = areMilliseconds ? 1000.0 : 1
            guard let time = TimedTranscript.time(from: segments[index].start / unit, to: segments[index].end / unit)
            else { throw text.error("segment \(index + 1) lies outside any recording; correct its times") }
            (segments[index].start, segments[index].end) = (time.lowerBound, time.upperBound)
        }
        return TranscriptContent(
            tool: "whisper", transcripts: [TimedTranscript(segments: segments)],
            notes: areIntegers
                ? ["its times were read as \(Message(areMilliseconds ? "milliseconds" : "seconds"))"] : [])
    }

    private static func header(_ row: Row) -> [String]? {
        let names = row.cells.map { $0.lowercased().singleSpaced }
        let distinct = Set(names)
        let fits = distinct.count == names.count && columns.isSuperset(of: distinct)
        return fits && distinct.isSuperset(of: unnamedColumns) ? names : nil
    }

    private static func lacksHeader(_ row: Row) -> Bool {
        guard row.cells.count == 3, row.cells[1...].allSatisfy({ $0.contains(".") }) else { return false }
        return TimedTranscript.time(from: Double(row.cells[1]), to: Double(row.cells[2])) != nil
    }

    /// A number, or a time such as `01:02.5` in seconds.
    private static func number(_ cell: String) -> Double? {
        let text = cell.singleSpaced
        let number = Double(text.replacing(",", with: ".")) ?? CueTimes.seconds(Array(text.utf8)[...])
        return number.flatMap { $0.isFinite ? $0 : nil }
    }

    private static func rows(in bytes: [UInt8]) -> [Row] {
        let lines = TextLines.ranges(in: bytes).map { bytes[$0].trimmed }
        guard let first = lines.first(where: { !$0.isEmpty }) else { return [] }
        let delimiter = [0x09, UInt8(ascii: ","), UInt8(ascii: ";")].first(where: first.contains) ?? 0x09
        // A quoted header shows that another program than Whisper wrote the file.
        let isQuoted = delimiter != 0x09 || first.first == UInt8(ascii: "\"")
        var rows: [Row] = []
        var index = 0
        while index < lines.count {
            let (line, number) = (lines[index], index + 1)
            index += 1
            guard !line.isEmpty else { continue }
            var cells = line.split(separator: delimiter, omittingEmptySubsequences: false).map(Array.init)
            if isQuoted { cells = quotedCells(line, delimiter, continuedBy: lines, &index) }
            rows.append(Row(line: number, cells: cells.map { String(decoding: $0, as: UTF8.self) }))
        }
        return rows
    }

    /// - Parameter next: The next line, which moves on if a quoted cell has line breaks.
    private static func quotedCells(
        _ line: ArraySlice<UInt8>, _ delimiter: UInt8, continuedBy lines: [ArraySlice<UInt8>], _ next: inout Int
    ) -> [[UInt8]] {
        let quote = UInt8(ascii: "\"")
        var (rest, cells, isQuoted): (ArraySlice<UInt8>, [[UInt8]], Bool) = (line, [[]], false)
        while true {
            guard let byte = rest.popFirst() else {
                guard isQuoted, next < lines.count else { return cells }
                (rest, next) = (lines[next], next + 1)
                cells[cells.count - 1].append(0x0A)
                continue
            }
            if isQuoted, rest.first == quote, byte == quote || byte == UInt8(ascii: "\\") && rest.count > 1 {
                cells[cells.count - 1].append(rest.removeFirst())
            } else if byte == quote, isQuoted ? rest.first ?? delimiter == delimiter : cells[cells.count - 1].isEmpty {
                isQuoted.toggle()
            } else if byte == delimiter, !isQuoted {
                cells.append([])
            } else {
                cells[cells.count - 1].append(byte)
            }
        }
    }
}
