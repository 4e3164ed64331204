import LabelServices
import QuorumCore

/// Upload and retention rules, before validation. `StorageJSON` and `RetentionJSON` document the fields.
struct StorageRulesDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["types": .array(.string(pattern: "^[a-z0-9]{1,20}$"))]

    /// The allowed file extensions.
    let types: [String]?
    let needsConsent: Bool?
    let needsLicence: Bool?
    let retention: RetentionDraft?
}

struct RetentionDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = [
        "media_days": .range(0...StorageService.maxRetentionDays),
        "draft_days": .range(0...StorageService.maxRetentionDays),
    ]

    let mediaDays: Int?
    let mediaAfter: RetentionRules.Start?
    let draftDays: Int?
}
