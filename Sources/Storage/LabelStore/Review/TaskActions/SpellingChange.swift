internal import Consensus
internal import QuorumCore

/// Replaces a word or a phrase wherever it stands as whole words.
///
///     let change = SpellingChange(find: "sell it on", replacement: "celadon", matchesCase: false)
///     change.applied(to: "Sell it on, or sell it online.")  // "Celadon, or sell it online."
///
/// In scripts without spaces, every character is a word, as in `WordBreaks`.
package struct SpellingChange: Sendable {
    private let find: String
    private let replacement: String
    private let matchesCase: Bool
    /// The folded characters of `find`.
    private let pattern: [String]

    /// - Parameter find: Words with single spaces between them. Each space matches any white space.
    package init(find: String, replacement: String, matchesCase: Bool) {
        self.find = find
        self.replacement = replacement
        self.matchesCase = matchesCase
        pattern = find.map { $0.folded(keepingCase: matchesCase) }
    }

    var ignoringCase: SpellingChange { SpellingChange(find: find, replacement: replacement, matchesCase: false) }

    /// - Complexity: O(*n*) in the length of the text, for spellings of a bounded length.
    func applied(to text: String) -> String {
        let characters = Array(text)
        let folded = characters.map { $0.folded(keepingCase: matchesCase) }
        var result = ""
        var index = 0
        while index < characters.count {
            if let match = match(at: index, in: folded), characters.hasWholeWords(at: match),
                !isPartOfReplacement(match, in: characters)
            {
                result += replacement(forMatchStartingWith: characters[index])
                index = match.upperBound
            } else {
                result.append(characters[index])
                index += 1
            }
        }
        return result
    }

    /// Changes the transcripts in a stored label, and none of its other values.
    ///
    /// - Returns: nil if no transcript would change.
    func applied(toLabel label: String, of form: Form) -> String? {
        let original = form.values(in: label)
        var values = original
        for question in form.transcriptQuestions {
            let changed = original[question].map { $0.map(applied(to:)) }
            if changed != original[question] { values[question] = changed }
        }
        return values == original ? nil : form.answer(of: values)
    }

    private func match(at start: Int, in folded: [String]) -> Range<Int>? {
        var end = start
        for expected in pattern {
            guard end < folded.count, folded[end] == expected else { return nil }
            end += 1
            while expected == " ", end < folded.count, folded[end] == " " { end += 1 }
        }
        return end > start ? start..<end : nil
    }

    /// Replacing "York" by "New York" must leave "New York" as it is.
    private func isPartOfReplacement(_ match: Range<Int>, in text: [Character]) -> Bool {
        let wanted = replacement.map { $0.folded(keepingCase: false) }
        guard wanted.count > match.count else { return false }
        return (max(0, match.upperBound - wanted.count)...match.lowerBound).contains { start in
            text[start...].lazy.map { $0.folded(keepingCase: false) }.starts(with: wanted)
                && text.hasWholeWords(at: start..<start + wanted.count)
        }
    }

    /// Keeps the capital that starts a sentence, unless either spelling has capitals of its own.
    private func replacement(forMatchStartingWith first: Character) -> String {
        guard first.isUppercase, !(find + replacement).contains(where: \.isUppercase) else { return replacement }
        return replacement.prefix(1).uppercased() + replacement.dropFirst()
    }
}

/// A running action keeps the change where other actions keep their label, so both are erased alike.
extension SpellingChange {
    var json: String {
        JSONTree.object(["find": .string(find), "replacement": .string(replacement), "match_case": .bool(matchesCase)])
            .json
    }

    init?(json: String) {
        guard let tree = JSONTree(json), let find = tree["find"]?.text, let replacement = tree["replacement"]?.text
        else { return nil }
        self.init(find: find, replacement: replacement, matchesCase: tree["match_case"] == .bool(true))
    }
}

extension Form {
    var transcriptQuestions: [QuestionSettings] { questions.filter { $0.kind == .transcription && !$0.isRetired } }
}

extension [Character] {
    fileprivate func hasWholeWords(at range: Range<Int>) -> Bool {
        let before = self[..<range.lowerBound].reversed()
        let after = self[range.upperBound...]
        return !self[range.lowerBound].continuesWord(into: before, length: range.count)
            && !self[range.upperBound - 1].continuesWord(into: after, length: range.count)
    }
}

extension Character {
    fileprivate func folded(keepingCase: Bool) -> String {
        if isWhitespace { return " " }
        if isApostrophe { return "'" }
        // Capitals also unite the two small sigmas of Greek.
        return keepingCase ? String(self) : uppercased()
    }

    /// Whether the word goes on beyond this first or last character of a match.
    ///
    /// - Parameters:
    ///   - neighbours: The characters outside the match, nearest first.
    ///   - length: The number of characters in the match.
    fileprivate func continuesWord(into neighbours: some Collection<Character>, length: Int) -> Bool {
        guard isPartOfSpacedWord, let next = neighbours.first else { return false }
        if next.isPartOfSpacedWord { return true }
        let beyond = String(neighbours.dropFirst().prefix(while: \.isPartOfSpacedWord))
        // An apostrophe sets off a shorter affix, as in "Anna's" and "l'argile". But "don't" has no word "don".
        if next.isApostrophe { return beyond.count >= length || beyond.lowercased() == "t" }
        return isNumber && ".,:".contains(next) && beyond.first?.isNumber == true
    }

    private var isApostrophe: Bool { unicodeScalars.allSatisfy { CaselessPattern.apostrophes.contains($0) } }

    private var isPartOfSpacedWord: Bool {
        (isLetter || isNumber || self == "_") && !unicodeScalars.contains(where: UnspacedScripts.isLetter)
    }
}
