internal import QuorumCore
internal import TableIO

/// doccano's `JSONL` export. It writes a file for each annotator, named after them, or `all.jsonl` if annotations are
/// shared.
package struct DoccanoLayout: ExportLayout {
    /// The column that names the annotator if the files of several were put together.
    static let annotatorColumn = "annotator"

    private static let textColumns = ["text", "data"]
    private static let labelColumns = ["label", "labels", "cats", "entities"]
    /// Columns that only doccano writes.
    private static let markerColumns = ["Comments", "annotation_approver"]
    private static let ownColumns = Set(labelColumns + markerColumns + ["id", "relations", annotatorColumn])

    private let table: Table
    private let dataColumns: [Column]

    /// The annotator whom a file is named after, if any.
    package static func annotator(ofFile path: String) -> String? {
        var name = Compression.removingSuffix(from: String(path.split(separator: "/").last ?? ""))
        if TableFormat(uncompressedPath: name) != nil, let dot = name.lastIndex(of: ".") { name = String(name[..<dot]) }
        return ["", "all", "unknown"].contains(name) ? nil : name
    }

    /// Plain label lists are too common to count; the user must specify the format.
    static func matches(_ table: Table) -> Bool {
        guard table.has("id"), !EarlyDoccanoLayout.matches(table), textColumns.contains(where: { table.has($0) }),
            let column = labelColumns.first(where: { table.has($0) })
        else { return false }
        if markerColumns.contains(where: { table.has($0) }) { return true }
        // Quorum's own exports have spans with `start` and `end`.
        guard let first = table.firstValues(column).lazy.compactMap(\.elements?.first).first else { return false }
        return ExportedAnswer.isSpan(first) && first["start"] == nil
    }

    init(_ table: Table, question: String?) {
        self.table = table
        dataColumns = table.columns.filter { !Self.ownColumns.contains($0.name) }
    }

    func data(_ row: Int) -> [String: JSONTree]? {
        var data = dataColumns.values(row)
        if data["text"] == nil { data["text"] = data.removeValue(forKey: "data") }
        return data
    }

    var hasRowPerAnswer: Bool { table.has(Self.annotatorColumn) }

    func id(_ row: Int) -> String? { table.name(in: "id", row) }

    func responses(_ row: Int, text: String?) -> [ExportedResponse] {
        var response = ExportedResponse(row: row, .person(nil))
        for name in Self.labelColumns {
            guard let value = table.value(name, row), value != .array([]) else { continue }
            // The CSV export joins labels with "#".
            let parts = value.text?.split(separator: "#").map { JSONTree.string(String($0)) } ?? []
            response.add(parts.count > 1 ? .array(parts) : value, to: name, text: text)
        }
        if let relations = table.value("relations", row)?.elements {
            let entities = Dictionary((table.value("entities", row)?.elements ?? []).map { ($0["id"]?.name, $0) }) {
                first, _ in first
            }
            response.add(
                relations.map {
                    .init(from: entities[$0["from_id"]?.name], to: entities[$0["to_id"]?.name], label: $0["type"]?.name)
                })
        }

        if response.answers.isEmpty, response.unreadable.isEmpty {
            response.omission = "empty, which in doccano also means not yet labeled"
        }
        let comments = table.value("Comments", row)?.elements?.compactMap { $0.text ?? $0["comment"]?.text } ?? []
        if !comments.isEmpty { response.add(.string(comments.joined(separator: "\n\n")), to: "comments", text: text) }
        return [response]
    }

    var voteColumns: VoteColumns.Names { VoteColumns.Names(task: "id") }
}
