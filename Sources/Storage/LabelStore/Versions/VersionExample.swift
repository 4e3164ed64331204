package import QuorumCore
package import ServiceRecords

/// One row of a frozen version.
package struct VersionExample: Sendable, Hashable {
    /// The zero-based index in the version.
    package let ordinal: Int
    package let split: Split
    /// Examples with the same group share a split. This is the item's group, the source's group, or the source's
    /// SHA-256.
    package let group: String
    package let chunk: Chunk
    package let sharedSource: SharedSource
    package let label: ConsensusLabel
    /// The ID that the item was imported with; nil for a chunk of an upload.
    package let item: String?

    package var source: Source { sharedSource.value }
}

/// One copy of a source for its many examples. Copying the struct would retain each of its strings.
package final class SharedSource: Sendable, Hashable {
    package let value: Source

    package init(_ value: Source) { self.value = value }

    package static func == (left: SharedSource, right: SharedSource) -> Bool { left.value == right.value }
    package func hash(into hasher: inout Hasher) { hasher.combine(value) }
}

/// An annotator's answer in a frozen version.
package struct VersionVote: Sendable, Hashable {
    /// A pseudonym is this prefix followed by the user's ID.
    static let pseudonymPrefix = "annotator-"

    package let annotation: AnnotationID
    package let task: TaskID
    package let author: UserID
    package let answer: String
    /// The normalised answer.
    package let key: String
    /// Whether the annotator is known not to have seen other answers in Quorum.
    package let isBlind: Bool
    /// Set by `addingPresentations`.
    package internal(set) var presentation: Presentation?

    /// A pseudonym that is stable across versions, such as `annotator-7`.
    package var annotator: String { Self.pseudonymPrefix.appending(decimal: author.value) }

    /// The same vote with a part of its answer, such as one question of a form.
    package func answering(_ answer: String, key: String) -> VersionVote {
        VersionVote(
            annotation: annotation, task: task, author: author, answer: answer, key: key, isBlind: isBlind,
            presentation: presentation)
    }
}
