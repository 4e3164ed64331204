package import QuorumCore

/// An item of another tool's export, with everything that was said about it.
package struct ExportedRecord: Sendable {
    /// The zero-based row in which the item first appears.
    package let row: Int
    /// The tool's ID, with a suffix if an earlier item of the file has the same.
    package let id: String?
    /// Unique in the file: the ID, or else the content or the row's number.
    package let name: String
    package let data: [String: JSONTree]
    package internal(set) var responses: [ExportedResponse]

    /// A member of the data. As in a labeling configuration, it may be a path such as `replies[0].text`.
    package func value(named name: String) -> JSONTree? {
        data[name]
            ?? name.split { ".[]".contains($0) }.reduce(JSONTree?.some(.object(data))) { value, step in
                value?[String(step)] ?? Int(step).flatMap { $0 < 0 ? nil : value?.elements?.dropFirst($0).first }
            }
    }
}

/// What one person or model said about an item, to any number of questions.
package struct ExportedResponse: Sendable {
    package enum Author: Sendable, Hashable {
        /// Nil if the file does not say who.
        case person(String?)
        /// The score is not necessarily between 0 and 1.
        case model(String?, score: Double?)
        /// The known correct answer.
        case gold
    }

    /// A relation between two spans, as the file writes those.
    struct Link {
        let from: JSONTree?
        let to: JSONTree?
        let label: String?
    }

    package let row: Int
    package internal(set) var author: Author
    package var timestamp: Timestamp?
    /// The time that the person spent.
    var seconds: Double?
    /// By question.
    package internal(set) var answers: [String: ExportedAnswer] = [:]
    /// The parts of those answers that are transcripts.
    var segments: [String: [LabelStudioResult.Segment]] = [:]
    /// Why the answer to a question cannot be read.
    package internal(set) var unreadable: [String: Message] = [:]
    /// Why the whole response does not count, such as "skipped".
    package internal(set) var omission: Message?
    /// Whether the tool writes nothing if no label or span applies, so that a missing answer means "none".
    package internal(set) var omitsEmptyAnswers = false
    /// The answers as the file has them, by question or as Label Studio's regions. See `Choices.keepsOriginals`.
    package internal(set) var values: [String: JSONTree] = [:]
    package internal(set) var regions: [JSONTree] = []

    /// Nil unless the tool asked for relations and has no regions.
    var links: [Link]?

    init(row: Int, _ author: Author, omission: Message? = nil) {
        self.row = row
        self.author = author
        self.omission = omission
    }

    /// Adds an answer from a field that may hold any kind of value. An empty field is no answer.
    mutating func add(_ value: JSONTree?, to question: String, text: String?) {
        guard let value, value != .null, value != .string(""), value != .object([:]) else { return }
        values[question] = value
        do {
            answers[question] = try ExportedAnswer(value, about: text)
        } catch {
            unreadable[question] = error.reason
        }
    }

    /// Only a form can take them, so they also count as an answer that a project of one kind leaves out.
    mutating func add(_ links: [Link]) {
        self.links = links
        if !links.isEmpty { unreadable["relations"] = "relations need a form that asks for them" }
    }

    mutating func add(_ result: LabelStudioResult) {
        (answers, segments, unreadable) = (result.answers, result.segments, result.unreadable)
        omitsEmptyAnswers = true
        regions = result.regions
    }

    /// Adds the same model's suggestion for another question, and keeps the lower score.
    ///
    /// - Returns: false if it is anything else.
    package mutating func absorb(suggestion other: ExportedResponse) -> Bool {
        guard case .model(let name, let score) = author, case .model(name, let otherScore) = other.author,
            !values.isEmpty, !other.values.isEmpty, other.values.keys.allSatisfy({ values[$0] == nil })
        else { return false }
        author = .model(name, score: score.flatMap { score in otherScore.map { min(score, $0) } })
        values.merge(other.values) { own, _ in own }
        answers.merge(other.answers) { own, _ in own }
        unreadable.merge(other.unreadable) { own, _ in own }
        return true
    }
}
