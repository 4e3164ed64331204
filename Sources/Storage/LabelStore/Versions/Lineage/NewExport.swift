import QuorumCore
package import ServiceRecords

/// An export that has been written and is ready to be recorded. `FinishedExport` describes the fields.
package struct NewExport: Sendable {
    /// The version as it was read before the export, so that an erasure since then is noticed.
    package let version: DatasetVersion
    package let format: String
    package let options: String
    package var destination: String
    package let manifestSHA256: String
    package let verdict: String?
    package let reason: String?
    /// The examples that were written, after filters and skips.
    package let examples: OrdinalSet

    package init(
        version: DatasetVersion, format: String, options: String, destination: String, manifestSHA256: String,
        verdict: String?, reason: String?, examples: OrdinalSet
    ) {
        self.version = version
        self.format = format
        self.options = options
        self.destination = destination
        self.manifestSHA256 = manifestSHA256
        self.verdict = verdict
        self.reason = reason
        self.examples = examples
    }
}
