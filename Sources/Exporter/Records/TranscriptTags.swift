internal import QuorumCore

/// Tells tags such as `[noise]` from other text in square brackets, and removes them.
///
/// The project's tags and the usual ones are tags wherever they stand. Other brackets are a tag if they stand apart
/// and hold a few words, as `[door slams shut]` does. So `params[:id]`, `[T]he` and `[1, 2]` are text.
struct TranscriptTags: Sendable {
    struct Removal: Sendable {
        /// Empty if only punctuation would be left.
        var text: String
        /// The tags as they were written.
        var tags: [String] = []

        var caveat: Message? {
            text.utf8.contains(UInt8(ascii: "["))
                ? "text in square brackets was kept, because it may not be a tag" : nil
        }
    }

    private static let maxWords = 3
    /// What recognisers, captions and corpora write, besides speakers such as `[S1]`.
    private static let usualNames: Set<String> = [
        "applause", "blankaudio", "breath", "cough", "coughs", "crosstalk", "inaudible", "laugh", "laughs", "laughter",
        "music", "noise", "pause", "sigh", "sighs", "silence", "unintelligible", "unk", "vocalizednoise",
    ]

    /// The project's tags, with their brackets.
    let declared: [String]
    private let knownNames: Set<String>

    init(declared: [String]) {
        self.declared = declared
        knownNames = Self.usualNames.union(declared.map { Self.name(of: $0.unicodeScalars) })
    }

    func remove(from transcript: String) -> Removal {
        Self.remove(from: transcript) { content, before, after in
            let name = Self.name(of: content)
            let isKnown = knownNames.contains(name) || Self.isSpeaker(name)
            guard Self.isCode(content) else { return isKnown || Self.standsApart(before: before, after: after) }
            // A project may have a tag such as `[1]`, but `rows[1]` is still code.
            return isKnown && content.allSatisfy(Self.isSpoken) && Self.standsApart(before: before, after: after)
        }
    }

    /// Removes the tags that were found in a transcript from its normalised form, which lacks the punctuation that
    /// tells them from code.
    static func removing(_ tags: [String], fromNormalised text: String) -> String {
        let names = Set(tags.map { name(of: $0.unicodeScalars) })
        return remove(from: text) { content, _, _ in names.contains(name(of: content)) }.text
    }

    private typealias Scalars = ArraySlice<Unicode.Scalar>

    /// - Parameter isTag: Gets what is between the brackets, the text since the last tag, and the text that follows.
    private static func remove(from transcript: String, where isTag: (Scalars, Scalars, Scalars) -> Bool) -> Removal {
        guard transcript.utf8.contains(UInt8(ascii: "[")) else { return Removal(text: transcript) }
        let scalars = Array(transcript.unicodeScalars)
        var (rest, endOfLastTag) = (scalars[...], 0)
        var kept: [Unicode.Scalar] = []
        var tags: [String] = []
        while let scalar = rest.first {
            let start = rest.startIndex
            guard scalar == "[", let close = rest.dropFirst().firstIndex(where: { $0 == "[" || $0 == "]" }),
                rest[close] == "]", wordCount(of: rest[start + 1..<close]) <= maxWords,
                isTag(rest[start + 1..<close], scalars[endOfLastTag..<start], rest[(close + 1)...])
            else {
                kept.append(scalar)
                rest = rest.dropFirst()
                continue
            }
            tags.append(String(String.UnicodeScalarView(rest[...close])))
            (rest, endOfLastTag) = (rest[(close + 1)...], close + 1)
            closeGap(between: &kept, and: &rest)
        }
        guard !tags.isEmpty else { return Removal(text: transcript) }
        return Removal(text: kept.contains(where: isSpoken) ? String(String.UnicodeScalarView(kept)) : "", tags: tags)
    }

    /// The letters and digits of a tag, in lower case.
    private static func name(of tag: some Sequence<Unicode.Scalar>) -> String {
        String(String.UnicodeScalarView(tag.filter(isSpoken))).lowercased()
    }

    private static func isSpeaker(_ name: String) -> Bool {
        let number = name.drop { !$0.isNumber }
        return !number.isEmpty && number.allSatisfy(\.isNumber)
            && ["s", "spk", "speaker"].contains(name.dropLast(number.count))
    }

    private static func wordCount(of text: Scalars) -> Int {
        text.split(whereSeparator: isSpace).count { $0.contains(where: isSpoken) }
    }

    /// Whether brackets hold nothing, a symbol, a string, an option, an expression, a list, single letters, phonetic
    /// signs, or numbers other than a time such as `01:30`.
    private static func isCode(_ content: Scalars) -> Bool {
        guard let first = content.first(where: { !isSpace($0) }) else { return true }
        if ":'\"$^-".unicodeScalars.contains(first) { return true }
        if content.contains(where: { $0 == "=" || $0 == "," || (0x0250...0x02FF).contains($0.value) }) { return true }
        let letters = content.split { !isSpoken($0) }.filter { $0.contains(where: \.properties.isAlphabetic) }
        if !letters.isEmpty, letters.allSatisfy({ $0.count == 1 && $0.allSatisfy(\.isASCII) }) { return true }
        guard content.contains(where: isSpoken), !content.contains(where: \.properties.isAlphabetic) else {
            return false
        }
        let fields = content.split(separator: ":")
        return fields.count < 2 || fields.dropFirst().contains { $0.count < 2 }
    }

    /// Whether brackets are neither part of a word nor of an expression. Scripts without spaces give no sign of either.
    private static func standsApart(before: Scalars, after: Scalars) -> Bool {
        let (previous, next) = (before.last { !isSpace($0) }, after.first { !isSpace($0) })
        if previous == "=" || next == "=" || before.suffix(3).elementsEqual("-> ".unicodeScalars) { return false }
        func isInWord(_ scalar: Unicode.Scalar?, or marks: String) -> Bool {
            guard let scalar else { return false }
            return isSpoken(scalar) && !UnspacedScripts.isLetter(scalar) || marks.unicodeScalars.contains(scalar)
        }
        let base = before.last { ![.nonspacingMark, .spacingMark].contains($0.properties.generalCategory) }
        return !isInWord(base, or: "_[]()") && !isInWord(after.first, or: "_(")
    }

    /// Leaves what the text would have had without a tag: no second space, and no second comma.
    private static func closeGap(between kept: inout [Unicode.Scalar], and rest: inout Scalars) {
        let space = kept.last.flatMap { isSpace($0) ? $0 : nil } ?? rest.first.flatMap { isSpace($0) ? $0 : nil }
        while kept.last.map(isSpace) == true { kept.removeLast() }
        if kept.last.map(isStop) ?? true {
            rest = rest.drop(while: isStop)
        } else if rest.first.map(isStop) == true {
            return
        }
        rest = rest.drop(while: isSpace)
        guard let before = kept.last, let after = rest.first else { return }
        if let space {
            kept.append(space)
        } else if isSpoken(before), isSpoken(after), WordBreaks.needsSpace(between: String(before), and: String(after))
        {
            kept.append(" ")
        }
    }

    private static func isSpace(_ scalar: Unicode.Scalar) -> Bool { scalar.properties.isWhitespace }

    private static func isStop(_ scalar: Unicode.Scalar) -> Bool { scalar.properties.isTerminalPunctuation }

    private static func isSpoken(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.isAlphabetic || scalar.properties.numericType != nil
    }
}
