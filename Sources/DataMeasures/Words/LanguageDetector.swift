internal import CLanguages
internal import DatasetReader

/// Detects the language of texts with CLD2. Thread-safe.
///
/// The library is loaded on first use (docs/explanation/decisions/0016-libraries-when-needed.md).
struct LanguageDetector: Sendable {
    enum Answer: Hashable, Codable {
        /// A BCP 47 tag.
        case language(String)
        /// CLD2 has a guess but is not confident.
        case unreliable
        /// The text is too short, is not natural language, or is in a language that CLD2 does not know.
        case undetermined
    }

    /// The length of the prefix that is examined. About eighty words are enough for CLD2.
    static let maxBytes = 500

    /// The BCP 47 tags for CLD2's nonstandard codes.
    private static let tags = ["iw": "he", "jw": "jv", "mo": "ro-MD", "blu": "hmn"]
    /// CLD2's codes for unknown and joke languages.
    private static let unknown: Set<String> = ["un", "ut", "xxx", "zzb", "zze", "zzh", "zzp", "tlh"]

    /// The library's version and the date of its tables.
    let name: String

    /// The library could not be loaded.
    struct Missing: Error {
        let reason: String
    }

    init() throws(Missing) {
        if let problem = quorum_languages_load() { throw Missing(reason: String(cString: problem)) }
        name = "CLD2 " + String(cString: quorum_languages_version())
    }

    /// The language of the start of a text, which need not be valid UTF-8.
    func detect(_ text: UnsafeRawBufferPointer) -> Answer {
        let clean = Self.clean(Self.examinedPrefix(text))
        guard !clean.isEmpty else { return .undetermined }
        var isReliable = false
        // CLD2 can read a character beyond the length that it is given, which must not change its answer.
        let language = (clean + [0, 0, 0, 0]).withUnsafeBytes {
            quorum_languages_detect(
                $0.baseAddress!.assumingMemoryBound(to: CChar.self), Int32(clean.count), &isReliable)
        }
        let code = String(cString: quorum_languages_code(language))
        guard !Self.unknown.contains(code) else { return .undetermined }
        guard isReliable else { return .unreliable }
        // CLD2 recognised only the script.
        if code.hasPrefix("xx-") { return .language("und" + code.dropFirst(2)) }
        return .language(Self.tags[code] ?? code)
    }

    /// The prefix to examine, cut at a scalar boundary.
    static func examinedPrefix(_ text: UnsafeRawBufferPointer) -> UnsafeRawBufferPointer {
        guard text.count > maxBytes else { return text }
        var end = maxBytes
        while end > maxBytes - 4, text[end] & 0xC0 == 0x80 { end -= 1 }
        return UnsafeRawBufferPointer(rebasing: text[..<end])
    }

    /// Replaces the input that CLD2 rejects with spaces: control characters, noncharacters and invalid bytes.
    private static func clean(_ text: UnsafeRawBufferPointer) -> [UInt8] {
        let ascii = text.map { $0 < 0x20 || $0 == 0x7F ? 0x20 : $0 }
        guard ascii.contains(where: { $0 >= 0x80 }) else { return ascii }
        let scalars = String(decoding: ascii, as: UTF8.self).unicodeScalars.lazy.map { scalar -> Unicode.Scalar in
            let isText =
                scalar.value >= 0xA0 && scalar.value != 0xFFFD && scalar.value & 0xFFFE != 0xFFFE
                && !(0xFDD0...0xFDEF).contains(scalar.value)
            return isText || scalar.value < 0x80 ? scalar : " "
        }
        var cleaned = String.UnicodeScalarView()
        cleaned.append(contentsOf: scalars)
        return Array(String(cleaned).utf8)
    }
}
