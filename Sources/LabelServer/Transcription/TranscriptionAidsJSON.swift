import LabelServices
import LabelStore
import QuorumCore

struct TranscriptionAidsJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "TranscriptionAids"
    private static let maxTags = 20
    private static let maxTagLength = 30
    private static let maxTerms = 5_000
    private static let maxTermLength = 60

    /// Tags for sounds and events. Each is one word in square brackets, such as `[noise]`.
    let tags: [String]
    /// Tags that say who speaks, such as `[S1]`.
    let speakerTags: [String]
    /// Names and terms in the spelling that the project wants.
    let glossary: [String]
    /// Whether frequent words of settled labels are suggested too.
    let suggestsSettledWords: Bool

    init(_ aids: TranscriptionAids) {
        tags = aids.tags
        speakerTags = aids.speakerTags
        glossary = aids.glossary
        suggestsSettledWords = aids.suggestsSettledWords
    }

    /// Returns the aids without blank and repeated entries, and with brackets around the tags that lack them.
    func validated() throws -> TranscriptionAids {
        var aids = TranscriptionAids()
        aids.speakerTags = try Self.entries(speakerTags, field: "speaker_tags", max: Self.maxTags, Self.tag)
        aids.tags = try Self.entries(tags, field: "tags", max: Self.maxTags, Self.tag)
            .filter { !aids.speakerTags.contains($0) }
        aids.glossary = try Self.entries(glossary, field: "glossary", max: Self.maxTerms, Self.term)
        aids.suggestsSettledWords = suggestsSettledWords
        return aids
    }

    private static func entries(
        _ texts: [String], field: String, max: Int, _ validate: (_ text: String, _ field: String) throws -> String
    ) throws -> [String] {
        let texts = texts.map(FieldRules.normalised).filter { !$0.isEmpty }
        guard texts.count <= max else {
            throw DomainError.invalid(field, "This list has \(texts.count) entries; keep at most \(max).")
        }
        var seen: Set<String> = []
        return try texts.map { try validate($0, field) }.filter { seen.insert($0).inserted }
    }

    /// Answers are compared word by word, so a tag must be one word. Its brackets keep it apart from the spoken word.
    private static func tag(_ text: String, field: String) throws -> String {
        let name = text.hasPrefix("[") && text.hasSuffix("]") ? text.dropFirst().dropLast() : text[...]
        let isOneWord = name.allSatisfy { $0.isLetter || $0.isNumber || $0 == "_" }
        guard isOneWord, (1...maxTagLength).contains(name.unicodeScalars.count) else {
            let start = text.prefix(100)
            throw DomainError.invalid(
                field, "The tag \"\(start)\" must be one word of up to \(maxTagLength) letters, digits or underscores.")
        }
        return "[\(name)]"
    }

    private static func term(_ text: String, field: String) throws -> String {
        guard text.unicodeScalars.count <= maxTermLength, !text.unicodeScalars.contains(where: FieldRules.isControl)
        else {
            throw DomainError.invalid(
                field, "The term \"\(text.prefix(100))\" must be one line of up to \(maxTermLength) characters.")
        }
        return text
    }
}
