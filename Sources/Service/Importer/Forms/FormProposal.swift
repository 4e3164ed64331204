internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// The fields that a preview proposes for a file, with its first row.
struct FormProposal: Encodable, Sendable {
    struct Field: Encodable, Sendable {
        let name: String
        let type: FormField.Content
        let list: Bool
    }

    /// A value whose long texts are shortened.
    struct Sample: Encodable, Sendable {
        let value: JSONTree
        /// The number of Unicode scalars that its texts share.
        let room: Int

        func encode(to encoder: any Encoder) throws {
            var container = encoder.singleValueContainer()
            if let elements = value.elements?.prefix(max(2, room / 400)) {
                try container.encode(elements.map { Sample(value: $0, room: room / elements.count) })
            } else if let members = value.members {
                try container.encode(members.mapValues { Sample(value: $0, room: max(20, room / 2)) })
            } else if let scalars = value.text?.unicodeScalars {
                try container.encode(String(scalars.prefix(room)) + (scalars.count > room ? "…" : ""))
            } else {
                try container.encodeNil()
            }
        }
    }

    private static let sampleRoom = 30_000
    private static let maxSearchedRows = 200

    private(set) var fields: [Field] = []
    private(set) var first: [String: Sample] = [:]
    /// Whether a project of one kind would hide or garble something.
    private(set) var needed = false
    /// True if one of the first rows has a tool call in a proposed chat, and otherwise nil.
    private(set) var calls: Bool?

    /// - Parameter recording: The name of a main recording that the table lacks.
    init(_ table: Table, recording: String? = nil) {
        let table = Table(
            columns: Array(table.columns.filter { $0.name.utf8.count <= 64 }.prefix(ImportPreview.maxColumns)))
        let detected = DetectedFields(in: table)
        let reserved = Form(fields: [], questions: []).columns
        let main = recording.map { [FormField($0, .audio)] } ?? []
        let hasChat = detected.shown.contains { $0.type == .chat }
        // Exports write a chat's tools as they were imported only if the field is one text.
        func proposed(_ field: FormField) -> FormField {
            hasChat && field.name == "tools" && field.type.isText ? FormField(field.name, .text) : field
        }
        let shown = main + detected.shown.filter { !reserved.contains($0.name) && $0.name != recording }.map(proposed)
        fields = shown.prefix(Form.maxFields).map { Field(name: $0.name, type: $0.type, list: $0.isList) }
        let rest = shown.dropFirst(shown.first?.type == .audio ? 1 : 0)
        let isPair = table["a"] != nil && table["b"] != nil
        needed =
            rest.contains { $0.isList || !$0.type.isText }
            || rest.count { !isPair || !["a", "b"].contains($0.name) } > 1
        let chats = shown.filter { $0.type == .chat }.compactMap { table[$0.name] }
        if chats.contains(where: Self.hasCalls) { calls = true }
        guard let row = (0..<table.rowCount).first(where: { !table.isEmpty(row: $0) }) else { return }
        for field in detected.all.map(proposed) {
            let cell = field.type.isFile ? nil : table[field.name]?.cell(row).map(JSONTree.string)
            let value = try? field.value(of: cell ?? .null, file: { (cell) throws(CellError) in cell })
            first[field.name] = Sample(value: value ?? .null, room: Self.sampleRoom / detected.all.count)
        }
    }

    private static func hasCalls(_ column: Column) -> Bool {
        (0..<min(column.count, maxSearchedRows)).contains { row in
            let turns = column.cell(row).flatMap { try? ChatTurn.stored(in: $0, keys: nil) { _ in } }
            return turns?.contains { $0["tool_calls"] != nil } == true
        }
    }

    init(records: [[String: JSONTree]], recording: String? = nil) {
        let columns = Set(records.flatMap(\.keys)).sorted().prefix(ImportPreview.maxColumns).map { name in
            Column(name: name, storage: .utf8(UTF8Column(records.map { $0[name]?.cell ?? "" })))
        }
        self.init(Table(columns: columns), recording: recording)
    }
}
