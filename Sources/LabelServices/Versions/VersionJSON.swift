package import LabelStore
package import QuorumCore

package struct VersionJSON: Codable, Sendable, NamedSchema {
    package static let schemaName = "Version"

    struct Ratios: Codable, Sendable, NamedSchema {
        static let schemaName = "Ratios"

        let train: Double
        let validation: Double
        let test: Double
    }

    let id: VersionID
    let name: String
    let digest: String
    /// The name of the latest version with the same filter or none, at the time when this one was frozen.
    @Nullable var parent: String?
    let tags: [String]
    /// The filter that selected the tasks, or null if the version has all. An erasure empties it.
    @Nullable var filter: TaskFilterJSON?
    let examples: Int
    /// How many of the examples have been erased since the version was frozen.
    let erased: Int
    let ratios: Ratios
    let seed: UInt64
    let createdAt: DateTime

    package init(_ version: DatasetVersion, in history: VersionHistory) {
        id = version.id
        name = version.name
        digest = version.digest
        parent = history.parent(of: version)?.name
        filter = history.filter(of: version).flatMap { try? TaskFilterJSON(storedJSON: $0) }
        tags = history.tags(of: version)
        examples = version.exampleCount
        erased = version.erasedCount
        ratios = Ratios(train: version.ratios.train, validation: version.ratios.validation, test: version.ratios.test)
        seed = history.seed(of: version)
        createdAt = version.createdAt.dateTime
    }
}
