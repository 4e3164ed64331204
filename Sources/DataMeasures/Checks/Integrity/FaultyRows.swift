internal import CoreAlgorithms
internal import DatasetReader
internal import QuorumCore
internal import TableIO
internal import TextSimilarity

/// The rows of one split that have each fault, as far as a row alone shows it.
struct FaultyRows {
    private(set) var rows: [ExampleFault: [Int]] = [:]
    /// For the first rows with each fault, the cell that shows the fault, if one does.
    private(set) var cells: [ExampleFault: [Int: FaultyCell]] = [:]
    /// The rows with a tag that continues nothing, by column. `rows` has none, because some schemes allow such tags.
    private var brokenSpans: [String: [Int]] = [:]
    private var brokenSpanCells: [String: [Int: FaultyCell]] = [:]
    /// By column, the number of tags that open a span, minus those that continue nothing. It is negative for the IOB1
    /// scheme, in which most spans begin with an inside tag.
    private(set) var tagBalance: [String: Int] = [:]
    /// By column, the number of answers that could not be compared with their choices.
    private(set) var undecodableAnswers: [String: Int] = [:]

    /// The number of rows with each fault whose cells are kept.
    private let cellLimit: Int

    /// The tokens that templates put around messages. A trainer adds them, so a message that has them ends early.
    private static let controlTokens = [
        "<|im_start|>", "<|im_end|>", "<|eot_id|>", "<|start_header_id|>", "<|endoftext|>", "<start_of_turn>",
        "<end_of_turn>", "[/INST]",
    ]

    /// - Parameter questions: Nil unless the examples are multiple-choice questions.
    init(
        _ table: Table, schema: ExampleSchema, questions: ChoiceQuestions?, notation: TargetNotation, cellLimit: Int,
        threads: Int
    ) {
        self.cellLimit = cellLimit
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
        if let chats, let source = schema.input.first(where: { $0.reading == .prompts })?.source {
            for fault in [ExampleFault.noChat, .roleOrder, .templateTokens, .callArguments] {
                quote(fault) { row in chats.withCells { Self.cell(showing: fault, inChat: $0[row], column: source) } }
            }
        }
        if schema.shape == .preference {
            UTF8Column.withCells(targets) { answers in
                add(.equalAnswers, table) { row in
                    TextNormaliser.areEqual(answers[0][row], answers[1][row])
                        && TextNormaliser.withNormalised(answers[0][row]) { !$0.isEmpty }
                }
            }
            quote(.equalAnswers) { FaultyCell(column: required[0].source, text: targets[0].cell($0)) }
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
            func negativePositive(_ row: Int) -> [UInt8]? {
                positives[row].first { text in !text.isEmpty && negatives.contains { $0[row].contains(text) } }
            }
            add(.positiveIsNegative, table) { negativePositive($0) != nil }
            quote(.positiveIsNegative) { FaultyCell(column: positive.name, text: negativePositive($0)!) }
        }
        if let questions { findChoiceFaults(questions, notation.answers, table, schema) }
        let contexts = schema.input.filter { $0.reading == .cell }.compactMap { table[$0.source] }
        if let answers = schema.part(.response).flatMap({ table[$0.source] }), !contexts.isEmpty {
            findWrongOffsets(answers, contexts: contexts)
        }
        if let tokens = schema.part(.tokens) {
            var counts: [Int] = []
            table[tokens.source]!.forEachList(areWords: true) { counts.append($1.count) }
            for column in schema.target.compactMap({ table[$0.source] }) {
                findTagFaults(column, notation.tags[column.name] ?? TagNotation(), tokenCounts: counts)
            }
        }
    }

    /// Returns the rows with the broken spans of these columns as a fault.
    func countingBrokenSpans(in columns: [String]) -> FaultyRows {
        var faulty = self
        faulty.rows[.tagSequence] = Set(columns.flatMap { brokenSpans[$0] ?? [] }).sorted()
        faulty.quote(.tagSequence) { row in columns.lazy.compactMap { brokenSpanCells[$0]?[row] }.first }
        return faulty
    }

    private mutating func add(_ fault: ExampleFault, _ table: Table, where isFaulty: (Int) -> Bool) {
        rows[fault] = (0..<table.rowCount).filter(isFaulty)
    }

    /// Keeps the cells of the first rows with a fault.
    private mutating func quote(_ fault: ExampleFault, cell: (_ row: Int) -> FaultyCell?) {
        for row in rows[fault, default: []].prefix(cellLimit) { cells[fault, default: [:]][row] = cell(row) }
    }

    private mutating func findWrongOffsets(_ answers: Column, contexts: [Column]) {
        let wrong = AnswerOffsets.wrongAnswers(answers, contexts: contexts)
        rows[.answerOffset] = wrong.map(\.row)
        for (row, text, start) in wrong.prefix(cellLimit) {
            cells[.answerOffset, default: [:]][row] = FaultyCell(
                column: answers.name, quote: Excerpt.of(answers.text(row) ?? "", around: text),
                instance: Message("'\(subject: text)' at offset \(start)"))
        }
    }

