import LabelServices
import QuorumCore
import ServiceRecords

/// A language, and the conditions that a file must meet to get it. Without any, all files do.
struct LanguageDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["language": .nonEmptyString]

    /// A code such as `hi` or `pt-BR`, or a name.
    let language: String
    /// The IDs of the files.
    let sources: [SourceID]?
    /// Part of the file name or the group, as in a search.
    let q: String?
    /// Whether files that have a language keep it.
    let onlyMissing: Bool?
}

struct LanguageChangeJSON: Codable, Sendable {
    /// The number of files that had another language or none.
    let changed: Int
}
