package import QuorumCore
package import ServiceRecords

/// The versions and exports of a project that contain a subject's examples.
package struct Lineage: Sendable {
    package enum Subject: Sendable, Hashable {
        /// A file's ID, its name, or at least the first eight digits of its SHA-256. A name can match several files.
        case source(String)
        /// A speaker or author, by the group name in uploads and imports.
        case group(String)
        /// The votes and expert decisions of a user, by account name or by a pseudonym such as `annotator-7`.
        case annotator(String)
        /// An example's ID in an export.
        case example(String)
    }

    package struct VersionMatch: Sendable {
        package let version: DatasetVersion
        /// The number of the subject's examples in each split.
        package let splits: [Split: Int]
        package let exports: [ExportMatch]
        /// The names of the trained models that have learned from the subject's examples.
        package let models: [String]

        package var count: Int { splits.values.reduce(0, +) }
    }

    package struct ExportMatch: Sendable {
        package let export: FinishedExport
        /// The number of the subject's examples in the export.
        package let count: Int
    }

    /// The files that a source or example subject refers to. Empty for other subjects.
    package let sources: [Source]
    /// Oldest first.
    package let versions: [VersionMatch]
}
