import LabelServices
import QuorumCore

/// The rules for the names of skills, such as `arabic` or `medical terms`.
enum Skill {
    private static let maxLength = 50
    private static let maxPerMember = 50

    /// Validates a skill's name and returns it in lower case, so that spellings which differ in case are one skill.
    static func name(_ text: String, field: String) throws -> String {
        try FieldRules.name(text.lowercased(), field: field, maxLength: maxLength)
    }

    static func names(_ texts: [String]) throws -> Set<String> {
        guard texts.count <= maxPerMember else {
            throw DomainError.invalid("skills", "A member can have \(maxPerMember) skills; remove some.")
        }
        return try Set(texts.map { try name($0, field: "skill") })
    }
}
