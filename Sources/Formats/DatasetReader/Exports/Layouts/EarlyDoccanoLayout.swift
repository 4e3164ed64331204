internal import QuorumCore
internal import TableIO

/// The exports of doccano's early versions: one file for all annotators, in which each label or span names its `user`.
///
/// JSON Lines has a list of them in `annotations`, and CSV has a row for each.
struct EarlyDoccanoLayout: ExportLayout {
    private static let ownColumns: Set = [
        "id", "annotations", "annotation_approver", "label", "user", "start_offset", "end_offset",
    ]

    private let table: Table
    private let dataColumns: [Column]
    private let question: String

    static func matches(_ table: Table) -> Bool {
        guard table.has("id", "text") else { return false }
        if table.has("annotation_approver") { return table.has("annotations") || table.has("label", "user") }
        let first = table.firstValues("annotations").lazy.compactMap(\.elements?.first).first
        return first?["user"] != nil && first?["label"] != nil
    }

    init(_ table: Table, question: String?) {
        self.table = table
        self.question = table.has("annotations") ? "annotations" : "label"
        dataColumns = table.columns.filter { !Self.ownColumns.contains($0.name) }
    }

    func data(_ row: Int) -> [String: JSONTree]? { dataColumns.values(row) }

    var hasRowPerAnswer: Bool { !table.has("annotations") }

    func id(_ row: Int) -> String? { table.name(in: "id", row) }

    private func annotations(_ row: Int) -> [JSONTree] {
        if table.has("annotations") { return table.value("annotations", row)?.elements ?? [] }
        return table.name(in: "label", row) == nil
            ? [] : [.object(table.columns.values(row).filter { $0.key != "text" })]
    }

    func responses(_ row: Int, text: String?) -> [ExportedResponse] {
        annotations(row).map { annotation in
            let user = annotation["user"]
            var response = ExportedResponse(
                row: row, .person(user?.lenientInteger.map { "doccano-\($0)" } ?? user?.name))
            if let label = annotation["label"] {
                response.add(.array([annotation["start_offset"] == nil ? label : annotation]), to: question, text: text)
            } else {
                response.add(annotation["text"], to: question, text: text)
            }
            return response
        }
    }

    /// One person's labels or spans are one answer.
    func joined(_ responses: [ExportedResponse]) -> [ExportedResponse] {
        var joined: [ExportedResponse] = []
        var indexByAuthor: [ExportedResponse.Author: Int] = [:]
        for response in responses {
            guard let index = indexByAuthor[response.author] else {
                indexByAuthor[response.author] = joined.count
                joined.append(response)
                continue
            }
            joined[index].unreadable.merge(response.unreadable) { first, _ in first }
            guard joined[index].unreadable.isEmpty else { continue }
            switch (joined[index].answers[question], response.answers[question]) {
            case (.labels(let a), .labels(let b)): joined[index].answers[question] = .labels(Set(a + b).sorted())
            case (.spans(let a), .spans(let b)): joined[index].answers[question] = .spans(a + b)
            default: joined.append(response)
            }
        }
        return joined
    }

    var voteColumns: VoteColumns.Names { VoteColumns.Names(task: "id", worker: table["user"]?.name) }

    var notes: [Message] {
        let first = (0..<table.rowCount).lazy.compactMap { annotations($0).first }.first
        guard first?["label"]?.lenientInteger != nil else { return [] }
        return ["the file has doccano's numbers for its labels; import them under these, and rename them afterwards"]
    }
}
