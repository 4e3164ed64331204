package import LabelStore
package import QuorumCore

/// The versions and exports that contain a traced file, speaker group, annotator's votes or example.
package struct LineageJSON: Codable, Sendable, NamedSchema {
    package static let schemaName = "Lineage"

    struct File: Codable, Sendable, NamedSchema {
        static let schemaName = "SourceMatch"

        let id: SourceID
        let filename: String
        let sha256: String
    }

    struct Version: Codable, Sendable, NamedSchema {
        static let schemaName = "VersionMatch"

        let name: String
        let digest: String
        /// The number of matching examples.
        let matches: Int
        /// The number of matching examples in each split.
        let splits: [String: Int]
        let exports: [Export]
    }

    struct Export: Codable, Sendable, NamedSchema {
        static let schemaName = "ExportMatch"

        let export: FinishedExportJSON
        let matches: Int
    }

    let project: ProjectID
    /// The files that a traced file or example refers to. Empty for a group or an annotator.
    let sources: [File]
    let versions: [Version]

    package init(_ lineage: Lineage, in project: ProjectID) throws {
        self.project = project
        sources = lineage.sources.map { File(id: $0.id, filename: $0.filename, sha256: $0.sha256) }
        versions = try lineage.versions.map { match in
            let splits = Dictionary(uniqueKeysWithValues: match.splits.map { ($0.key.rawValue, $0.value) })
            let exports = try match.exports.map { Export(export: try FinishedExportJSON($0.export), matches: $0.count) }
            return Version(
                name: match.version.name, digest: match.version.digest, matches: match.count, splits: splits,
                exports: exports)
        }
    }
}
