package import QuorumCore

/// Somebody's decision that a problem in a report need not keep anyone from training.
package struct AcceptedProblem: Codable, Sendable {
    package typealias ID = Identifier<AcceptedProblem>

    package struct Decision: Codable, Sendable {
        /// The problem's id in the report.
        package let problem: String
        /// Its title and size. It quotes no data.
        package let summary: String
        /// The entries of a settings file's `accept` that the report lists for it.
        package let entries: [String]
        package let reason: String

        package init(problem: String, summary: String, entries: [String], reason: String) {
            self.problem = problem
            self.summary = summary
            self.entries = entries
            self.reason = reason
        }
    }

    package let id: ID
    package let decision: Decision
    /// The name of the user who decided.
    package let author: String
    package let createdAt: Timestamp

    package init(id: ID, decision: Decision, author: String, createdAt: Timestamp) {
        self.id = id
        self.decision = decision
        self.author = author
        self.createdAt = createdAt
    }
}
