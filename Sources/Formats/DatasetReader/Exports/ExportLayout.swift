internal import QuorumCore
internal import TableIO

/// How one tool arranges items and answers in the rows of a file.
protocol ExportLayout {
    static func matches(_ table: Table) -> Bool

    /// - Parameter question: the question that the user chose, if any.
    init(_ table: Table, question: String?)

    /// The fields of a row's item, or nil if the tool did not write the row.
    func data(_ row: Int) -> [String: JSONTree]?

    /// Rows with the same ID are about the same item.
    func id(_ row: Int) -> String?

    /// - Parameter text: the text that spans refer to.
    func responses(_ row: Int, text: String?) -> [ExportedResponse]

    /// Combines the responses that several rows gave to one item.
    func joined(_ responses: [ExportedResponse]) -> [ExportedResponse]

    /// The name of the question that a column answers.
    func question(inColumn name: String) -> String

    func rank(of question: String) -> ExportedQuestion.Rank

    /// Whether rows without an ID are about the same item if their fields are equal.
    var identifiesItemsByData: Bool { get }

    /// False if a row has all responses to its item.
    var hasRowPerAnswer: Bool { get }

    /// The columns with the items' and the annotators' names, if each row is one response.
    var voteColumns: VoteColumns.Names { get }

    /// What the file leaves uncertain, as sentences without a final period.
    var notes: [Message] { get }
}

extension ExportLayout {
    func joined(_ responses: [ExportedResponse]) -> [ExportedResponse] { responses }

    func question(inColumn name: String) -> String { name }

    func rank(of question: String) -> ExportedQuestion.Rank { .ordinary }

    var identifiesItemsByData: Bool { false }

    var hasRowPerAnswer: Bool { true }

    var voteColumns: VoteColumns.Names { VoteColumns.Names() }

    var notes: [Message] { [] }
}
