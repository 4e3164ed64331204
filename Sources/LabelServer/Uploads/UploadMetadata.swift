import LabelServices
import QuorumCore

/// The validated name and details of an uploaded file.
struct UploadMetadata: Sendable {
    private static let maxFilenameLength = 255
    private static let maxDetailLength = 200

    let filename: String
    let details: SourceDetails

    /// - Throws: `DomainError` that names the invalid field.
    init(filename: String, group: String?, language: String?, licence: String?, consent: String?) throws {
        self.filename = try FieldRules.name(filename, field: "filename", maxLength: Self.maxFilenameLength)
        func detail(_ value: String?, _ field: String) throws -> String? {
            try FieldRules.optionalName(value, field: field, maxLength: Self.maxDetailLength)
        }
        details = try SourceDetails(
            group: detail(group, "group"), language: detail(language, "language"), licence: detail(licence, "licence"),
            consent: detail(consent, "consent"))
    }
}
