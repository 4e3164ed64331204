package import LabelStore
package import QuorumCore
package import ServiceRecords

package struct VersionJSON: Codable, Sendable, NamedSchema {
    package static let schemaName = "Version"

    struct Ratios: Codable, Sendable, NamedSchema {
        static let schemaName = "Ratios"

        /// The share of the training split.
        let train: Double
        /// The share of the validation split.
        let validation: Double
        /// The share of the test split.
        let test: Double
    }

    let id: VersionID
    /// `v1`, `v2` and so on.
    let name: String
    /// The hash of its content.
    let digest: String
    /// The name of the latest version with the same filter or none, at the time when this one was frozen.
    @Nullable var parent: String?
    /// Whether a training froze it. A snapshot is listed only with `include=snapshots`, and affects no other version.
    let isSnapshot: Bool
    /// Its other names, such as `release`.
    let tags: [String]
    /// The filter that selected the tasks, or null if the version has all. An erasure empties it.
    @Nullable var filter: TaskFilterJSON?
    /// The model whose verdicts label the tasks that nobody had answered, or null if the version has no judge.
    @Nullable var judge: String?
    /// The number of examples.
    let examples: Int
    /// How many of the examples have been erased since the version was frozen.
    let erased: Int
    /// The shares of the splits.
    let ratios: Ratios
    /// The seed that assigns groups to splits.
    let seed: UInt64
    /// Whether examples kept the splits that they were imported with.
    let keepSplits: Bool
    /// Which tasks are in validation and test: `any` if no model has chosen or labeled tasks, `sample` for the random
    /// sample, and `chosen` if they are not representative. null if an earlier release froze it.
    @Nullable var testOrigin: TestOrigin?
    /// The tasks of the random sample that were not in validation and test when it was frozen.
    let missingFromSample: [SampleGapJSON]
    /// The number of rows that were left out because they have a model's label and belong to validation or test.
    let omittedModelLabels: Int
    /// Remarks on the splits, such as that the imported ones were not kept. Only in the response to freezing.
    let notes: [Message]?
    let createdAt: DateTime

    package init(_ version: DatasetVersion, in history: VersionHistory, notes: [Message] = []) {
        self.notes = notes.isEmpty ? nil : notes
        isSnapshot = history.isSnapshot(version)
        keepSplits = history.keepsSplits(version)
        id = version.id
        name = version.name
        digest = version.digest
        parent = history.parent(of: version)?.name
        filter = history.filter(of: version).flatMap { try? TaskFilterJSON(storedJSON: $0) }
        judge = history.judge(of: version)
        testOrigin = version.testOrigin
        missingFromSample = history.caveats(of: version).sampleGaps.map(SampleGapJSON.init)
        omittedModelLabels = history.caveats(of: version).omittedModelLabels
        tags = history.tags(of: version)
        examples = version.exampleCount
        erased = version.erasedCount
        ratios = Ratios(train: version.ratios.train, validation: version.ratios.validation, test: version.ratios.test)
        seed = history.seed(of: version)
        createdAt = version.createdAt.dateTime
    }
}
