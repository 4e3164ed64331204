internal import Documents
internal import QuorumCore

/// Praat's TextGrid. Its long and its short form have the same numbers and quoted texts, in the same order, and Praat
/// itself passes over everything else.
struct TextGrid {
    private let file: TranscriptText
    private var position = 0

    static func recognises(_ start: [UInt8]) -> Bool {
        let start = start.prefix(120)
        return start.trimmed.starts(with: "File type".utf8) && start.contains("TextGrid\"".utf8)
    }

    static func read(_ text: TranscriptText, tiers wanted: [String], for use: TranscriptUse) throws(TranscriptError)
        -> TranscriptContent
    {
        var grid = TextGrid(file: text)
        guard (try? grid.text())?.hasPrefix("ooTextFile") == true, (try? grid.text()) == "TextGrid" else {
            throw text.error("it is not a TextGrid in text form; in Praat, choose Save as text file")
        }
        _ = (try grid.number(), try grid.number())
        var tiers: [Tier] = []
        var pointTiers = 0
        for _ in 0..<(grid.isAtEnd() ? 0 : try grid.count()) {
            let (kind, name) = (try grid.text(), try grid.text())
            _ = (try grid.number(), try grid.number())
            var intervals: [Tier.Interval] = []
            for _ in 0..<(try grid.count()) {
                let start = try grid.number()
                let end = kind == "IntervalTier" ? try grid.number() : start
                let label = try grid.text().singleSpaced
                guard kind == "IntervalTier", !label.isEmpty else { continue }
                guard let time = TimedTranscript.time(from: start, to: end) else {
                    throw text.error(at: grid.position, "the interval has no valid times; correct xmin and xmax")
                }
                intervals.append(Tier.Interval(time: time, text: label))
            }
            if kind == "IntervalTier" { tiers.append(Tier(name: name, intervals: intervals)) } else { pointTiers += 1 }
        }
        guard grid.isAtEnd() else { throw grid.damaged("more follows than its sizes announce") }
        var content = try tiers.content(tool: "textgrid", choosing: wanted, for: use, in: text)
        if pointTiers > 0 { content.notes.append("point tiers were not read") }
        return content
    }

    /// Moves to the next number or quoted text.
    private mutating func isAtEnd() -> Bool {
        let bytes = file.utf8
        while position < bytes.count {
            let byte = bytes[position]
            if byte == UInt8(ascii: "\"") || byte.isASCIIDigit || "+-.".utf8.contains(byte) { return false }
            let rest = bytes[(position + 1)...]
            let end =
                switch byte {
                case UInt8(ascii: "!"): rest.firstIndex { $0 == 0x0A || $0 == 0x0D }
                case UInt8(ascii: "["): rest.firstIndex(of: UInt8(ascii: "]"))
                default: Optional(position + 1)
                }
            position = end ?? bytes.count
        }
        return true
    }

    private mutating func number() throws(TranscriptError) -> Double {
        guard !isAtEnd() else { throw damaged("it ends too early") }
        let digits = file.utf8[position...].prefix { !$0.isBlank }
        guard let number = Double(String(decoding: digits, as: UTF8.self)) else { throw damaged("expected a number") }
        position = digits.endIndex
        return number
    }

    private mutating func count() throws(TranscriptError) -> Int {
        guard let count = Int(exactly: try number()), count >= 0 else { throw damaged("expected a size") }
        return count
    }

    /// A quote inside a text is doubled.
    private mutating func text() throws(TranscriptError) -> String {
        let quote = UInt8(ascii: "\"")
        guard !isAtEnd() else { throw damaged("it ends too early") }
        guard file.utf8[position] == quote else { throw damaged("expected a text in quotes") }
        var text: [UInt8] = []
        while position < file.utf8.count, file.utf8[position] == quote {
            guard let close = file.utf8[(position + 1)...].firstIndex(of: quote) else {
                throw damaged("a quote is never closed")
            }
            text += file.utf8[(position + 1)...close]
            position = close + 1
        }
        return String(decoding: text.dropLast(), as: UTF8.self)
    }

    private func damaged(_ problem: Message) -> TranscriptError {
        file.error(at: position, "the TextGrid is damaged: \(problem); save it again in Praat")
    }
}
