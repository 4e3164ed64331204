package import QuorumCore

/// An annotator's lease on one answer slot of a task, valid until `expiresAt`.
package struct Assignment: Sendable, Hashable {
    package let id: AssignmentID
    package let task: TaskID
    package let annotator: UserID
    package let expiresAt: Timestamp

    package init(id: AssignmentID, task: TaskID, annotator: UserID, expiresAt: Timestamp) {
        self.id = id
        self.task = task
        self.annotator = annotator
        self.expiresAt = expiresAt
    }
}
