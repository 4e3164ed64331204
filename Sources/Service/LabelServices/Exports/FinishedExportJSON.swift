import Foundation
package import LabelStore
import QuorumCore

/// The record of a finished export. `FinishedExport` documents the fields.
package struct FinishedExportJSON: Codable, Sendable, NamedSchema {
    package static let schemaName = "FinishedExport"

    let id: Identifier<FinishedExport>
    /// The format of the files.
    let format: String
    /// Its options. null after an erasure in the version, and for exports that predate these records.
    @Nullable var options: [String: JSONTree]?
    /// An absolute path, a URL, or a key prefix in the server's media storage.
    let destination: String
    /// The SHA-256 of its manifest. null for exports that predate these records.
    @Nullable var manifestSha256: String?
    /// The quality gate's verdict, if it ran.
    @Nullable var verdict: String?
    /// Why a failed gate was accepted.
    @Nullable var reason: String?
    /// The number of exported examples.
    let examples: Int
    /// How many of the examples have been erased from the database since the export.
    let erased: Int
    let createdAt: DateTime

    package init(_ export: FinishedExport) throws {
        id = export.id
        format = export.format
        options = try export.options.flatMap { try JSONTree(parsing: Data($0.utf8)).members }
        destination = export.destination
        manifestSha256 = export.manifestSHA256
        verdict = export.verdict
        reason = export.reason
        examples = export.exampleCount
        erased = export.erasedCount
        createdAt = export.createdAt.dateTime
    }
}
