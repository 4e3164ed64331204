internal import CICU

/// Finds Unicode's word boundaries, by a dictionary in scripts without spaces.
final class WordBoundaries {
    private let words: OpaquePointer

    init() {
        guard let words = icu_words_open() else { fatalError("ICU is out of memory") }
        self.words = words
    }

    deinit { icu_breaks_close(words) }

    /// Whether there is a word boundary at each UTF-8 offset.
    func marks(in text: String) -> [Bool] {
        var isBoundary = [Bool](repeating: false, count: text.utf8.count + 1)
        text.withCString { bytes in
            guard icu_breaks_start(words, bytes, Int64(text.utf8.count)) else { fatalError("ICU is out of memory") }
            while case let offset = icu_breaks_next(words), offset >= 0 { isBoundary[Int(offset)] = true }
        }
        return isBoundary
    }
}
