internal import Crypto
internal import FoundationEssentials
package import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// A finished export.
package struct ExportResult: Sendable {
    package let manifest: Manifest
    let version: DatasetVersion
    /// The examples that were written.
    let examples: OrdinalSet
    /// Warnings that the manifest lacks.
    package var notices: [String] = []

    /// The database record through which `quorum lineage` finds the export.
    package func record(destination: String) throws(ExportError) -> NewExport {
        var options = "{}"
        if let chosen = manifest.options {
            options = String(decoding: try sortedJSON(chosen, subject: "the export's options"), as: UTF8.self)
        }
        return NewExport(
            version: version, format: manifest.format.rawValue, options: options, destination: destination,
            manifestSHA256: SHA256.hash(data: try manifest.json()).hexadecimal,
            verdict: manifest.gate?.verdict.rawValue, reason: manifest.gate?.reason, examples: examples)
    }
}
