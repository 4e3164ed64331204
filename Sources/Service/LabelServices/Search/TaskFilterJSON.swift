import Foundation
package import LabelStore
package import QuorumCore
package import ServiceRecords

/// A `TaskFilter` as the API sends and receives it. The query parameters of a search have the same names.
package struct TaskFilterJSON: Codable, Sendable, Equatable, NamedSchema, ConstrainedSchema {
    package static let schemaName = "TaskFilter"
    package static let constraints: [String: JSONSchema] = [
        "min_agreement": .range(percentages), "max_agreement": .range(percentages),
    ]
    package static let percentages = 0...100
    private static let maxTextLength = 200
    private static let maxValueLength = 1000
    private static let maxColumns = 10
    private static let maxTasks = 1000

    /// Conditions on an imported column. `min` and `max` are inclusive.
    package struct Column: Codable, Sendable, Equatable {
        /// The name of the column.
        let name: String
        /// The value that the cell must have.
        let equals: String?
        /// A text that the cell must contain.
        let contains: String?
        /// The lowest value. A number is compared with numbers, and any other text with texts.
        let min: String?
        /// The highest value.
        let max: String?
    }

    /// Words and "quoted phrases" that must all occur in the fields or written labels; or a task's ID or item ID.
    package var q: String?
    /// The label of a settled task, or one of its labels.
    package var label: String?
    /// The question of a form that `label`, `verdict`, `differs_from_model` and `differs_from_annotator` are about.
    package var question: String?
    /// The state of the task.
    package var state: TaskState?
    /// The file or table that the task comes from.
    package var source: SourceID?
    /// The speaker or other group of the item or its source.
    package var group: String?
    /// Somebody who answered the task.
    package var annotator: UserID?
    /// The lowest percentage of votes that support the label of a settled task.
    package var minAgreement: Int?
    /// The highest such percentage.
    package var maxAgreement: Int?
    /// The earliest time of the last answer, or of the answer by `annotator`, as an ISO 8601 date or time.
    package var since: String?
    /// The date or time before which that answer was given.
    package var before: String?
    /// Whether the task has a flag that is not resolved.
    package var flagged: Bool?
    /// Whether the task is open and somebody has skipped it.
    package var skipped: Bool?
    /// Settled tasks whose label is not this model's latest prediction.
    package var differsFromModel: String?
    /// Settled tasks whose label is not this person's answer.
    package var differsFromAnnotator: UserID?
    /// Whether the task is settled and its label leaves out something that a quorum of its answers has marked.
    package var omitsMarks: Bool?
    /// At most 1,000 task IDs. In a query, they are separated by commas.
    package var tasks: [TaskID]?
    package var columns: [Column]?
    /// Whether `q` names a task by its `number` instead of its ID.
    package var byNumber: Bool?
    /// Whether the task is in the random sample.
    package var sample: Bool?
    /// The model that `verdict` is about. A search and a download add its verdicts and reasons to the tasks.
    package var model: String?
    /// What that model's latest prediction says to `question`. Only settled tasks match, unless `reveal` is set.
    package var verdict: String?
    /// Only the tasks whose labels count in this model's figures. Set `sample` too if the figures' table covers the sample.
    package var countedForModel: String?
    /// Whether to show the answers, verdicts and reasons of unsettled tasks, which you are then no longer asked. `verdict`
    /// then matches unsettled tasks too, except for those of the random sample.
    package var reveal: Bool?

    package init() {}

    /// - Throws: `DomainError` that names the invalid field.
    package func validated() throws -> TaskFilter {
        var filter = TaskFilter()
        filter.text = try Self.text(q.map(FieldRules.trimmed), field: "q", maxLength: Self.maxTextLength)
        filter.usesNumbers = byNumber == true && filter.text != nil
        filter.label = try Self.text(label, field: "label")
        filter.question = try Self.text(question, field: "question")
        filter.isSampled = sample
        filter.countingModel = try Self.text(countedForModel, field: "counted_for_model")
        if let verdict = try Self.text(verdict, field: "verdict") {
            guard let model = try validatedModel() else {
                throw DomainError.invalid("model", "\"verdict\" needs \"model\"; name the model whose verdict it is.")
            }
            filter.verdict = TaskFilter.Verdict(verdict, by: model, includesUnsettled: reveal == true)
        }
        filter.state = state
        filter.source = source
        filter.group = try Self.text(group, field: "group")
        filter.annotator = annotator
        filter.minAgreement = try FieldRules.integer(minAgreement, field: "min_agreement", in: Self.percentages)
        filter.maxAgreement = try FieldRules.integer(maxAgreement, field: "max_agreement", in: Self.percentages)
        filter.answeredSince = try Self.time(since, field: "since")
        filter.answeredBefore = try Self.time(before, field: "before")
        filter.isFlagged = flagged
        filter.isSkipped = skipped
        filter.differingModel = try Self.text(differsFromModel, field: "differs_from_model")
        filter.differingAnnotator = differsFromAnnotator
        filter.omitsMarks = omitsMarks
        guard tasks?.count ?? 0 <= Self.maxTasks else {
            throw DomainError.invalid("tasks", "A filter can list at most \(Self.maxTasks) tasks.")
        }
        filter.tasks = tasks.map(Set.init)
        guard columns?.count ?? 0 <= Self.maxColumns else {
            throw DomainError.invalid("columns", "A filter can use at most \(Self.maxColumns) imported columns.")
        }
        for column in columns ?? [] {
            let name = try FieldRules.text(column.name, field: "columns", maxLength: Self.maxValueLength)
            let values: [(TaskFilter.Column.Comparison, String?)] = [
                (.equals, column.equals), (.contains, column.contains), (.min, column.min), (.max, column.max),
            ]
            for (comparison, value) in values {
                guard let value = try Self.text(value, field: "columns") else { continue }
                filter.columns.append(TaskFilter.Column(name, comparison, value))
            }
        }
        return filter
    }

    package func validatedModel() throws -> String? { try Self.text(model, field: "model") }

    /// The filter for a version, or nil if it selects every settled task.
    func versionFilter() throws -> VersionFilter? {
        guard state == nil || state == .settled else {
            throw DomainError.invalid("state", "A version contains only settled tasks; leave out the state.")
        }
        var draft = self
        draft.state = nil
        let filter = try draft.validated()
        return filter == TaskFilter() ? nil : VersionFilter(filter, json: try draft.storedJSON())
    }

    /// An empty text counts as absent.
    private static func text(_ text: String?, field: String, maxLength: Int = maxValueLength) throws -> String? {
        try text.flatMap { $0.isEmpty ? nil : try FieldRules.text($0, field: field, maxLength: maxLength) }
    }

    private static func time(_ text: String?, field: String) throws -> Timestamp? {
        guard let text else { return nil }
        guard let time = Timestamp(iso8601: text) else {
            throw DomainError.invalid(field, "\"\(field)\" must be a date or time, such as 2026-03-01T08:00:00Z.")
        }
        return time
    }
}
