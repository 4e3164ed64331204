/// Languages as transcripts state them: `en`, `eng`, `en-GB` or, in OpenAI's API, `english`.
package enum LanguageCode {
    /// The ISO 639 code without a region, or nil if `text` names no single language.
    package static func primary(_ text: String) -> String? {
        let text = text.lowercased()
        let first = String(text.prefix { $0 != "-" && $0 != "_" })
        // Short names, such as Ga, would hide codes.
        if text.count > 3, let code = Language.codes[text] { return code }
        guard (2...3).contains(first.utf8.count), first.allSatisfy({ $0.isASCII && $0.isLetter }),
            !["und", "mul", "zxx"].contains(first)
        else { return nil }
        return (first.utf8.count == 3 ? Language.replacement(for: first) : nil) ?? first
    }

    /// The code with its region, if `text` has one.
    static func tag(_ text: String) -> String? {
        let region = text.split { $0 == "-" || $0 == "_" }.dropFirst().first
        let isRegion = region.map { (2...4).contains($0.count) && $0.allSatisfy(\.isASCII) && $0 != "orig" } ?? false
        return primary(text).map { isRegion ? "\($0)-\(region ?? "")" : $0 }
    }
}
