import LabelServices
import QuorumCore
import ServiceRecords

/// The state of a resumable upload.
struct UploadJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Upload"

    let id: UploadID
    /// The name of the file.
    let filename: String
    /// The declared size of the file, in bytes.
    let length: Int64
    /// The number of bytes received so far.
    let offset: Int64
    /// The source that the complete file became. null until then.
    @Nullable var source: SourceID?
    /// When the server forgets the upload.
    let expiresAt: DateTime

    init(_ upload: Upload) {
        id = upload.id
        filename = upload.filename
        length = upload.length
        offset = upload.offset
        source = upload.source
        expiresAt = upload.expiresAt.dateTime
    }
}
