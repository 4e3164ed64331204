package import QuorumCore

package typealias PauseID = Identifier<Pause>

/// A suspension: the annotator gets no tasks in the project until a manager lifts it.
package struct Pause: Sendable, Hashable {
    package enum Reason: String, Sendable, Codable, CaseIterable {
        /// The annotator's gold accuracy was too low.
        case gold
        /// A manager paused the annotator.
        case manager
    }

    package let id: PauseID
    package let annotator: UserID
    package let reason: Reason
    package let createdAt: Timestamp

    package init(id: PauseID, annotator: UserID, reason: Reason, createdAt: Timestamp) {
        self.id = id
        self.annotator = annotator
        self.reason = reason
        self.createdAt = createdAt
    }
}
