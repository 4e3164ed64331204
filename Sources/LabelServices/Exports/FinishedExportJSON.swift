import Foundation
package import LabelStore
import QuorumCore

/// The record of a finished export. `FinishedExport` documents the fields.
package struct FinishedExportJSON: Codable, Sendable, NamedSchema {
    package static let schemaName = "FinishedExport"

    let id: Identifier<FinishedExport>
    let format: String
    @Nullable var options: [String: JSONValue]?
    let destination: String
    @Nullable var manifestSha256: String?
    @Nullable var verdict: String?
    @Nullable var reason: String?
    let examples: Int
    /// How many of the examples have been erased from the database since the export.
    let erased: Int
    let createdAt: DateTime

    package init(_ export: FinishedExport) throws {
        id = export.id
        format = export.format
        options = try export.options.flatMap { try JSONValue(parsing: Data($0.utf8)).members }
        destination = export.destination
        manifestSha256 = export.manifestSHA256
        verdict = export.verdict
        reason = export.reason
        examples = export.exampleCount
        erased = export.erasedCount
        createdAt = export.createdAt.dateTime
    }
}
