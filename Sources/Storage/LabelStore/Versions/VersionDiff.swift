package import QuorumCore
package import ServiceRecords

/// The differences between two versions of a project. An example can be both relabeled and moved.
package struct VersionDiff: Sendable {
    package enum Kind: String, Sendable, CaseIterable {
        case added, removed, relabeled, moved
    }

    /// An example's label and split in one version.
    package struct State: Sendable, Hashable {
        package let label: String
        package let split: Split
        /// Whether the label is an accepted prediction or a judge's verdict.
        package var isFromModel = false
    }

    package struct Example: Sendable {
        package let task: TaskID
        package let chunk: Chunk
        package let source: Source
        /// nil if the example was added.
        package let before: State?
        /// nil if the example was removed.
        package let after: State?

        /// The text that was labeled; nil for a recording.
        package var text: String? {
            if case .text(let span) = chunk.content { span.text } else { nil }
        }
    }

    package struct Move: Sendable, Hashable, Comparable {
        package let from: Split
        package let to: Split

        package static func < (lhs: Move, rhs: Move) -> Bool { (lhs.from, lhs.to) < (rhs.from, rhs.to) }
    }

    package let base: DatasetVersion
    package let version: DatasetVersion
    package internal(set) var unchanged = 0
    package internal(set) var counts: [Kind: Int] = [:]
    /// The number of moved examples for each pair of splits.
    package internal(set) var moves: [Move: Int] = [:]
    /// The first examples of each kind, in task order.
    package internal(set) var examples: [Kind: [Example]] = [:]
}

extension VersionDiff {
    /// Counts one example and returns the ways in which it changed.
    mutating func count(before: State?, after: State?, areEqual: (String, String) -> Bool) -> [Kind] {
        var kinds: [Kind] = []
        if let before, let after {
            if !areEqual(before.label, after.label) { kinds.append(.relabeled) }
            if before.split != after.split {
                kinds.append(.moved)
                moves[Move(from: before.split, to: after.split), default: 0] += 1
            }
        } else {
            kinds.append(before == nil ? .added : .removed)
        }
        if kinds.isEmpty { unchanged += 1 }
        for kind in kinds { counts[kind, default: 0] += 1 }
        return kinds
    }
}

extension VersionDiff.State: RowRecord {
    /// Columns of `version_example e`.
    static let columns: ColumnList = "e.label, \(VersionExample.splitLookup), e.method"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            label: row.next(), split: row.next(), isFromModel: row.next(String.self) == ConsensusLabel.predicted)
    }
}
