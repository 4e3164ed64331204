package import QuorumCore
package import ServiceRecords

/// An expert's request to resolve a contested task.
package struct AdjudicationInput: Sendable {
    package enum Verdict: Sendable {
        /// Use an existing answer as the label.
        case choose(AnnotationID)
        /// Use a label that the expert wrote.
        case write(String)
        /// Ask this many more annotators, or if nil, the fewest that could settle the task.
        case moreVotes(Int?)
        case discard
    }

    package let verdict: Verdict
    /// A subset of the project's error kinds.
    package let errors: [String]
    package let note: String

    package init(_ verdict: Verdict, errors: [String] = [], note: String = "") {
        self.verdict = verdict
        self.errors = errors
        self.note = note
    }
}

/// The result of making or undoing an adjudication.
package struct AdjudicationOutcome: Sendable, Hashable {
    package let adjudication: Adjudication
    /// Remains contested while a second expert's decision is pending.
    package let taskState: TaskState
}

/// A contested task as an expert sees it.
package struct ContestedTask: Sendable, Hashable {
    package let detail: TaskDetail
    /// Earlier adjudications in order, except those that would reveal another expert's opinion.
    package let history: [Adjudication]
    /// The number of experts with an active decision.
    package let opinions: Int
    /// The adjacent chunks of the same recording, if they are settled.
    package let before: TaskDetail?
    package let after: TaskDetail?
}
