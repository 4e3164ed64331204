import Exporter
package import LabelStore
import QuorumCore

/// The examples that were added, removed, relabeled or moved to another split between `base` and `version`.
package struct VersionDiffJSON: Codable, Sendable, NamedSchema {
    package static let schemaName = "VersionDiff"

    struct Changes: Codable, Sendable, NamedSchema {
        static let schemaName = "Changes"

        let count: Int
        /// The first of the `count` examples, up to the requested limit.
        let examples: [Example]
    }

    struct Example: Codable, Sendable, NamedSchema {
        static let schemaName = "ChangedExample"

        /// The ID that it has in exports.
        let id: String
        let task: TaskID
        let filename: String
        /// nil for a recording.
        @Nullable var text: String?
        /// `before` is null for an added example, and `after` for a removed one.
        @Nullable var before: State?
        @Nullable var after: State?
    }

    struct State: Codable, Sendable, NamedSchema {
        static let schemaName = "ExampleState"

        let label: String
        let split: Split
    }

    struct Move: Codable, Sendable, NamedSchema {
        static let schemaName = "SplitMove"

        let before: Split
        let after: Split
        let count: Int
    }

    let base: String
    let version: String
    let unchanged: Int
    let added: Changes
    let removed: Changes
    let relabeled: Changes
    let moved: Changes
    /// The number of moved examples for each pair of splits.
    let moves: [Move]

    package init(_ diff: VersionDiff) {
        func changes(_ kind: VersionDiff.Kind) -> Changes {
            Changes(count: diff.counts[kind] ?? 0, examples: diff.examples[kind, default: []].map { Example($0) })
        }
        base = diff.base.name
        version = diff.version.name
        unchanged = diff.unchanged
        added = changes(.added)
        removed = changes(.removed)
        relabeled = changes(.relabeled)
        moved = changes(.moved)
        moves = diff.moves.sorted { $0.key < $1.key }.map {
            Move(before: $0.key.from, after: $0.key.to, count: $0.value)
        }
    }
}

extension VersionDiffJSON.Example {
    fileprivate init(_ example: VersionDiff.Example) {
        self.init(
            id: ExampleKey(in: example.source).key(of: example.chunk), task: example.task,
            filename: example.source.filename, text: example.text,
            before: example.before.map { VersionDiffJSON.State(label: $0.label, split: $0.split) },
            after: example.after.map { VersionDiffJSON.State(label: $0.label, split: $0.split) })
    }
}
