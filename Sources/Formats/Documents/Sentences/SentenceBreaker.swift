internal import CICU

/// Finds sentence boundaries with ICU, using UAX #29, the language's exceptions, `SentenceMarks` and `Abbreviations`.
package final class SentenceBreaker {
    private let iterator: OpaquePointer
    private let language: String?

    /// Returns nil if ICU has no rules for the language.
    ///
    /// - Parameter language: A BCP 47 tag, or nil for English.
    package init?(language: String?) {
        // `ss=standard` suppresses breaks after abbreviations such as "Mr.".
        guard let iterator = icu_sentences_open("\(language ?? "en")@ss=standard") else { return nil }
        self.iterator = iterator
        self.language = language
    }

    deinit { icu_breaks_close(iterator) }

    /// Returns the end offset of each sentence, including its trailing white space. The last is the end of the text.
    package func ends(in utf8: UnsafeBufferPointer<UInt8>) -> [Int] {
        SentenceMarks.standardised(CitationMarks.masked(utf8), language: language).withUnsafeBytes { masked in
            guard let bytes = masked.bindMemory(to: CChar.self).baseAddress, !masked.isEmpty else { return [] }
            guard icu_breaks_start(iterator, bytes, Int64(utf8.count)) else { return [utf8.count] }
            var ends: [Int] = []
            while true {
                let end = icu_breaks_next(iterator)
                guard end >= 0 else { break }
                guard end > 0, !Abbreviations.precede(Int(end), in: utf8, language: language) else { continue }
                ends.append(Int(end))
            }
            if ends.last != utf8.count { ends.append(utf8.count) }
            return ends
        }
    }
}
