/// An immutable snapshot of a project's settled examples.
public struct DatasetVersion: Sendable, Hashable {
    /// Which tasks are in validation and test.
    package enum TestOrigin: String, Sendable, Codable, CaseIterable {
        /// Any, in a project where no model has chosen or labeled tasks.
        case any
        /// Those of the random sample.
        case sample
        /// Others too, or those of a biased sample, in a project with a model or a sample. They are not representative.
        case chosen
    }

    public let id: VersionID
    public let project: ProjectID
    /// `v1`, `v2`, … in the order the versions were frozen.
    public let name: String
    /// The SHA-256 of the manifest in lowercase hexadecimal, which identifies the version's content.
    public let digest: String
    public let parent: VersionID?
    public let ratios: SplitRatios
    /// The number of examples when the version was frozen.
    public let exampleCount: Int
    /// The number of examples erased since then. Erasure is the only way a version changes.
    public let erasedCount: Int
    /// The contested tasks that it left out. They are not counted for a version of filtered tasks.
    package var contestedCount = 0
    /// nil if an earlier release froze it.
    package var testOrigin: TestOrigin?
    public let createdAt: Timestamp

    public init(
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

extension DatasetVersion.TestOrigin {
    /// What everybody who uses the version should know.
    package var warning: Message? {
        guard self == .chosen else { return nil }
        return
            "Validation and test are not representative, because they are not a random sample of all tasks. Scores on "
            + "them can be far too high or too low."
    }
}
