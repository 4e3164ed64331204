internal import QuorumCore
internal import TableIO

/// spaCy's training data for text classification: `text`, and `cats` with 1 or 0 for each label.
struct TextCategoriesLayout: ExportLayout {
    private let table: Table
    private let dataColumns: [Column]
    /// To spaCy, a label that an example does not list is unknown, not false.
    private let labelCount: Int

    static func matches(_ table: Table) -> Bool {
        table.has("text") && table.firstValues("cats").first?.members != nil
    }

    init(_ table: Table, question: String?) {
        self.table = table
        dataColumns = table.columns.filter { !["id", "cats"].contains($0.name) }
        labelCount = Set((0..<table.rowCount).lazy.compactMap { table.value("cats", $0)?.members?.keys }.joined()).count
    }

    func data(_ row: Int) -> [String: JSONTree]? { dataColumns.values(row) }

    func id(_ row: Int) -> String? { table.name(in: "id", row) }

    func responses(_ row: Int, text: String?) -> [ExportedResponse] {
        guard let cats = table.value("cats", row)?.members, !cats.isEmpty else { return [] }
        var response = ExportedResponse(row: row, .person(nil))
        let scores = cats.compactMapValues { $0.lenientNumber ?? $0.lenientBool.map { $0 ? 1 : 0 } }
        if scores.values.allSatisfy({ $0 == 0 || $0 == 1 }) {
            response.answers["cats"] = .decisions(
                accepted: scores.filter { $0.value == 1 }.keys.sorted(),
                rejected: scores.filter { $0.value == 0 }.keys.sorted(), areComplete: scores.count == labelCount)
        } else {
            response.unreadable["cats"] =
                "it has a model's scores, not 0 and 1; import them with \(option: .format, "jsonl") "
                + "\(option: .scores, "cats")"
        }
        return [response]
    }
}
