import Foundation
import Hummingbird
import LabelServices
import QuorumCore
import ServiceRecords

/// The query parameters that make up a `TaskFilterJSON`.
struct TaskFilterParameters: Sendable {
    private let q = QueryParameter.string("q")
    private let label = QueryParameter.string("label")
    private let question = QueryParameter.string("question")
    private let state = QueryParameter.choice("state", of: TaskState.self).ignoringEmptyValue
    private let source = QueryParameter.optionalInteger("source", in: 1...Int.max)
    private let group = QueryParameter.string("group")
    private let annotator = QueryParameter.optionalInteger("annotator", in: 1...Int.max)
    private let minAgreement = QueryParameter.optionalInteger("min_agreement", in: TaskFilterJSON.percentages)
    private let maxAgreement = QueryParameter.optionalInteger("max_agreement", in: TaskFilterJSON.percentages)
    private let since = QueryParameter.string("since")
    private let before = QueryParameter.string("before")
    private let flagged = QueryParameter.choice("flagged", of: Switch.self).ignoringEmptyValue
    private let skipped = QueryParameter.choice("skipped", of: Switch.self).ignoringEmptyValue
    private let differsFromModel = QueryParameter.string("differs_from_model")
    private let differsFromAnnotator = QueryParameter.optionalInteger("differs_from_annotator", in: 1...Int.max)
    private let omitsMarks = QueryParameter.choice("omits_marks", of: Switch.self).ignoringEmptyValue
    private let tasks = QueryParameter.string("tasks")
    private let byNumber = QueryParameter.choice("by_number", of: Switch.self).ignoringEmptyValue
    private let sample = QueryParameter.choice("sample", of: Switch.self).ignoringEmptyValue
    private let model = QueryParameter.string("model")
    private let verdict = QueryParameter.string("verdict")
    private let countedForModel = QueryParameter.string("counted_for_model")
    private let reveal = QueryParameter.choice("reveal", of: Switch.self)
    /// A JSON list of `TaskFilterJSON.Column`.
    private let columns = QueryParameter.string("columns")

    var all: [any QueryParameterProtocol] {
        [
            q, label, state, source, group, annotator, minAgreement, maxAgreement, since, before, flagged, columns,
            skipped, differsFromModel, differsFromAnnotator, tasks, question, byNumber, omitsMarks, sample, model,
            verdict, countedForModel, reveal,
        ]
    }

    func filter(of request: Request) throws -> TaskFilterJSON {
        var filter = TaskFilterJSON()
        filter.q = try request[q]
        filter.label = try request[label]
        filter.state = try request[state]
        filter.group = try request[group]
        filter.since = try request[since]
        filter.before = try request[before]
        filter.minAgreement = try request[minAgreement]
        filter.maxAgreement = try request[maxAgreement]
        filter.question = try request[question]
        filter.source = try request[source].map { SourceID(Int64($0)) }
        filter.annotator = try request[annotator].map { UserID(Int64($0)) }
        filter.flagged = try request[flagged].map { $0 == .true }
        filter.columns = try request[columns].map(Self.parseColumns)
        filter.skipped = try request[skipped].map { $0 == .true }
        filter.differsFromModel = try request[differsFromModel]
        filter.differsFromAnnotator = try request[differsFromAnnotator].map { UserID(Int64($0)) }
        filter.omitsMarks = try request[omitsMarks].map { $0 == .true }
        filter.tasks = try request[tasks].map(Self.parseTasks)
        filter.byNumber = try request[byNumber].map { $0 == .true }
        filter.sample = try request[sample].map { $0 == .true }
        filter.model = try request[model]
        filter.verdict = try request[verdict]
        filter.countedForModel = try request[countedForModel]
        filter.reveal = try request[reveal].map { $0 == .true }
        return filter
    }

    static func parseTasks(_ text: String) throws -> [TaskID] {
        try text.split(separator: ",").map { number in
            guard let task = TaskID(FieldRules.trimmed(String(number))) else {
                throw DomainError.invalid(
                    "tasks", "\"tasks\" must be task IDs with commas between them, such as 3,17.")
            }
            return task
        }
    }

    private static func parseColumns(_ text: String) throws -> [TaskFilterJSON.Column] {
        struct Wrapper: Decodable { let columns: [TaskFilterJSON.Column] }
        guard let parsed = try? APIDecoder.decodeStrictly(Wrapper.self, from: Data(#"{"columns":\#(text)}"#.utf8))
        else {
            throw DomainError.invalid(
                "columns",
                #""columns" must be a JSON list such as [{"name": "year", "min": "2020"}], with texts for "equals", "#
                    + #""contains", "min" or "max"."#)
        }
        return parsed.columns
    }
}

extension TaskFilterParameters {
    /// A Boolean in a query string.
    enum Switch: String, CaseIterable, Sendable { case `true`, `false` }
}
