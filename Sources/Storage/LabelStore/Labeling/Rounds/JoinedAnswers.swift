internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// A view of a row of `annotation`. Votes, the API and exports have one answer per person, which joins their rounds.
protocol JoinableAnswer {
    associatedtype Author: Hashable

    var task: TaskID { get }
    var author: Author { get }
    var answer: String { get }
    var key: String { get }

    /// This row with the text that it has together with a later one.
    func joined(with later: Self, as joined: KeyedAnswer) -> Self
}

private struct AnswerIdentity<Author: Hashable>: Hashable {
    let task: TaskID
    let author: Author
}

extension Connection {
    /// Joins each person's answers to a task into the first of them.
    func joiningRounds<Answer: JoinableAnswer>(_ rows: [Answer]) throws(StoreError) -> [Answer] {
        guard rows.count > 1 else { return rows }
        var answers: [Answer] = []
        var positions = [AnswerIdentity<Answer.Author>: Int](minimumCapacity: rows.count)
        var form: Form?
        for row in rows {
            let identity = AnswerIdentity(task: row.task, author: row.author)
            guard let position = positions[identity] else {
                positions[identity] = answers.count
                answers.append(row)
                continue
            }
            if form == nil { form = try storedForm(ofTask: row.task) }
            guard let form else { throw StoreError(.corrupt, "A stored form is invalid.") }
            let first = answers[position]
            let answer = FormAnswer(first.answer).joined(with: FormAnswer(row.answer), in: form)
            let key = FormAnswer(first.key).joined(with: FormAnswer(row.key), in: form)
            answers[position] = first.joined(with: row, as: (answer.json, key.json))
        }
        return answers
    }

    /// nil in a project of one kind.
    func storedForm(ofTask task: TaskID) throws(StoreError) -> Form? {
        try Form.stored(
            fetchFirst(
                "SELECT p.form FROM task t JOIN project p ON p.id = t.project WHERE t.id = $1 AND p.form IS NOT NULL",
                task))
    }

    /// Returns the answers that are not set aside, oldest first.
    func countedAnswers(to task: TaskID) throws(StoreError) -> [KeyedAnswer] {
        try joinedAnswers(where: "a.task = $1 AND a.pause IS NULL", task)
    }

    /// The same for several tasks of one project.
    func countedVotes(on tasks: [TaskID]) throws(StoreError) -> [StoredVote] {
        let rows = try query(tasks) {
            "SELECT \(StoredVote.columns) FROM annotation a WHERE a.task IN \($0) AND a.pause IS NULL ORDER BY a.id"
        }
        return try joiningRounds(rows.decodeAll(StoredVote.self))
    }

    /// - Parameter condition: On `annotation a`.
    func joinedAnswers(where condition: String, _ arguments: any SQLConvertible...) throws(StoreError) -> [KeyedAnswer]
    {
        let rows = try query(
            "SELECT \(StoredVote.columns) FROM annotation a WHERE \(condition) ORDER BY a.id", arguments)
        return try joiningRounds(rows.decodeAll(StoredVote.self)).map { ($0.answer, $0.key) }
    }
}

/// What a vote needs of an answer.
struct StoredVote: JoinableAnswer {
    let task: TaskID
    let author: UserID
    let answer: String
    let key: String

    func joined(with later: StoredVote, as joined: KeyedAnswer) -> StoredVote {
        StoredVote(task: task, author: author, answer: joined.answer, key: joined.key)
    }
}

extension StoredVote: RowRecord {
    /// Columns of `annotation a`.
    static let columns: ColumnList = "a.task, a.annotator, a.answer, a.answer_key"

    init(row: inout Row) throws(StoreError) {
        try self.init(task: row.next(), author: row.next(), answer: row.next(), key: row.next())
    }
}

extension Annotation: JoinableAnswer {
    /// A round that is set aside is not joined with one that counts.
    struct Author: Hashable {
        let id: UserID
        let isSetAside: Bool
    }

    var author: Author { Author(id: annotator, isSetAside: isSetAside) }

    func joined(with later: Annotation, as joined: KeyedAnswer) -> Annotation {
        Annotation(
            id: id, task: task, annotator: annotator, answer: joined.answer, key: joined.key, submittedAt: submittedAt,
            suggestedKey: suggestedKey, isSetAside: isSetAside)
    }
}

extension VersionVote: JoinableAnswer {
    func joined(with later: VersionVote, as joined: KeyedAnswer) -> VersionVote {
        VersionVote(
            annotation: annotation, task: task, author: author, answer: joined.answer, key: joined.key,
            isBlind: isBlind && later.isBlind)
    }
}
