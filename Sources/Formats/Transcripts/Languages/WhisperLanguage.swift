/// The languages that Whisper knows, and its codes for them.
package enum WhisperLanguage {
    /// Only large-v3 and later models know it.
    package static let cantonese = "yue"

    private static let languages = Set(
        """
        af am ar as az ba be bg bn bo br bs ca cs cy da de el en es et eu fa fi fo fr gl gu ha haw he hi hr ht hu hy
        id is it ja jw ka kk km kn ko la lb ln lo lt lv mg mi mk ml mn mr ms mt my ne nl nn no oc pa pl ps pt ro ru sa
        sd si sk sl sn so sq sr su sv sw ta te tg th tk tl tr tt uk ur uz vi yi yo zh
        """.split(whereSeparator: \.isWhitespace).map(String.init))
    /// Where Whisper's codes differ from those of ISO 639, or stand for a macrolanguage.
    private static let ownCodes = [
        "arb": "ar", "azj": "az", "cmn": "zh", "ekk": "et", "fil": "tl", "jv": "jw", "khk": "mn", "lvs": "lv",
        "nb": "no", "npi": "ne", "pes": "fa", "swh": "sw", "uzn": "uz", "ydd": "yi", "zsm": "ms",
    ]
    /// Whisper often takes one language of a group for another.
    private static let similar: [Set<String>] = [
        ["bs", "hr", "sr"], ["cs", "sk"], ["es", "gl"], ["gl", "pt"], ["hi", "ur"], ["id", "jw", "ms", "su"],
        ["nn", "no"], ["af", "nl"], ["as", "bn"], ["yue", "zh"],
    ]

    /// The code of a language as Whisper would spell it, whether or not it knows the language.
    ///
    /// - Parameter stated: A code, a tag or a name. Of several, the first counts.
    package static func code(of stated: String) -> String? {
        Language.all(in: stated).first.map { ownCodes[$0.code] ?? $0.code }
    }

    package static func isKnown(_ code: String) -> Bool { languages.contains(code) || code == cantonese }

    /// The code to send to an ASR model. Models other than Whisper may know any language of ISO 639-1.
    package static func requestCode(of stated: String?) -> String? {
        stated.flatMap(code).flatMap { isKnown($0) || $0.count == 2 ? $0 : nil }
    }

    /// Whether the language that Whisper detected speaks against the stated one. It cannot detect what it does not know.
    package static func contradicts(detected: String, stated: String) -> Bool {
        guard let code = code(of: stated), isKnown(code), code != detected else { return false }
        return !similar.contains { $0.isSuperset(of: [code, detected]) }
    }
}
