internal import TableIO

/// Extracts prompts and responses from chat and instruction data.
///
/// They become derived columns, so that rows are compared without system prompts, templates or JSON keys.
enum Conversations {
    /// The columns that prompts and responses are derived from.
    enum Source: Codable {
        /// A column whose cells are JSON arrays of chat messages.
        case chat(String)
        /// A context column is appended to the prompt.
        case instruction(prompt: String, context: String)
    }

    struct Detection {
        /// Nil if existing columns are used directly.
        var source: Source?
        let prompt: ColumnRoles.Role
        let response: ColumnRoles.Role?
    }

    /// The number of cells that must be chats.
    private static let chatSampleSize = 20
    private static let promptNames = ["instruction", "prompt", "question"]
    private static let contextNames = ["input", "context"]
    private static let responseNames = ["output", "response", "completion", "answer", "answers", "chosen"]

    /// Returns nil if the rows are not conversations.
    static func find(in tables: PartitionedTables) throws -> Detection? {
        let textColumns = tables.sharedColumns.filter { tables.types(of: $0).allSatisfy { $0 == .utf8 } }
        let searches: [() throws -> Detection?] = [
            { try textColumns.firstTogether { try chat($0, tables) } }, { try instruction(textColumns, tables) },
        ]
        return try searches.firstTogether { try $0() }
    }

    private static func chat(_ name: String, _ tables: PartitionedTables) throws -> Detection? {
        let first = try tables.summaries("chats", of: name, firstCells).get().map(\.sorted)
        guard first.allSatisfy({ !$0.isEmpty && $0.allSatisfy { $0.isMultiple(of: 2) } }) else { return nil }
        let source = Source.chat(name)
        let roles = source.derivedColumns.map { ColumnRoles.Role($0, .byValues) }
        return Detection(source: source, prompt: roles[0], response: roles[1])
    }

    /// The first cells that are not null, each as twice its ordinal, plus 1 if it is not a chat.
    private static func firstCells(_ part: PartColumn) -> Smallest<Int> {
        var first = Smallest<Int>(limit: chatSampleSize)
        part.column.asText().withCells { cells in
            for row in (0..<part.column.count).lazy.filter({ !part.column.isNull($0) }).prefix(chatSampleSize) {
                let isChat = ChatMessages(cells[row]) != nil
                first.insert(2 * part.ordinal(row) + (isChat ? 0 : 1))
                if !isChat { return }
            }
        }
        return first
    }

    /// Finds Alpaca-style prompt and response columns by name.
    private static func instruction(_ textColumns: [String], _ tables: PartitionedTables) throws -> Detection? {
        func column(_ wanted: [String]) -> String? {
            wanted.lazy.compactMap { word in textColumns.first { ColumnName.snakeCased($0) == word } }.first
        }
        guard let prompt = column(promptNames), let response = column(responseNames) else { return nil }
        let context = column(contextNames)
        let hasContext = context.map { tables.any("has_text", in: $0) { !$0.asText().bytes.isEmpty } }
        let responses = try tables.summary("first_responses", of: response) { SampledValues($0, .first(200)) }.get()
        // The responses must be free text instead of a few classes.
        guard responses.distinct * 2 > responses.values else { return nil }
        var source: Source?
        if let context, try hasContext?.get().contains(true) == true {
            source = .instruction(prompt: prompt, context: context)
        }
        return Detection(
            source: source, prompt: ColumnRoles.Role(source?.derivedColumns[0] ?? prompt, .byName),
            response: ColumnRoles.Role(response, .byName))
    }
}

extension Conversations.Source {
    /// The names of the prompt, and of the response if that is derived too.
    fileprivate var derivedColumns: [String] {
        switch self {
        case .chat(let name): ["\(name).asked", "\(name).answered"]
        case .instruction(let prompt, let context): ["\(prompt) + \(context)"]
        }
    }

    /// The columns that the derived ones replace.
    var replacedColumns: Set<String> {
        switch self {
        case .chat(let name): [name]
        case .instruction(let prompt, let context): [prompt, context]
        }
    }

    /// The derived columns of a table.
    func columns(of table: Table) -> [Column] {
        switch self {
        case .chat(let name): Self.messages(table[name]!, names: derivedColumns)
        case .instruction(let prompt, let context):
            [Self.joined(table[prompt]!, table[context]!, name: derivedColumns[0])]
        }
    }

    private static func messages(_ column: Column, names: [String]) -> [Column] {
        var (questions, answers) = (UTF8Column(), UTF8Column())
        column.asText().withCells { cells in
            for row in 0..<column.count {
                let messages = column.isNull(row) ? nil : ChatMessages(cells[row])
                questions.append(messages?.prompt ?? [])
                answers.append(messages?.response ?? [])
            }
        }
        return zip(names, [questions, answers]).map { Column(name: $0, storage: .utf8($1), validity: column.validity) }
    }

    private static func joined(_ first: Column, _ second: Column, name: String) -> Column {
        guard case .utf8(let a) = first.storage, case .utf8(let b) = second.storage else { return first.renamed(name) }
        var texts = UTF8Column()
        for row in 0..<a.count {
            let (question, context) = (a.bytes[a.range(row)], b.bytes[b.range(row)])
            texts.append(question + (context.isEmpty ? [] : [0x0A]) + context)
        }
        return Column(name: name, storage: .utf8(texts), validity: first.validity)
    }
}
