internal import CoreAlgorithms
internal import DatasetReader
internal import QuorumCore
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
    case templateTokens = "template_tokens"
    case answerOffset = "answer_offset"
    case noSuchChoice = "no_such_choice"
    case repeatedChoice = "repeated_choice"
    case untranslated
    case callArguments = "call_arguments"
    case callWithoutResult = "call_without_result"
    case conflictingTags = "conflicting_tags"
    case conflictingChoice = "conflicting_choice"

    /// A series may rest for a while, as rain does, and some datasets of calls have no results at all.
    var onlyWarns: Bool { self == .standsStill || self == .callWithoutResult }

    /// What follows a number of rows.
    var phrase: Message {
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
        case .templateTokens: "with a chat template's control tokens inside a message"
        case .answerOffset: "whose context does not have the answer at its offset"
        case .noSuchChoice: "whose answer points past the last choice"
        case .repeatedChoice: "with the same choice twice"
        case .callArguments: "with a tool call whose arguments are not valid JSON"
        case .callWithoutResult: "in which the chat goes on after a tool call without a result"
        case .conflictingTags: "whose sentence has other tags in another row"
        case .conflictingChoice: "whose question has the same choices but another answer in another row"
        case .untranslated: "whose translation is a copy of the source"
        }
    }
}

/// The rows of one split that have each fault, as far as a row alone shows it.
struct FaultyRows {
    private(set) var rows: [ExampleFault: [Int]] = [:]
    /// The number of tags that begin a span properly, minus those that continue nothing. It is negative for the IOB1
    /// scheme, in which most spans begin with an inside tag.
    private(set) var tagBalance = 0

    /// The tokens that templates put around messages. A trainer adds them, so a message that has them ends early.
    private static let controlTokens = [
        "<|im_start|>", "<|im_end|>", "<|eot_id|>", "<|start_header_id|>", "<|endoftext|>", "<start_of_turn>",
        "<end_of_turn>", "[/INST]",
    ]

