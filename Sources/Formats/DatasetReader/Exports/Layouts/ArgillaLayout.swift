internal import QuorumCore
internal import TableIO

/// Argilla's records, as `to_json` and `to_list` give them: `fields`, and `responses` and `suggestions` by question.
struct ArgillaLayout: ExportLayout {
    private let table: Table

    static func matches(_ table: Table) -> Bool {
        table.has("fields", "responses") && table.firstValues("fields").first?.members != nil
    }

    init(_ table: Table, question: String?) { self.table = table }

    func data(_ row: Int) -> [String: JSONTree]? {
        table.value("fields", row)?.members?.merging(table.value("metadata", row)?.members ?? [:]) { field, _ in field }
    }

    var hasRowPerAnswer: Bool { false }

    func id(_ row: Int) -> String? { table.name(in: "id", row) ?? table.name(in: "external_id", row) }

    func responses(_ row: Int, text: String?) -> [ExportedResponse] {
        var responses = ArgillaResponses(row: row, text: text)
        let given = table.value("responses", row)
        for (question, answers) in (given?.members ?? [:]).sorted(by: { $0.key < $1.key }) {
            for answer in answers.elements ?? [] {
                responses.add(answer["value"], to: question, by: answer["user_id"], status: answer["status"])
            }
        }
        // Argilla 1 and the server's API list them by user.
        for response in given?.elements ?? [] {
            for (question, answer) in response["values"]?.members ?? [:] {
                responses.add(answer["value"], to: question, by: response["user_id"], status: response["status"])
            }
        }
        let suggested = table.value("suggestions", row)
        let suggestions =
            suggested?.members?.map { ($0, $1) }
            ?? (suggested?.elements ?? []).map { ($0["question_name"]?.name ?? "suggestion", $0) }
        for (question, suggestion) in suggestions {
            responses.suggest(suggestion["value"], for: question, by: suggestion["agent"], score: suggestion["score"])
        }
        return responses.all
    }

    var notes: [Message] {
        let answers = table.firstValues("responses").lazy.compactMap(\.members).flatMap(\.values)
        guard let first = answers.compactMap(\.elements?.first).first, first["status"] == nil else { return [] }
        return ["the file does not mark drafts and discarded responses, so all count; export with flatten=True"]
    }
}

/// Collects the responses to one of Argilla's records, which come question by question.
struct ArgillaResponses {
    private let row: Int
    private let text: String?
    private(set) var all: [ExportedResponse] = []
    private var indexByUser: [String?: Int] = [:]

    init(row: Int, text: String?) {
        self.row = row
        self.text = text
    }

    mutating func add(_ value: JSONTree?, to question: String, by user: JSONTree?, status: JSONTree?) {
        let name = user?.name == "None" ? nil : user?.name
        let index = indexByUser[name] ?? all.count
        if index == all.count {
            indexByUser[name] = index
            let status = status?.name ?? "submitted"
            let omission: Message? = status == "submitted" ? nil : status == "discarded" ? "discarded" : "not submitted"
            all.append(ExportedResponse(row: row, .person(name), omission: omission))
        }
        all[index].add(value, to: question, text: text)
    }

    mutating func suggest(_ value: JSONTree?, for question: String, by agent: JSONTree?, score: JSONTree?) {
        guard let value, value != .null else { return }
        var response = ExportedResponse(row: row, .model(agent?.name, score: score?.lenientNumber))
        response.add(value, to: question, text: text)
        all.append(response)
    }
}
