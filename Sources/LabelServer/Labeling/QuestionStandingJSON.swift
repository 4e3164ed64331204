import Consensus
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// How the vote on one question of a form stands. With `each`, it sums up the elements, and its counts are the weakest one's.
struct QuestionStandingJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "QuestionStanding"

    struct Element: Codable, Sendable {
        /// Its position among the items, the turns that are asked about, or the settled spans or segments.
        let position: Int
        /// Whether it is open, settled or contested.
        let state: TaskState
        /// Its value in canonical form. null unless it is settled, and if it settled as blank.
        @Nullable var label: String?
        /// How many of the `votes` match the label.
        let support: Int
        /// The number of answers that voted on it.
        let votes: Int
        /// How it was decided. null unless it is settled.
        @Nullable var method: String?
        /// An explanation of its state.
        let reason: String
        /// Only if it is contested and has parts: what has a quorum (`draft`), and what is `undecided`.
        let details: JSONTree?
    }

    /// Whether it is open, settled or contested.
    let state: TaskState
    /// Its value in canonical form. null unless it is settled, and if it settled as blank.
    @Nullable var label: String?
    /// How many of the `votes` match the label.
    let support: Int
    /// The number of answers that voted on it.
    let votes: Int
    /// How it was decided. null unless it is settled.
    @Nullable var method: String?
    /// An explanation of its state.
    let reason: String
    /// The vote on each active element. Omitted without `each`.
    let elements: [Element]?
    /// Only for a contested question with parts: what has a quorum (`draft`), and what is `undecided`.
    let details: JSONTree?

    static func all(of question: FormQuestion, in detail: TaskDetail, policy: QuorumPolicy) -> [String: Self] {
        let answers = detail.annotations.filter { !$0.isSetAside }.map { ($0.answer, $0.key) }
        let settled = detail.earlierLabel?.part(of: question.form)
        let standings = Dictionary(
            grouping: question.standings(of: answers, policy: policy, label: detail.consensus, settled: settled),
            by: \.name)
        let label = detail.consensus.map { FormAnswer($0.label) }
        return question.form.questions.reduce(into: [:]) {
            $0[$1.name] = Self($1, standings[$1.name] ?? [], label: label)
        }
    }

    /// Returns nil for a question that is not active.
    ///
    /// - Parameter label: The task's label, if it has one.
    private init?(_ question: QuestionSettings, _ standings: [QuestionStanding], label: FormAnswer?) {
        let undecided = standings.first { $0.state == .open } ?? standings.first { $0.state == .contested }
        guard let weakest = undecided ?? standings.min(by: { $0.support < $1.support }) else { return nil }
        state = weakest.state
        support = weakest.support
        votes = weakest.votes
        reason = weakest.reason
        elements = question.each.map { _ in
            standings.map {
                Element(
                    position: $0.element, state: $0.state, label: $0.label, support: $0.support, votes: $0.votes,
                    method: $0.method, reason: $0.reason,
                    details: $0.state == .contested ? $0.details : nil)
            }
        }
        let differences = weakest.state == .contested && question.each == nil ? weakest.details : nil
        details = differences
        method = weakest.method
        guard undecided == nil else { return }
        var values = [String?](repeating: nil, count: (standings.last?.element ?? 0) + 1)
        for standing in standings { values[standing.element] = standing.label }
        var settled = FormAnswer()
        settled[question] = values
        self.label = (label ?? settled).members[question.name]?.answer
    }
}
