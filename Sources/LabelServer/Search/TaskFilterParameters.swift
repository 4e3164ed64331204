import Foundation
import Hummingbird
import QuorumCore

/// The query parameters that make up a `TaskFilterJSON`.
struct TaskFilterParameters: Sendable {
    private let q = QueryParameter.string("q")
    private let label = QueryParameter.string("label")
    private let state = QueryParameter.choice("state", of: TaskState.self).ignoringEmptyValue
    private let source = QueryParameter.optionalInteger("source", in: 1...Int.max)
    private let group = QueryParameter.string("group")
    private let annotator = QueryParameter.optionalInteger("annotator", in: 1...Int.max)
    private let minAgreement = QueryParameter.optionalInteger("min_agreement", in: TaskFilterJSON.percentages)
    private let maxAgreement = QueryParameter.optionalInteger("max_agreement", in: TaskFilterJSON.percentages)
    private let since = QueryParameter.string("since")
    private let before = QueryParameter.string("before")
    private let flagged = QueryParameter.choice("flagged", of: Switch.self).ignoringEmptyValue
    /// A JSON list of `TaskFilterJSON.Column`.
    private let columns = QueryParameter.string("columns")

    var all: [any QueryParameterProtocol] {
        [q, label, state, source, group, annotator, minAgreement, maxAgreement, since, before, flagged, columns]
    }

    func filter(of request: Request) throws -> TaskFilterJSON {
        try TaskFilterJSON(
            q: request[q], label: request[label], state: request[state],
            source: request[source].map { SourceID(Int64($0)) }, group: request[group],
            annotator: request[annotator].map { UserID(Int64($0)) }, minAgreement: request[minAgreement],
            maxAgreement: request[maxAgreement], since: request[since], before: request[before],
            flagged: request[flagged].map { $0 == .true }, columns: request[columns].map(Self.parseColumns))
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
