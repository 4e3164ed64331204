import Exporter
package import LabelStore
import QuorumCore
import ServiceRecords

/// The examples that were added, removed, relabeled or moved to another split between `base` and `version`.
package struct VersionDiffJSON: Codable, Sendable, NamedSchema {
    package static let schemaName = "VersionDiff"

    struct Changes: Codable, Sendable, NamedSchema {
        static let schemaName = "Changes"

        /// The number of examples that changed in this way.
        let count: Int
        /// The first of the `count` examples, up to the requested limit.
        let examples: [Example]
    }

    struct Example: Codable, Sendable, NamedSchema {
        static let schemaName = "ChangedExample"

        /// The ID that it has in exports.
        let id: String
        /// The task that it comes from.
        let task: TaskID
        /// The name of its source.
        let filename: String
        /// Its text. null for a recording.
        @Nullable var text: String?
        /// Its label and split in `base`. null for an added example.
        @Nullable var before: State?
        /// Its label and split in `version`. null for a removed example.
        @Nullable var after: State?
    }

    struct State: Codable, Sendable, NamedSchema {
        static let schemaName = "ExampleState"

        /// The example's label.
        let label: String
        /// The example's split.
        let split: Split
        /// `model` if the label is an accepted prediction or a judge's verdict. Absent otherwise.
        let labelSource: String?

        init(_ state: VersionDiff.State) {
            label = state.label
            split = state.split
            labelSource = state.isFromModel ? LabelSource.model.rawValue : nil
        }
    }

    struct Move: Codable, Sendable, NamedSchema {
        static let schemaName = "SplitMove"

        /// The split in `base`.
        let before: Split
        /// The split in `version`.
        let after: Split
        /// The number of examples that moved so.
        let count: Int
    }

    /// The name of the version to compare with.
    let base: String
    /// The name of the compared version.
    let version: String
    /// The number of examples with the same label and split in both.
    let unchanged: Int
    /// The examples that only `version` has.
    let added: Changes
    /// The examples that only `base` has.
    let removed: Changes
    /// The examples whose label differs.
    let relabeled: Changes
    /// The examples whose split differs.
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
            before: example.before.map { VersionDiffJSON.State($0) },
            after: example.after.map { VersionDiffJSON.State($0) })
    }
}
