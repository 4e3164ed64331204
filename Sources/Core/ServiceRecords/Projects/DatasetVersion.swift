package import QuorumCore

/// An immutable snapshot of a project's settled examples.
package struct DatasetVersion: Sendable, Hashable {
    package let id: VersionID
    package let project: ProjectID
    /// `v1`, `v2`, … in the order the versions were frozen.
    package let name: String
    /// The SHA-256 of the manifest in lowercase hexadecimal, which identifies the version's content.
    package let digest: String
    package let parent: VersionID?
    package let ratios: SplitRatios
    /// The number of examples when the version was frozen.
    package let exampleCount: Int
    /// The number of examples erased since then. Erasure is the only way a version changes.
    package let erasedCount: Int
    /// The contested tasks that it left out. They are not counted for a version of filtered tasks.
    package var contestedCount = 0
    /// nil if an earlier release froze it.
    package var testOrigin: TestOrigin?
    package let createdAt: Timestamp

    package init(
        id: VersionID, project: ProjectID, name: String, digest: String, parent: VersionID?, ratios: SplitRatios,
        exampleCount: Int, erasedCount: Int = 0, createdAt: Timestamp
    ) {
        self.id = id
        self.project = project
        self.name = name
        self.digest = digest
        self.parent = parent
        self.ratios = ratios
        self.exampleCount = exampleCount
        self.erasedCount = erasedCount
        self.createdAt = createdAt
    }
}
