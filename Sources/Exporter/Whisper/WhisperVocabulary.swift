internal import DurableFiles
internal import FoundationEssentials

/// Counts tokens as the byte-pair encoding of the multilingual Whisper models does.
struct WhisperVocabulary: Sendable {
    /// nil unless `scripts/install-whisper-vocabulary.sh` or the wheel has installed it.
    static let installed = InstalledFile.path(of: "whisper_multilingual.tiktoken")
        .flatMap { try? readFile($0) }.map(WhisperVocabulary.init)

    private static let contractions = ["'s", "'t", "'re", "'ve", "'m", "'ll", "'d"].map { Array($0.unicodeScalars) }

    private var ranks: [ArraySlice<UInt8>: Int] = [:]
    private var maxTokenLength = 1

    /// Each line starts with a token in Base64, in the order in which they are merged.
    private init(tiktoken: [UInt8]) {
        for (rank, line) in tiktoken.split(separator: UInt8(ascii: "\n")).enumerated() {
            guard let token = Data(base64Encoded: Data(line.prefix { $0 != UInt8(ascii: " ") })) else { continue }
            ranks[ArraySlice(token)] = rank
            maxTokenLength = max(maxTokenLength, token.count)
        }
    }

    func needsMoreTokens(than limit: Int, for text: String) -> Bool {
        // This also bounds the time of merging, which is quadratic in the length of a word.
        guard text.utf8.count <= limit * maxTokenLength else { return true }
        var (rest, count) = (ArraySlice(text.unicodeScalars), 0)
        while !rest.isEmpty, count <= limit {
            let word = rest.prefix(Self.lengthOfWord(in: rest))
            count += tokenCount(of: word.flatMap(\.utf8))
            rest = rest.dropFirst(word.count)
        }
        return count > limit
    }

    /// No token spans two words. A word is a contraction, or a run of one kind of character with the space before it.
    private static func lengthOfWord(in text: ArraySlice<Unicode.Scalar>) -> Int {
        if let contraction = contractions.first(where: { text.starts(with: $0) }) { return contraction.count }
        let space = text.first == " " && text.count > 1 ? 1 : 0
        let kind = CharacterKind(text[text.startIndex + space])
        let length = space + text.dropFirst(space).prefix { CharacterKind($0) == kind }.count
        return kind == .space && length > 1 && length < text.count ? length - 1 : length
    }

    private func tokenCount(of word: [UInt8]) -> Int {
        var bounds = Array(0...word.count)
        func rank(ofPair index: Int) -> Int { ranks[word[bounds[index]..<bounds[index + 2]]] ?? .max }
        var pairs = (0..<word.count - 1).map(rank)
        while let best = pairs.min(), best < .max, let index = pairs.firstIndex(of: best) {
            bounds.remove(at: index + 1)
            pairs.remove(at: index)
            for pair in [index - 1, index] where pairs.indices.contains(pair) { pairs[pair] = rank(ofPair: pair) }
        }
        return bounds.count - 1
    }
}

private enum CharacterKind {
    case letter, number, space, other

    init(_ scalar: Unicode.Scalar) {
        switch scalar.properties.generalCategory {
        case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter: self = .letter
        case .decimalNumber, .letterNumber, .otherNumber: self = .number
        default: self = scalar.properties.isWhitespace ? .space : .other
        }
    }
}
