package import LabelStore
import QuorumCore
package import ServiceRecords

/// The versions and exports that contain a traced file, speaker group, annotator's votes or example.
package struct LineageJSON: Codable, Sendable, NamedSchema {
    package static let schemaName = "Lineage"

    struct File: Codable, Sendable, NamedSchema {
        static let schemaName = "SourceMatch"

        let id: SourceID
        /// The name that it was uploaded under.
        let filename: String
        /// The SHA-256 of its content.
        let sha256: String
    }

    struct Version: Codable, Sendable, NamedSchema {
        static let schemaName = "VersionMatch"

        /// The version's name.
        let name: String
        /// The hash of the version's content.
        let digest: String
        /// The number of matching examples.
        let matches: Int
        /// The number of matching examples in each split.
        let splits: [String: Int]
        /// The version's exports.
        let exports: [Export]
        /// The trained models that have learned from matching examples.
        let models: [Model]
    }

    struct Model: Codable, Sendable, NamedSchema {
        static let schemaName = "ModelMatch"

        /// The model's name.
        let name: String
        /// The number of matching examples in its training split.
        let matches: Int
    }

    struct Export: Codable, Sendable, NamedSchema {
        static let schemaName = "ExportMatch"

        /// The record of the export.
        let export: FinishedExportJSON
        /// The number of matching examples in it.
        let matches: Int
    }

    /// The project that was searched.
    let project: ProjectID
    /// The files that a traced file or example refers to. Empty for a group or an annotator.
    let sources: [File]
    /// The versions that contain matching examples.
    let versions: [Version]

    package init(_ lineage: Lineage, in project: ProjectID) throws {
        self.project = project
        sources = lineage.sources.map { File(id: $0.id, filename: $0.filename, sha256: $0.sha256) }
        versions = try lineage.versions.map { match in
            let splits = Dictionary(uniqueKeysWithValues: match.splits.map { ($0.key.rawValue, $0.value) })
            let exports = try match.exports.map { Export(export: try FinishedExportJSON($0.export), matches: $0.count) }
            return Version(
                name: match.version.name, digest: match.version.digest, matches: match.count, splits: splits,
                exports: exports, models: match.models.map { Model(name: $0, matches: match.splits[.train] ?? 0) })
        }
    }
}
