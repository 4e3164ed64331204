internal import DatasetReader
internal import TableIO
internal import TextSimilarity

/// A way in which an example breaks the rules of its shape.
enum ExampleFault: String, CaseIterable, Codable, Sendable {
    case noTarget = "no_target"
    case noChat = "no_chat"
    case roleOrder = "role_order"
    case equalAnswers = "equal_answers"
    case reversed
    case positiveIsNegative = "positive_is_negative"
    case tagCount = "tag_count"
    case tagSequence = "tag_sequence"
    case standsStill = "stands_still"

    /// What follows a number of rows.
    var phrase: String {
        switch self {
        case .noTarget: "without a reply or other target"
        case .noChat: "that cannot be read as a chat"
        case .roleOrder: "with roles out of order"
        case .equalAnswers: "in which the chosen answer equals the rejected one"
        case .reversed: "whose preference is reversed in another row"
        case .positiveIsNegative: "with the positive among the negatives"
        case .tagCount: "with another number of tags than of tokens"
        case .tagSequence: "with an inside tag that continues nothing"
        case .standsStill: "in which the series stands still"
        }
    }
}

/// The rows of one split that have each fault, as far as a row alone shows it.
struct FaultyRows {
    private(set) var rows: [ExampleFault: [Int]] = [:]
    /// The number of tags that begin a span properly, minus those that continue nothing. It is negative for the IOB1
    /// scheme, in which most spans begin with an inside tag.
    private(set) var tagBalance = 0

    init(_ table: Table, schema: ExampleSchema) {
        if let windows = schema.windows {
            let values = SeriesWindows.values(of: windows.columns.map { table[$0]! })
            add(.standsStill, table) { row in values[row].count > 1 && values[row].allSatisfy { $0 == values[row][0] } }
        }
        guard schema.hasParts else { return }
        let required = schema.target.filter { $0.role != .negative && $0.role != .other }
        let targets = required.map { table[$0.column]!.asText() }
        // A preference needs both answers. Otherwise any one target will do.
        let maxMissing = schema.shape == .preference ? 0 : max(0, targets.count - 1)
        add(.noTarget, table) { row in
            targets.count { $0.bytes[$0.range(row)].allSatisfy { $0 <= 0x20 } } > maxMissing
        }
        if let chat = schema.input.first(where: { $0.reading == .prompts }) { findChatFaults(table[chat.source]!) }
        if schema.shape == .preference {
            let answers = targets.map { TextNormaliser.normalised($0, threads: 1) }
            add(.equalAnswers, table) { row in
                !answers[0].range(row).isEmpty
                    && answers[0].bytes[answers[0].range(row)] == answers[1].bytes[answers[1].range(row)]
            }
        }
        if let positive = schema.part(.positive).flatMap({ table[$0.source] }) {
            let positives = Self.elements(of: positive)
            let negatives = schema.target.filter { $0.role == .negative }.compactMap { table[$0.source] }.map {
                Self.elements(of: $0)
            }
            add(.positiveIsNegative, table) { row in
                negatives.contains { $0[row].contains { !$0.isEmpty && positives[row].contains($0) } }
            }
        }
        if let tokens = schema.part(.tokens) {
            let counts = Self.elements(of: table[tokens.source]!, areWords: true).map(\.count)
            for column in schema.target.compactMap({ table[$0.source] }) { findTagFaults(column, tokenCounts: counts) }
        }
    }

    private mutating func add(_ fault: ExampleFault, _ table: Table, where isFaulty: (Int) -> Bool) {
        rows[fault] = (0..<table.rowCount).filter(isFaulty)
    }

    private mutating func findChatFaults(_ column: Column) {
        column.asText().withCells { cells in
            for row in 0..<column.count {
                guard let chat = ChatMessages(inChatColumn: cells[row]) else {
                    rows[.noChat, default: []].append(row)
                    continue
                }
                if !Self.areInOrder(chat.turns) { rows[.roleOrder, default: []].append(row) }
            }
        }
    }

    /// System messages come first, the user and the assistant take turns, and a tool answers a call.
    private static func areInOrder(_ turns: [ChatMessages.Turn]) -> Bool {
        turns.contains { $0.speaker == .user }
            && zip(turns, turns.dropFirst()).allSatisfy { previous, turn in
                switch turn.speaker {
                case .system: previous.speaker == .system
                case .user: previous.speaker != .user
                case .assistant:
                    previous.speaker != .assistant || previous.text.isEmpty || previous.callsTool || turn.callsTool
                case .tool: previous.speaker == .assistant || previous.speaker == .tool
                case .other: true
                }
            }
    }

    private mutating func findTagFaults(_ column: Column, tokenCounts: [Int]) {
        var (miscounted, broken) = (Set(rows[.tagCount] ?? []), Set(rows[.tagSequence] ?? []))
        for (row, tags) in Self.elements(of: column, areWords: true).enumerated() where !tags.isEmpty {
            if tags.count != tokenCounts[row] { miscounted.insert(row) }
            for (previous, tag) in zip([[]] + tags, tags) {
                if tag.starts(with: "B-".utf8) { tagBalance += 1 }
                let continues =
                    (previous.starts(with: "B-".utf8) || previous.starts(with: "I-".utf8))
                    && previous.dropFirst() == tag.dropFirst()
                guard tag.starts(with: "I-".utf8), !continues else { continue }
                tagBalance -= 1
                broken.insert(row)
            }
        }
        (rows[.tagCount], rows[.tagSequence]) = (miscounted.sorted(), broken.sorted())
    }

    /// The elements of each cell. A plain text is one element, or its words.
    private static func elements(of column: Column, areWords: Bool = false) -> [[[UInt8]]] {
        column.asText().withCells { cells in
            (0..<column.count).map { row in
                NestedCell(cells[row])?.elements
                    ?? (areWords ? cells[row].split(separator: 0x20).map { Array($0) } : [Array(cells[row])])
            }
        }
    }
}
