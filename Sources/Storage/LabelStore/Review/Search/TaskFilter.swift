package import QuorumCore
package import ServiceRecords

/// Selects tasks of a project, for a search, a download or a version. A task must meet every condition that is set.
///
/// No condition looks at the answers to an unsettled task, so a match reveals nothing about a vote in progress.
/// The labels of gold tasks are ignored too, except for a version that includes gold tasks.
package struct TaskFilter: Sendable, Hashable {
    /// A condition on an imported column.
    package struct Column: Sendable, Hashable {
        package enum Comparison: Sendable, Hashable {
            case equals, contains
            /// Inclusive bounds. A number is compared with numbers, and any other text with texts.
            case min, max
        }

        let name: String
        let comparison: Comparison
        let value: String

        package init(_ name: String, _ comparison: Comparison, _ value: String) {
            self.name = name
            self.comparison = comparison
            self.value = value
        }
    }

    /// A condition on a model's latest prediction.
    package struct Verdict: Sendable, Hashable {
        let model: String
        let value: String
        /// Whether tasks without a label can match. Those of the random sample never do, because a task's absence from
        /// the matches would give its verdict away.
        package let includesUnsettled: Bool

        package init(_ value: String, by model: String, includesUnsettled: Bool) {
            self.model = model
            self.value = value
            self.includesUnsettled = includesUnsettled
        }
    }

    /// Words and "quoted phrases" that must all occur in the task's text or transcript, in any case. The task with this
    /// ID or item ID matches too, and `#` before either selects that task alone.
    package var text: String?
    /// Whether `text` names a task by its number in the project instead of its ID.
    package var usesNumbers = false
    /// The label of a settled task, or one of its labels.
    package var label: String?
    /// The question of a form that `label`, `verdict` and the differences are about.
    package var question: String?
    package var verdict: Verdict?
    /// Whether the task is in the random sample.
    package var isSampled: Bool?
    /// The task's label counts in this model's figures: as a label of the sample if `isSampled`, and else as people's.
    package var countingModel: String?
    package var state: TaskState?
    package var source: SourceID?
    /// The speaker or other group of the item or its source.
    package var group: String?
    /// Somebody who answered the task.
    package var annotator: UserID?
    /// Bounds on the percentage of votes that support the label of a settled task.
    package var minAgreement: Int?
    package var maxAgreement: Int?
    /// Bounds on the time of the last answer, or of the answer by `annotator`. `answeredBefore` is exclusive.
    package var answeredSince: Timestamp?
    package var answeredBefore: Timestamp?
    /// Whether the task has a flag that is not resolved.
    package var isFlagged: Bool?
    /// Whether the task is open and somebody has skipped it.
    package var isSkipped: Bool?
    /// The task is settled, and this model's latest prediction or this person's answer is not its label. The keys are
    /// compared, without the tolerance of ratings and spans.
    package var differingModel: String?
    package var differingAnnotator: UserID?
    /// Whether the task is settled and its label leaves out something that a quorum of its answers has marked.
    package var omitsMarks: Bool?
    package var tasks: Set<TaskID>?
    package var columns: [Column] = []

    package init() {}

    /// The question that the filter is about, if it needs or names one.
    ///
    /// - Throws: `.invalid` unless the project asks it.
    @discardableResult
    package func subject(in project: Project) throws(StoreError) -> QuestionSettings? {
        guard label != nil || verdict != nil || question != nil else { return nil }
        return try project.votedQuestion(named: question)
    }
}

/// The filter of a version, with the JSON that the version keeps as its description.
package struct VersionFilter: Sendable {
    package let filter: TaskFilter
    package let json: String

    package init(_ filter: TaskFilter, json: String) {
        self.filter = filter
        self.json = json
    }
}

extension TaskFilter {
    /// Whether a match says something about a task's label, or about a model's verdict on it.
    var revealsLabels: Bool { self != withoutLabels }

    var withoutLabels: TaskFilter {
        var filter = self
        filter.label = nil
        filter.verdict = nil
        filter.differingModel = nil
        filter.differingAnnotator = nil
        return filter
    }
}
