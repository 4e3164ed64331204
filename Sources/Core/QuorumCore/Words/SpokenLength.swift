/// How long a text takes to say, counted in the letters of an alphabet. People say about 15 in a second of speech.
package enum SpokenLength {
    /// The length of a digit, and of a character that stands for a whole syllable.
    static let maxOfScalar = 3

    package static func of(_ text: some Sequence<Unicode.Scalar>) -> Int { text.reduce(0) { $0 + of($1) } }

    /// Returns 0 for spaces, punctuation and symbols.
    package static func of(_ scalar: Unicode.Scalar) -> Int {
        switch scalar.value {
        case 0x30...0x39: maxOfScalar
        case 0x41...0x5A, 0x61...0x7A: 1
        case ..<0x80: 0
        // Ethiopic and kana have a character for a consonant with its vowel.
        case 0x1200...0x135A, 0x3041...0x3096, 0x30A1...0x30FA: 2
        // Hangul syllables.
        case 0xAC00...0xD7A3: maxOfScalar
        default:
            scalar.properties.isIdeographic || scalar.properties.numericType != nil
                ? maxOfScalar : scalar.properties.isAlphabetic ? 1 : 0
        }
    }
}
