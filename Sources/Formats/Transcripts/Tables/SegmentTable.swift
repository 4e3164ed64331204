internal import QuorumCore
package import TableIO

/// A table with a row for each segment or word, from a recogniser or a spreadsheet.
package struct SegmentTable {
    private let path: String
    private let table: Table
    private let columns: TimedColumns

    /// The first rows of a file, if it is a table with times.
    package static func firstRows(of path: String, _ options: TableOptions) -> Table? {
        let table =
            (try? TableBatches(path, options: options).next())
            ?? (try? TableReader.readStart(path, length: 4096, encoding: options.encoding)).flatMap(unquoted)
        return table.flatMap { TimedColumns($0) == nil ? nil : $0 }
    }

    static func read(
        _ path: String, _ options: TableOptions, text chosen: String?, tiers: [String], for use: TranscriptUse
    ) throws(TranscriptError) -> TranscriptContent {
        let file = TranscriptText(path: path, utf8: [])
        let table: Table
        do {
            table = try TableReader.read(path, options: options)
        } catch {
            let text = try? TableReader.readText(path, encoding: options.encoding).columns[0].text(0)
            guard let split = text.flatMap(unquoted) else { throw file.error(error.reason) }
            table = split
        }
        let names = table.columns.map(\.name).quoted
        guard let columns = TimedColumns(table, text: chosen), (columns.end ?? columns.duration) != nil else {
            throw file.error("it needs the columns start, end and text, but has \(names); rename or add them")
        }
        guard columns.hasText || chosen == nil && columns.speaker != nil && columns.others.isEmpty else {
            throw file.error(
                "it is unclear which of the columns \(names) holds the transcript; name it \"text\", or choose it with "
                    + "\(option: .text)")
        }
        if let origin = columns.varyingOrigin {
            throw file.error("by its column \"\(origin.name)\", it holds several transcripts; give each its own file")
        }
        return try SegmentTable(path: path, table: table, columns: columns).content(tiers: tiers, for: use, in: file)
    }

    private func content(tiers: [String], for use: TranscriptUse, in file: TranscriptText) throws(TranscriptError)
        -> TranscriptContent
    {
        var notes: [Message] = table.notes.map(\.reason)
        let rows = try segments(notes: &notes)
        if !columns.others.isEmpty {
            notes.append("these columns were not read: \(columns.others.map(\.name).quoted)")
        }
        var content = TranscriptContent(tool: "whisper", transcripts: [TimedTranscript(segments: rows.map(\.segment))])
        if let names = columns.tier {
            content = try Tier.all(grouping: rows.map { (names.text($0.row) ?? "", $0.segment) })
                .content(tool: content.tool, choosing: tiers, for: use, in: file)
        }
        content.notes += notes
        return content
    }

    private func segments(notes: inout [Message]) throws(TranscriptError) -> [(
        row: Int, segment: TimedTranscript.Segment
    )] {
        let (start, last) = (columns.start, columns.end ?? columns.duration ?? columns.start)
        let rows = (0..<table.rowCount).filter { row in
            [start.column, last.column, columns.text].contains { $0?.text(row)?.singleSpaced.isEmpty == false }
        }
        var spans: [(start: Double, end: Double, text: String)] = []
        for row in rows {
            let (from, other) = (try number(in: start, row), try number(in: last, row))
            spans.append((from, columns.end == nil ? from + other : other, columns.text?.text(row) ?? ""))
        }
        let isStated = (start.unit ?? last.unit) != nil || rows.contains { last.column.text($0)?.contains(":") == true }
        let unit = isStated ? .seconds : TimeUnit(of: spans)
        if !isStated, spans.allSatisfy({ $0.end == $0.end.rounded() && $0.start == $0.start.rounded() }) {
            notes.append("its times were read as \(Message(unit == .milliseconds ? "milliseconds" : "seconds"))")
        }
        var segments: [(row: Int, segment: TimedTranscript.Segment)] = []
        for (row, span) in zip(rows, spans) {
            guard let time = TimedTranscript.time(from: span.start / unit.rawValue, to: span.end / unit.rawValue) else {
                throw rowError(row, "it needs a start, a later end and a text; correct the row")
            }
            let segment = TimedTranscript.Segment(
                start: time.lowerBound, end: time.upperBound, text: span.text,
                speaker: columns.speaker?.text(row).flatMap { $0 == "?" ? nil : $0 })
            if let kept = columns.hasText ? RecogniserMarks.removed(from: segment) : segment {
                segments.append((row, kept))
            }
        }
        return segments
    }

    /// In seconds if the cell or a heading states its unit. The unit of a start also applies to its end, and the reverse.
    private func number(in times: TimedColumns.Times, _ row: Int) throws(TranscriptError) -> Double {
        let cell = times.column.text(row) ?? ""
        let unit = cell.contains(":") ? .seconds : times.unit ?? columns.start.unit ?? columns.end?.unit ?? .seconds
        let isGrouped = unit == .milliseconds && cell.wholeMatch(of: /\d{1,3}(?:,\d{3})+/) != nil
        guard let number = TimedColumns.number(isGrouped ? cell.replacing(",", with: "") : cell) else {
            throw rowError(row, "\(times.column.name): \"\(cell.prefix(60))\" is not a time; write 65.5 or 1:05.5")
        }
        return number / unit.rawValue
    }

    private func rowError(_ row: Int, _ message: Message) -> TranscriptError {
        TranscriptError(path: path, line: table.lines.line(of: row) ?? row + 1, message: message)
    }

    /// Reads what is no valid table because its last column, the text, has bare separators or quotes in it.
    private static func unquoted(_ text: String) -> Table? {
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        guard let separator = "\t,;".first(where: lines[0].contains) else { return nil }
        let names = lines[0].split(separator: separator).map(String.init)
        guard (3...4).contains(names.count) else { return nil }
        let rows = lines.dropFirst().map { line in
            line.split(separator: separator, maxSplits: names.count - 1, omittingEmptySubsequences: false).map { cell in
                let bare = cell.drop { $0 == " " }
                guard separator != "\t", bare.first == "\"", bare.last == "\"" else { return String(cell) }
                return String(bare.dropFirst().dropLast()).replacing("\"\"", with: "\"")
            }
        }
        var rowLines = RowLines()
        rowLines.append(row: 0, line: 2)
        let columns = names.enumerated().map { index, name in
            Column(name: name, storage: .utf8(UTF8Column(rows.map { $0.dropFirst(index).first ?? "" })))
        }
        let table = Table(columns: columns, lines: rowLines)
        return TimedColumns(table).flatMap { $0.isPlainTranscript && $0.text?.name == names.last ? table : nil }
    }
}
