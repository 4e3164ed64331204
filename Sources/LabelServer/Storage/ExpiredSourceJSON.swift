import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// An uploaded file whose retention period has ended.
struct ExpiredSourceJSON: Codable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["erases": .enumeration(["media", "draft", "fields"])]

    /// The expired file.
    let source: SourceID
    /// Its name.
    let filename: String
    /// `media` erases the upload and its recordings but keeps texts and labels. `draft` erases all of a file that
    /// failed to process. `fields` erases the pictures and recordings in the fields of its tasks.
    let erases: String

    init(_ expired: ExpiredSource) {
        source = expired.source.id
        filename = expired.source.filename
        erases = expired.scope.rawValue
    }
}
