import LabelServices
import QuorumCore
import ServiceRecords

/// Upload and retention rules, before validation. `StorageJSON` and `RetentionJSON` document the fields.
struct StorageRulesDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["types": .array(.string(pattern: "^[a-z0-9]{1,20}$"))]
    private static let maxTypes = 50
    private static let maxTypeLength = 20

    /// The allowed file extensions.
    let types: [String]?
    /// Whether each upload must state its basis of consent.
    let needsConsent: Bool?
    /// Whether each upload must state its licence.
    let needsLicence: Bool?
    /// How long files are kept.
    let retention: RetentionDraft?

    /// Validates file extensions, and returns them in lowercase without the leading dot.
    func validatedTypes() throws -> [String] {
        let extensions = types ?? []
        guard extensions.count <= Self.maxTypes else {
            throw DomainError.invalid("types", "There are \(extensions.count) types; list at most \(Self.maxTypes).")
        }
        return try extensions.map { text in
            let type = text.lowercased().drop { $0 == "." }
            let isAlphanumeric = type.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber) }
            guard !type.isEmpty, type.utf8.count <= Self.maxTypeLength, isAlphanumeric else {
                throw DomainError.invalid("types", "A type must be a file extension, such as wav.")
            }
            return String(type)
        }
    }
}

struct RetentionDraft: Decodable, Sendable, ConstrainedSchema {
    /// A hundred years.
    private static let maxDays = 36_500
    static let constraints: [String: JSONSchema] = [
        "media_days": .range(0...maxDays), "draft_days": .range(0...maxDays), "export_days": .range(0...maxDays),
    ]

    let mediaDays: Int?
    let mediaAfter: RetentionRules.Start?
    let draftDays: Int?
    let exportDays: Int?

    func validated() throws -> RetentionRules {
        for (field, days) in [("media_days", mediaDays), ("draft_days", draftDays), ("export_days", exportDays)] {
            guard (0...Self.maxDays).contains(days ?? 0) else {
                throw DomainError.invalid(
                    "retention.\(field)",
                    "The number of days must be 0 to \(Self.maxDays); null keeps the data forever.")
            }
        }
        var rules = RetentionRules(mediaDays: mediaDays, mediaAfter: mediaAfter ?? .settled, draftDays: draftDays)
        rules.exportDays = exportDays
        return rules
    }
}
