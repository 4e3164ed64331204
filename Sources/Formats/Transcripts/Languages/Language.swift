internal import CICU

/// A language, recognised from a code (`de`, `deu`, `ger`), a tag (`de-AT`) or a name (`German`, `Deutsch`).
package struct Language: Sendable, Hashable {
    /// The ISO 639-1 code if there is one, and the ISO 639-3 code otherwise.
    package let code: String
    /// The script, region and variants, in lower case.
    private let subtags: [Substring]

    init?(_ text: String) {
        let text = Self.lookupKey(text)
        let parts = text.split { $0 == "-" || $0 == "_" }
        let unqualified = Self.lookupKey(String(text.prefix { $0 != "(" }))
        if let code = Self.codes[text] ?? Self.codes[unqualified] {
            self.code = code
            subtags = []
        } else if let first = parts.first.map(String.init), let code = Self.codes[first] ?? Self.rareCode(first) {
            self.code = code
            subtags = Array(parts.dropFirst())
        } else {
            return nil
        }
    }

    /// The languages recognised in a list such as `en, de`.
    package static func all(in text: String) -> [Language] {
        text.split { ",;/+".contains($0) }.compactMap { Language(String($0)) }
    }

    /// Whether `text` names a language in `range`. As in RFC 4647, `en` includes `en-US`, but not the reverse.
    package static func matches(_ text: String, range: String) -> Bool {
        if lookupKey(text) == lookupKey(range) { return true }
        guard let range = Language(range) else { return false }
        return all(in: text).contains { $0.code == range.code && range.subtags.allSatisfy($0.subtags.contains) }
    }

    /// The languages that ICU knows, by code, English name and native name.
    static let codes: [String: String] = {
        var known: [String] = []
        while let code = icu_language(Int32(known.count)) { known.append(String(cString: code)) }
        // ICU omits Tagalog, which it treats as Filipino.
        known.append("tl")
        let englishNames = known.map { code in string { icu_language_name(code, "en", $0, $1) } }
        let nativeNames = known.map { code in string { icu_language_name(code, code, $0, $1) } }
        let preferred = known.map { replacement(for: $0) ?? $0 }
        // ICU's aliases would turn these into Filipino, Akan and Serbian.
        var codes = ["tgl": "tl", "twi": "tw", "hbs": "sh", "sh": "sh"]
        // Later keys win: `ga` is the code of Irish before it is the name of Ga.
        for keys in [nativeNames, englishNames, known] {
            for case (let key?, let code) in zip(keys, preferred) { codes[lookupKey(key)] = code }
        }
        return codes
    }()

    /// Resolves a code that is not in ICU's list, which has only a few hundred of ISO 639-3's languages.
    private static func rareCode(_ code: String) -> String? {
        guard code.utf8.allSatisfy((UInt8(ascii: "a")...UInt8(ascii: "z")).contains) else { return nil }
        return replacement(for: code) ?? (code.utf8.count == 3 ? code : nil)
    }

    static func replacement(for code: String) -> String? {
        string { icu_language_replacement(code, $0, $1) }.map { String($0.prefix { $0 != "_" }) }
    }

    private static func lookupKey(_ text: String) -> String {
        text.lowercased().split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    private static func string(_ fill: (UnsafeMutablePointer<UInt8>, Int32) -> Int32) -> String? {
        let capacity = 256
        var bytes = [UInt8](repeating: 0, count: capacity)
        let count = Int(fill(&bytes, Int32(capacity)))
        return count > 0 ? String(decoding: bytes[..<count], as: UTF8.self) : nil
    }
}
