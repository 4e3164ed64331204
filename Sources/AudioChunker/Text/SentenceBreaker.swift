import CICU
import Documents
import QuorumCore

/// Finds sentence boundaries with ICU, using UAX #29, the language's abbreviations and `SentenceMarks`.
final class SentenceBreaker {
    private let iterator: OpaquePointer
    private let language: String?

    /// - Parameter language: A BCP 47 tag, or nil for English.
    init(language: String?) throws(ChunkingError) {
        // `ss=standard` suppresses breaks after abbreviations such as "Mr.".
        guard let iterator = icu_sentences_open("\(language ?? "en")@ss=standard") else {
            throw ChunkingError(
                .invalidSettings, path: language ?? "en", "no sentence rules are known for this language",
                remedy: "use a language tag such as en or pt-BR")
        }
        self.iterator = iterator
        self.language = language
    }

    deinit { icu_breaks_close(iterator) }

    /// Returns the end offset of each sentence, including its trailing white space. The last is the end of the text.
    func ends(in utf8: UnsafeBufferPointer<UInt8>) -> [Int] {
        SentenceMarks.standardised(CitationMarks.masked(utf8), language: language).withUnsafeBytes { masked in
            guard let bytes = masked.bindMemory(to: CChar.self).baseAddress, !masked.isEmpty else { return [] }
            guard icu_breaks_start(iterator, bytes, Int64(utf8.count)) else { return [utf8.count] }
            var ends: [Int] = []
            while true {
                let end = icu_breaks_next(iterator)
                guard end >= 0 else { break }
                if end > 0 { ends.append(Int(end)) }
            }
            if ends.last != utf8.count { ends.append(utf8.count) }
            return ends
        }
    }
}
