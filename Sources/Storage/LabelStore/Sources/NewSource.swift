package import QuorumCore
package import ServiceRecords

/// A stored file that has no source record yet.
package struct NewSource: Sendable {
    package let project: ProjectID
    package let filename: String
    package let sha256: String
    package let bytes: Int64
    package let details: SourceDetails
    /// Segments are not stored from here.
    package let cutting: Cutting
    package var companion = CompanionOptions()

    package init(
        project: ProjectID, filename: String, sha256: String, bytes: Int64, details: SourceDetails,
        cutting: Cutting = .pauses
    ) {
        self.project = project
        self.filename = filename
        self.sha256 = sha256
        self.bytes = bytes
        self.details = details
        self.cutting = cutting
    }
}
