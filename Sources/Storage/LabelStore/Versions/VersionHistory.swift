import QuorumCore
package import ServiceRecords

/// A project's versions with their parents and tags.
package struct VersionHistory: Sendable {
    /// Oldest first, with the snapshots of trainings.
    private let all: [DatasetVersion]
    private let listed: Set<VersionID>
    private let versionsByID: [VersionID: DatasetVersion]
    private let tagsByVersion: [VersionID: [String]]
    private let seeds: [VersionID: String]
    private let filters: [VersionID: String]
    private let judges: [VersionID: String]
    private let keepingSplits: Set<VersionID>
    private let caveats: [VersionID: VersionCaveats]

    init(
        versions: [DatasetVersion], listed: Set<VersionID>, tags: [String: VersionID], seeds: [VersionID: String],
        filters: [VersionID: String], judges: [VersionID: String],
        keepingSplits: Set<VersionID>, caveats: [VersionID: VersionCaveats]
    ) {
        self.listed = listed
        self.caveats = caveats
        self.keepingSplits = keepingSplits
        self.seeds = seeds
        self.filters = filters
        self.judges = judges
        all = versions
        versionsByID = Dictionary(uniqueKeysWithValues: versions.map { ($0.id, $0) })
        tagsByVersion = Dictionary(grouping: tags, by: \.value).mapValues { $0.map(\.key).sorted() }
    }

    /// Returns the listed versions, oldest first, and on request also the snapshots of trainings.
    package func versions(withSnapshots: Bool = false) -> [DatasetVersion] {
        all.filter { withSnapshots || !isSnapshot($0) }
    }

    /// Whether a training froze the version for itself.
    package func isSnapshot(_ version: DatasetVersion) -> Bool { !listed.contains(version.id) }

    /// The latest version with the same filter or none, at the time when `version` was frozen.
    package func parent(of version: DatasetVersion) -> DatasetVersion? { version.parent.flatMap { versionsByID[$0] } }

    /// The seed that shuffled the version's groups into splits.
    package func seed(of version: DatasetVersion) -> UInt64 { seeds[version.id].flatMap { UInt64($0) } ?? 0 }

    /// Whether the version's examples kept the splits that they were imported with.
    package func keepsSplits(_ version: DatasetVersion) -> Bool { keepingSplits.contains(version.id) }

    /// The JSON of the filter that selected the version's tasks, if any. An erasure replaces it with an empty object.
    package func filter(of version: DatasetVersion) -> String? { filters[version.id] }

    /// The model whose verdicts label the tasks that nobody had answered, if any.
    package func judge(of version: DatasetVersion) -> String? { judges[version.id] }

    package func caveats(of version: DatasetVersion) -> VersionCaveats { caveats[version.id] ?? VersionCaveats() }

    /// In alphabetical order.
    package func tags(of version: DatasetVersion) -> [String] { tagsByVersion[version.id] ?? [] }

    /// - Parameter name: A name such as `v1`, a tag, a digest, or a unique digest prefix of at least eight digits.
    package func version(named name: String) throws(StoreError) -> DatasetVersion {
        if let version = all.first(where: { $0.name == name || tags(of: $0).contains(name) }) { return version }
        let matching = name.isDigestPrefix ? all.filter { $0.digest.hasPrefix(name) } : []
        guard let version = matching.first else {
            throw StoreError(.notFound, "The project has no version \"\(name)\".")
        }
        guard matching.count == 1 else {
            throw StoreError(.invalid, "\"\(name)\" matches several versions; give more of the digest.")
        }
        return version
    }
}

extension String {
    /// Whether this can stand for a SHA-256: eight or more lowercase hexadecimal digits.
    var isDigestPrefix: Bool { utf8.count >= 8 && allSatisfy { $0.isASCII && $0.isHexDigit && !$0.isUppercase } }
}
