package import QuorumCore

/// A resumable upload.
package struct Upload: Sendable, Hashable {
    package let id: UploadID
    package let project: ProjectID
    package let uploader: UserID
    /// The original file name. It is for display only and is never used as a path.
    package let filename: String
    package let details: SourceDetails
    /// The SHA-256 that the client declared, in lowercase hexadecimal.
    package let sha256: String?
    /// The size of the whole file in bytes.
    package let length: Int64
    /// The number of bytes received and written to disk.
    package let offset: Int64
    /// The source created when the upload completed.
    package let source: SourceID?
    package let expiresAt: Timestamp
    /// How to cut it, if it is a recording.
    package let cutting: Cutting

    package init(
        id: UploadID, project: ProjectID, uploader: UserID, filename: String, details: SourceDetails, sha256: String?,
        length: Int64, offset: Int64, source: SourceID?, expiresAt: Timestamp, cutting: Cutting = .pauses
    ) {
        self.id = id
        self.project = project
        self.uploader = uploader
        self.filename = filename
        self.details = details
        self.sha256 = sha256
        self.length = length
        self.offset = offset
        self.source = source
        self.expiresAt = expiresAt
        self.cutting = cutting
    }
}