    // MARK: - Chats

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
        let isInOrder = chat.turns.contains { $0.speaker == .user } && firstTurnsOutOfOrder(chat.turns) == nil
        return (isInOrder ? [] : [.roleOrder])
            + (chat.turns.contains { controlToken(in: $0.text) != nil } ? [.templateTokens] : [])
            + (chat.turns.contains(where: \.callsTool) ? ToolCalls.faults(in: chat.turns) : [])
    }

    private static func cell(showing fault: ExampleFault, inChat cell: UnsafeRawBufferPointer, column: String)
        -> FaultyCell?
    {
        guard let turns = ChatMessages(inChatColumn: cell)?.turns else {
            return cell.isEmpty ? nil : FaultyCell(column: column, text: cell)
        }
        switch fault {
        case .roleOrder:
            return firstTurnsOutOfOrder(turns).map { previous, turn in
                FaultyCell(
                    column: column, quote: Excerpt.of(String(decoding: turn.allText, as: UTF8.self)),
                    instance: Message(
                        "'\(subject: turn.speaker.rawValue)' after '\(subject: previous.speaker.rawValue)'"))
            }
        case .templateTokens:
            return turns.lazy.compactMap { turn in
                controlToken(in: turn.text).map { FaultyCell(column: column, text: turn.text, around: $0) }
            }.first
        case .callArguments: return ToolCalls.brokenArguments(in: turns).map { FaultyCell(column: column, text: $0) }
        default: return nil
        }
    }

    /// Returns a control token that the text has. A token in backticks is being talked about.
    private static func controlToken(in text: [UInt8]) -> String? {
        text.withUnsafeBytes { bytes in
            controlTokens.first { !bytes.ranges(ofMarker: $0).isEmpty && bytes.ranges(ofMarker: "`").isEmpty }
        }
    }

    /// Returns the first two turns that break the order: system messages come first, the user and the assistant take
    /// turns, and a tool answers a call.
    private static func firstTurnsOutOfOrder(_ turns: [ChatTurn]) -> (ChatTurn, ChatTurn)? {
        zip(turns, turns.dropFirst()).first { previous, turn in
            switch turn.speaker {
            case .system: previous.speaker != .system
            case .user: previous.speaker == .user
            case .assistant:
                previous.speaker == .assistant && !previous.text.isEmpty && !previous.callsTool && !turn.callsTool
            case .tool: previous.speaker != .assistant && previous.speaker != .tool
            case .other: false
            }
        }
    }

    // MARK: - Choices

    private mutating func findChoiceFaults(
        _ questions: ChoiceQuestions, _ notation: AnswerNotation, _ table: Table, _ schema: ExampleSchema
    ) {
        let column = schema.input.filter { $0.role == .choices }.map(\.source).joined(separator: ", ")
        func list(_ row: Int) -> [UInt8] { Array(questions.choices[row].joined(separator: " | ".utf8)) }
        func repeatedChoice(_ row: Int) -> [UInt8]? {
            var seen: Set<[UInt8]> = []
            return questions.choices[row].first { !$0.isEmpty && !seen.insert($0).inserted }
        }
        add(.repeatedChoice, table) { repeatedChoice($0) != nil }
        quote(.repeatedChoice) {
            FaultyCell(column: column, text: list($0), around: String(decoding: repeatedChoice($0)!, as: UTF8.self))
        }
        add(.noSuchChoice, table) { questions.answer($0, in: notation) == .noSuchChoice }
        quote(.noSuchChoice) { row in
            let answer = questions.answerColumn.flatMap { table[$0]?.text(row) } ?? ""
            return FaultyCell(
                column: column, quote: Excerpt.of(String(decoding: list(row), as: UTF8.self)),
                instance: Message("'\(subject: answer)' with \(count: questions.choices[row].count) choices"))
        }
        if let name = questions.answerColumn {
            undecodableAnswers[name] = (0..<table.rowCount).count { questions.answer($0, in: notation) == .undecodable }
        }
    }

    // MARK: - Tags

    private mutating func findTagFaults(_ column: Column, _ notation: TagNotation, tokenCounts: [Int]) {
        var miscounted: [Int] = []
        var broken: [Int] = []
        var balance = 0
        column.forEachList(areWords: true) { row, tags in
            func line(_ tags: ArraySlice<[UInt8]>) -> String {
                String(decoding: Array(tags.joined(separator: [0x20])), as: UTF8.self)
            }
            if !tags.isEmpty, tags.count != tokenCounts[row] {
                if miscounted.count < cellLimit {
                    cells[.tagCount, default: [:]][row] = FaultyCell(
                        column: column.name, quote: Excerpt.of(line(tags[...])),
                        instance: Message(
                            "\(count: tags.count) tag\(plural: tags.count) for \(count: tokenCounts[row]) token\(plural: tokenCounts[row])"
                        ))
                }
                miscounted.append(row)
            }
            let spans = tags.map(notation.decode)
            let strays = spans.indices.filter {
                spans[$0]?.continuesNothing(after: $0 > 0 ? spans[$0 - 1] : nil) == true
            }
            balance += spans.count { $0?.opensSpan == true } - strays.count
            guard let stray = strays.first else { return }
            if broken.count < cellLimit {
                brokenSpanCells[column.name, default: [:]][row] = FaultyCell(
                    column: column.name, text: line(tags[...]).utf8, around: line(tags[max(0, stray - 1)...stray]))
            }
            broken.append(row)
        }
        rows[.tagCount] = Set(rows[.tagCount, default: []] + miscounted).sorted()
        brokenSpans[column.name] = broken
        tagBalance[column.name] = balance
    }

    /// The elements of each cell. A plain text is one element.
    private static func elements(of column: Column) -> [[[UInt8]]] {
        var elements: [[[UInt8]]] = []
        column.forEachList { elements.append($1) }
        return elements
    }
}
