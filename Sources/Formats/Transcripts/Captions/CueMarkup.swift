internal import Documents
internal import QuorumCore

/// Reads the lines of one cue: tags, inline times, character references, and the overrides that come from ASS files.
struct CueMarkup {
    private(set) var rows: [CaptionCue.Row] = []

    private let isWebVTT: Bool
    /// In ASS itself, whatever is in braces is hidden, and a backslash is never part of a path.
    private let isSubStation: Bool
    private var row = CaptionCue.Row(text: [], range: 0..<0)
    private var speaker: String?
    /// Inside a ruby reading.
    private var isReading = false
    /// Inside the drawing commands of ASS.
    private var isDrawing = false
    private var isUnderlined = false
    private var hasOverrides = false

    /// SRT has no escapes, so other words in angle brackets, such as `<unk>`, are text there.
    private static let knownTags: Set<String> = [
        "a", "b", "big", "br", "c", "center", "div", "em", "font", "i", "lang", "p", "rb", "rp", "rt", "ruby", "s",
        "small", "span", "strike", "strong", "sub", "sup", "u", "v",
    ]

    init(isWebVTT: Bool, isSubStation: Bool = false) {
        self.isSubStation = isSubStation
        self.isWebVTT = isWebVTT
    }

    /// - Parameter line: A slice of the file, whose indices are the file's offsets.
    mutating func read(_ line: ArraySlice<UInt8>) {
        row.range = line.indices
        var rest = line
        while let byte = rest.first {
            let length: Int? =
                switch byte {
                case UInt8(ascii: "<"): readTag(rest)
                case UInt8(ascii: "{"): readOverride(rest)
                case UInt8(ascii: "\\"): readEscape(rest)
                case UInt8(ascii: "&"): readReference(rest)
                default: nil
                }
            if length == nil { append(byte) }
            rest = rest.dropFirst(length ?? 1)
        }
        endRow()
    }

    private mutating func append(_ byte: UInt8) {
        guard !isReading, !isDrawing else { return }
        if byte.isBlank, row.text.last?.isBlank ?? true { return }
        if isUnderlined, row.underline == nil, !byte.isBlank { row.underline = row.text.count }
        row.text.append(byte.isBlank ? 0x20 : byte)
    }

    private mutating func endRow() {
        if row.text.last?.isBlank == true { row.text.removeLast() }
        row.times = row.times.map { (min($0.offset, row.text.count), $0.seconds) }
        row.speaker = speaker
        let isVisible = !String(decoding: row.text, as: UTF8.self).allSatisfy(\.isWhitespace)
        if isVisible { rows.append(row) }
        row = CaptionCue.Row(
            text: [], range: row.range, times: isVisible ? [] : row.times.suffix(1).map { (0, $0.seconds) })
    }

    /// The bytes between the bracket that `text` begins with and `closing`. Stopping at the next opening bracket keeps
    /// the time linear.
    private func enclosed(_ text: ArraySlice<UInt8>, _ closing: Unicode.Scalar) -> ArraySlice<UInt8>? {
        let inner = text.dropFirst().prefix { $0 != text.first && $0 != UInt8(ascii: closing) }
        return text[inner.endIndex...].first == UInt8(ascii: closing) ? inner : nil
    }

    // Each of these returns the number of bytes that it read, or nil if they are ordinary text.

    private mutating func readTag(_ text: ArraySlice<UInt8>) -> Int? {
        guard let tag = enclosed(text, ">") else { return nil }
        if tag.first?.isASCIIDigit == true {
            guard let seconds = CueTimes.seconds(tag) else { return nil }
            row.times.append((row.text.count, seconds))
            return tag.count + 2
        }
        let isEnd = tag.first == UInt8(ascii: "/")
        let letters = tag.dropFirst(isEnd ? 1 : 0).prefix { $0.isLetter || $0.isASCIIDigit }
        let name = String(decoding: letters, as: UTF8.self).lowercased()
        guard Self.knownTags.contains(name) || isWebVTT && !name.isEmpty else { return nil }
        switch name {
        case "br": endRow()
        case "rt", "rp": isReading = !isEnd
        case "ruby": isReading = false
        case "u": isUnderlined = !isEnd
        case "v" where !isEnd:
            let voice = Self.decoded(tag.drop { !$0.isBlank }.trimmed)
            if voice != speaker { endRow() }
            speaker = voice
        default: break
        }
        return tag.count + 2
    }

    /// Reads `{\an8}`, and MicroDVD's `{y:i}`.
    private mutating func readOverride(_ text: ArraySlice<UInt8>) -> Int? {
        guard let codes = enclosed(text, "}"),
            isSubStation || codes.first == UInt8(ascii: "\\") || codes.starts(with: "y:".utf8)
                || codes.starts(with: "Y:".utf8)
        else { return nil }
        hasOverrides = true
        for code in codes.split(separator: UInt8(ascii: "\\")) where code.count == 2 && code.first == UInt8(ascii: "p")
        {
            isDrawing = code.last != UInt8(ascii: "0")
        }
        return codes.count + 2
    }

    private mutating func readEscape(_ text: ArraySlice<UInt8>) -> Int? {
        // A path such as C:\Notes has no escapes.
        let word = row.text.suffix(isSubStation ? 0 : 260).reversed().prefix { !$0.isBlank }
        if word.contains(UInt8(ascii: "\\")) || word.count == 2 && word.first == UInt8(ascii: ":") { return nil }
        switch text.dropFirst().first {
        case UInt8(ascii: "N"): endRow()
        case UInt8(ascii: "n") where hasOverrides || isSubStation: endRow()
        case UInt8(ascii: "h"): append(0x20)
        default: return nil
        }
        return 2
    }

    private mutating func readReference(_ text: ArraySlice<UInt8>) -> Int? {
        guard let reference = CharacterReference(text) else { return nil }
        for byte in reference.text.utf8 { append(byte) }
        return reference.length
    }

    private static func decoded(_ name: ArraySlice<UInt8>) -> String? {
        var markup = CueMarkup(isWebVTT: true)
        markup.read(name)
        return markup.rows.first.map { String(decoding: $0.text, as: UTF8.self) }
    }
}