    init(_ table: Table, schema: ExampleSchema, label: String?, threads: Int) {
        if let windows = schema.windows {
            let values = SeriesWindows.values(of: windows.columns.map { table[$0]! })
            add(.standsStill, table) { row in values[row].count > 1 && values[row].allSatisfy { $0 == values[row][0] } }
        }
        guard schema.hasParts else { return }
        // The reply that an unpaired preference judges is among its inputs.
        let required =
            schema.shape == .unpairedPreference
            ? schema.input.filter { $0.role == .response }
            : schema.target.filter { $0.role != .negative && $0.role != .other }
        let targets = required.map { table[$0.column]!.asText() }
        // A preference needs both answers. Otherwise any one target will do.
        let maxMissing = schema.shape == .preference ? 0 : max(0, targets.count - 1)
        let chats = schema.input.first { $0.reading == .prompts }.map { table[$0.source]!.asText() }
        findIncomplete(
            rowCount: table.rowCount, chats: chats, targets: targets, maxMissing: maxMissing, threads: threads)
        if schema.shape == .preference {
            UTF8Column.withCells(targets) { answers in
                add(.equalAnswers, table) { row in
                    TextNormaliser.areEqual(answers[0][row], answers[1][row])
                        && TextNormaliser.withNormalised(answers[0][row]) { !$0.isEmpty }
                }
            }
        }
        if schema.shape == .translation, let source = schema.inputColumn.flatMap({ table[$0] })?.asText() {
            add(.untranslated, table) { row in
                // Names and titles are often the same in both languages.
                let text = source.cell(row)
                return targets.contains { $0.cell(row) == text } && text.count { $0 == 0x20 } >= 5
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
        if schema.shape == .multipleChoice { findChoiceFaults(table, schema, answers: label.flatMap { table[$0] }) }
        let contexts = schema.input.filter { $0.reading == .cell }.compactMap { table[$0.source] }
        if let answers = schema.part(.response).flatMap({ table[$0.source] }), !contexts.isEmpty {
            rows[.answerOffset] = AnswerOffsets.wrongRows(answers, contexts: contexts)
        }
        if let tokens = schema.part(.tokens) {
            let counts = Self.elements(of: table[tokens.source]!, areWords: true).map(\.count)
            for column in schema.target.compactMap({ table[$0.source] }) { findTagFaults(column, tokenCounts: counts) }
        }
    }

    private mutating func add(_ fault: ExampleFault, _ table: Table, where isFaulty: (Int) -> Bool) {
        rows[fault] = (0..<table.rowCount).filter(isFaulty)
    }

    /// Replies are read from their chats, so one pass over both saves reading spilled data twice.
    private mutating func findIncomplete(
        rowCount: Int, chats: UTF8Column?, targets: [UTF8Column], maxMissing: Int, threads: Int
    ) {
        let blocks = (0..<rowCount).blocks(threads: threads, maxSize: 1 << 14)
        let found = parallelMap(blocks.count, threads: threads) { block in
            UTF8Column.withCells(targets) { targets in
                blocks[block].flatMap { row in
                    var faults = chats?.withCells { Self.faults(ofChat: $0[row]) } ?? []
                    let missing = targets.count { $0[row].allSatisfy { $0 <= 0x20 } }
                    if missing > maxMissing, !faults.contains(.noChat) { faults.append(.noTarget) }
                    return faults.map { ($0, row) }
                }
            }
        }
        for (fault, row) in found.joined() { rows[fault, default: []].append(row) }
    }

    private static func faults(ofChat cell: UnsafeRawBufferPointer) -> [ExampleFault] {
        guard let chat = ChatMessages(inChatColumn: cell) else { return [.noChat] }
        return (areInOrder(chat.turns) ? [] : [.roleOrder])
            + (chat.turns.contains { hasControlToken($0.text) } ? [.templateTokens] : [])
            + (chat.turns.contains(where: \.callsTool) ? ToolCalls.faults(in: chat.turns) : [])
    }

    /// One in backticks is being talked about.
    private static func hasControlToken(_ text: [UInt8]) -> Bool {
        text.withUnsafeBytes { bytes in
            controlTokens.contains { !bytes.ranges(ofMarker: $0).isEmpty } && bytes.ranges(ofMarker: "`").isEmpty
        }
    }

    private mutating func findChoiceFaults(_ table: Table, _ schema: ExampleSchema, answers: Column?) {
        let choices = Self.choices(in: table, schema)
        add(.repeatedChoice, table) { Set(choices[$0]).count < choices[$0].count }
        guard let answers, let numbers = answers.asNumbers(), let most = choices.map(\.count).max(), most > 1 else {
            return
        }
        // Answers count from 1 if none is 0.
        let first = numbers.contains(0) ? 0.0 : 1
        guard numbers.allSatisfy({ $0.isNaN || $0 <= Double(most) + 1 }) else { return }
        add(.noSuchChoice, table) { choices[$0].count > 1 && numbers[$0] - first >= Double(choices[$0].count) }
    }

    /// Each row's choices, without the letters in `A) 12` and `(b) 7` if all of them have theirs.
    static func choices(in table: Table, _ schema: ExampleSchema) -> [[[UInt8]]] {
        let columns = schema.input.filter { $0.role == .choices }.compactMap { table[$0.source] }.map {
            elements(of: $0)
        }
        return (0..<table.rowCount).map { row in
            let choices = columns.flatMap { $0[row] }.filter { !$0.isEmpty }
            let bare = zip(UInt8(ascii: "a")...UInt8(ascii: "z"), choices).compactMap { letter, choice -> [UInt8]? in
                let text = choice.drop { $0 == UInt8(ascii: "(") }
                guard text.count > 2, text.first! | 0x20 == letter, ").:".utf8.contains(text.dropFirst().first!) else {
                    return nil
                }
                return Array(text.dropFirst(2).drop { $0 == 0x20 })
            }
            return bare.count == choices.count ? bare : choices
        }
    }

    /// System messages come first, the user and the assistant take turns, and a tool answers a call.
    private static func areInOrder(_ turns: [ChatTurn]) -> Bool {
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
        var miscounted = Set(rows[.tagCount] ?? [])
        var broken = Set(rows[.tagSequence] ?? [])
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
        rows[.tagCount] = miscounted.sorted()
        rows[.tagSequence] = broken.sorted()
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
