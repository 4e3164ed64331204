internal import Documents
internal import QuorumCore

/// Splits a caption file into cues as leniently as players do.
struct CueFile {
    private(set) var cues: [CaptionCue] = []
    private(set) var skipped: [Captions.Skipped] = []
    private(set) var language: String?

    private let bytes: [UInt8]
    private let lines: [Range<Int>]
    private let isWebVTT: Bool

    init(_ bytes: [UInt8]) {
        self.bytes = bytes
        lines = TextLines.ranges(in: bytes)
        isWebVTT = bytes.drop(while: \.isBlank).starts(with: "WEBVTT".utf8)
        let timings = lines.indices.filter(isTiming)
        // If the first cue has a number, a number just before any cue's times is not something said.
        let areNumbered = timings.first.flatMap(lineBefore).map(isNumber) ?? false
        let starts = timings.map { identifier(before: $0, areNumbered: areNumbered) ?? $0 } + [lines.count]
        readUntimed(0..<starts[0])
        for (timing, end) in zip(timings, starts.dropFirst()) { readCue(timing, body: timing + 1..<end) }
    }

    private func text(_ line: Int) -> ArraySlice<UInt8> { bytes[lines[line]].trimmed }

    /// A line of spaces is not empty. YouTube uses one for a row of the screen that shows nothing.
    private func isEmpty(_ line: Int) -> Bool { bytes[lines[line]].allSatisfy { $0 == 0x0A || $0 == 0x0D } }

    private func isNumber(_ line: Int) -> Bool {
        // Files that were joined have byte order marks inside.
        let digits = text(line).trimmingPrefix("\u{FEFF}".utf8)
        return !digits.isEmpty && digits.allSatisfy(\.isASCIIDigit)
    }

    private func isTiming(_ line: Int) -> Bool {
        let text = text(line)
        return text.contains(UInt8(ascii: ":")) && (CueTimes(text) != nil || CueTimes.isDamaged(text))
            || text.contains("-->".utf8) && line > 0 && isNumber(line - 1) && (line < 2 || self.text(line - 2).isEmpty)
    }

    private func lineBefore(_ line: Int) -> Int? { (0..<line).last { !text($0).isEmpty } }

    private func identifier(before timing: Int, areNumbered: Bool) -> Int? {
        guard let line = lineBefore(timing), !isTiming(line) else { return nil }
        let beginsBlock = line == timing - 1 && line > 0 && text(line - 1).isEmpty
        if isWebVTT { return beginsBlock || areNumbered && line == timing - 1 && isNumber(line) ? line : nil }
        return isNumber(line) && (areNumbered || beginsBlock) ? line : nil
    }

    /// In SRT, a cue's text runs up to the next cue, even one that lacks its times. In WebVTT, it ends at an empty line.
    private func endOfText(in body: Range<Int>) -> Int {
        let first = body.first { !isEmpty($0) } ?? body.upperBound
        guard isWebVTT else {
            return (first..<body.upperBound).dropFirst().dropLast().first { line in
                text(line - 1).isEmpty && isNumber(line) && !text(line + 1).isEmpty
            } ?? body.upperBound
        }
        if first > body.lowerBound, first < body.upperBound, isMetadata(first) { return first }
        return (first..<body.upperBound).first(where: isEmpty) ?? body.upperBound
    }

    private mutating func readCue(_ timing: Int, body: Range<Int>) {
        let end = endOfText(in: body)
        defer { readUntimed(end..<body.upperBound) }
        guard let times = CueTimes(text(timing)) else { return skip(timing, .damagedTimes) }
        guard times.end >= times.start else { return skip(timing, .reversedTimes) }
        var markup = CueMarkup(isWebVTT: isWebVTT)
        for line in body.lowerBound..<end { markup.read(text(line)) }
        let lastRow = (body.lowerBound..<end).last { !isEmpty($0) }
        cues.append(
            CaptionCue(
                start: times.start, end: times.end, line: timing + 1, rows: markup.rows,
                endsWithBlankRow: lastRow.map { lines[$0].lowerBound >= markup.rows.last?.range.upperBound ?? 0 }
                    ?? false))
    }

    /// Reports each block of text outside of the cues, unless it is a header or a comment.
    private mutating func readUntimed(_ range: Range<Int>) {
        for block in range.split(whereSeparator: { text($0).isEmpty }) {
            let first = block[block.startIndex]
            guard isWebVTT, isMetadata(first) else {
                skip(first, .noTimes)
                continue
            }
            guard text(first).starts(with: "WEBVTT".utf8) else { continue }
            for line in block where text(line).starts(with: "Language:".utf8) {
                language = String(decoding: text(line).dropFirst("Language:".count).trimmed, as: UTF8.self)
            }
        }
    }

    private func isMetadata(_ line: Int) -> Bool {
        let word = text(line).prefix { !$0.isBlank }
        return ["WEBVTT", "NOTE", "STYLE", "REGION"].contains { word.elementsEqual($0.utf8) }
    }

    private mutating func skip(_ line: Int, _ reason: Captions.Skipped.Reason) {
        skipped.append(Captions.Skipped(line: line + 1, reason: reason))
    }
}
