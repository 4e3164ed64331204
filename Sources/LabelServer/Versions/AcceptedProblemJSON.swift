import Foundation
import LabelServices
import LabelStore
import QuorumCore

/// A problem of a report that somebody has accepted.
struct AcceptedProblemJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "AcceptedProblem"

    /// The decision's ID.
    let id: AcceptedProblem.ID
    /// The problem's id in the report, such as `leakage.copies`.
    let problem: String
    /// Its title and size, in English.
    let summary: String
    /// Why it is acceptable.
    let reason: String
    /// The name of the user who accepted it.
    let author: String
    /// When it was accepted.
    let createdAt: DateTime

    init(_ accepted: AcceptedProblem) {
        id = accepted.id
        problem = accepted.decision.problem
        summary = accepted.decision.summary
        reason = accepted.decision.reason
        author = accepted.author
        createdAt = accepted.createdAt.dateTime
    }
}

struct AcceptedProblemDraft: Decodable, Sendable {
    private static let maxReasonLength = 500

    /// The `id` of one of the report's `problems`.
    let problem: String
    /// Its `splits`, if several problems have that id.
    let splits: [String]?
    /// Why it is acceptable, in one line.
    let reason: String

    /// The report says what is accepted, so that nobody can accept more than was found.
    ///
    /// - Parameter report: The bytes of `report.json`, if there is one.
    func decision(on report: Data?) throws -> AcceptedProblem.Decision {
        let reason = try FieldRules.name(reason, field: "reason", maxLength: Self.maxReasonLength)
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        guard let stored = try report.map({ try decoder.decode(StoredReport.self, from: $0) }),
            let problems = stored.problems
        else {
            throw DomainError.conflict("There is no report with a list of problems; check the data first.")
        }
        let matches = problems.filter { $0.id == problem && Set($0.splits) == Set(splits ?? $0.splits) }
        guard matches.count == 1, let found = matches.first, !found.accept.isEmpty else {
            throw DomainError.invalid("problem", "Name one open problem of the report by its id and its splits.")
        }
        // What is accepted in one subset must not hold in the others. A JSON string is YAML too.
        let scope = stored.subset.map { "{subset: \(JSONTree.string($0).json), " } ?? "{"
        let entries = found.accept.map { scope + $0.dropFirst() }
        return AcceptedProblem.Decision(problem: problem, summary: found.summary, entries: entries, reason: reason)
    }
}

private struct StoredReport: Decodable {
    struct Entry: Decodable {
        let id: String
        let title: String
        let splits: [String]
        let rows: Int?
        let ofRows: Int?
        let accept: [String]

        var summary: String {
            guard let rows, let ofRows else { return title }
            return "\(title), in \(rows) of \(ofRows) " + (splits.prefix(1) + ["rows"]).joined(separator: " ")
        }
    }

    /// Nil in the reports of earlier releases.
    let problems: [Entry]?
    /// Set if the report is about one of several subsets.
    let subset: String?
}
