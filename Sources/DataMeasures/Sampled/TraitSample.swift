internal import CoreAlgorithms
internal import DatasetReader
internal import QuorumCore
internal import RowAnalysis
internal import TableIO

/// Evenly spaced rows of a split with the traits of their cells. A chat has a pair of cells for each of its exchanges.
struct TraitSample {
    /// A part of the examples, or a column.
    struct Source {
        let column: String
        /// The file's column.
        let name: String
        /// What a sentence calls it.
        let title: Message
        /// Who says it, if the column holds chats.
        var speaker: ChatTurn.Speaker?
        /// Whether a model reads it or learns it. The others can only explain a finding.
        var isUsed = true
        var role: ExamplePart.Role?
        /// Whether a cell has several texts, such as all accepted answers. Splits often differ in how many.
        var isList = false
    }

    /// The thresholds of the comparisons were chosen for this size.
    static let maxCells = 3000
    private static let maxExchangesPerChat = 10

    let split: Int
    let sources: [Source]
    /// The row of each cell.
    private(set) var rows: [Int]
    private(set) var columns: [TraitColumn] = []
    private let table: Table

    /// - Parameters:
    ///   - range: The rows to sample from.
    ///   - maxCells: Nil for every row of the range, and every exchange of a chat.
    ///   - base: The sample whose columns decide which are texts.
    ///   - sources: The columns to read, if not all.
    init(
        _ data: MeasuredData, split: Int, range: Range<Int>, maxCells: Int?, like base: TraitSample?,
        sources chosen: [Source]? = nil
    ) {
        let table = data.splits[split].table
        self.split = split
        self.table = table
        sources =
            chosen
            ?? Self.sources(data).filter {
                data.outline.type(of: $0.column, in: split) != .binary && table[$0.column] != nil
            }
        rows = Self.spaced(range, limit: maxCells ?? .max)
        var exchanges: [Exchange] = []
        if let chats = sources.first(where: { $0.speaker != nil }).map({ table[$0.column]!.asText() }) {
            let perChat = maxCells == nil ? .max : Self.maxExchangesPerChat
            func read(_ rows: [Int]) -> [Exchange] {
                chats.withCells { cells in
                    rows.flatMap { Exchange.all(in: cells[scattered: $0], row: $0).prefix(perChat) }
                }
            }
            if let maxCells {
                let trial = Self.spaced(range, limit: 100)
                rows = Self.spaced(range, limit: maxCells * trial.count / max(1, trial.count, read(trial).count))
            }
            exchanges = read(rows)
            rows = exchanges.map(\.row)
        }
        columns = sources.map { [rows] source in
            let isLabel = source.column == data.labelColumn
            let isText = base?.column(like: source)?.isText
            if let speaker = source.speaker {
                return TraitColumn(source.title.text, texts: exchanges.map { $0[speaker] }, isText: isText)
            }
            let column = table[source.column]!
            if isText != true, let numbers = column.asNumbers(rows) {
                return TraitColumn(
                    source.title.text, numbers: numbers, maxCategories: isLabel ? BlockSearch.maxClasses : nil)
            }
            let texts = column.rows(rows).asText().withCells { cells in rows.indices.map { Array(cells[$0]) } }
            return TraitColumn(source.title.text, texts: texts, isText: isText)
        }
    }

    func column(like source: Source) -> TraitColumn? { columns.first { $0.name == source.title.text } }

    /// The rows of the whole split with a text that meets a condition, and the first of those texts.
    func rows(of source: Source, quoting limit: Int, where isIncluded: ([UInt8]) -> Bool) -> (
        rows: [Int], texts: [[UInt8]]
    ) {
        var quoted: [[UInt8]] = []
        let found = table[source.column]!.asText().withCells { cells in
            (0..<table.rowCount).filter { row in
                let texts = source.speaker.map { speaker in Exchange.all(in: cells[row], row: row).map { $0[speaker] } }
                guard let text = (texts ?? [Array(cells[row])]).first(where: isIncluded) else { return false }
                if quoted.count < limit { quoted.append(text) }
                return true
            }
        }
        return (found, quoted)
    }

    /// A sampled cell as an example in a report.
    func example(_ cell: Int, of column: Int, _ data: MeasuredData) -> ReportValue {
        let source = sources[column]
        let text =
            columns[column].texts.isEmpty
            ? Array((table[source.column]!.text(rows[cell]) ?? "").utf8) : columns[column].texts[cell]
        return example(text, of: source, row: rows[cell], data)
    }

    /// - Parameter marks: The quote is cut around the first of these that the text has.
    func example(_ text: [UInt8], around marks: [[UInt8]] = [], of source: Source, row: Int, _ data: MeasuredData)
        -> ReportValue
    {
        let members = data.example(split: split, row: row)
        guard source.column != data.labelColumn else { return .object(members) }
        let whole = String(decoding: text, as: UTF8.self)
        let mark = marks.first { text.contains($0) }.map { String(decoding: $0, as: UTF8.self) }
        let quote = mark.map { Excerpt.of(whole, around: $0) } ?? Excerpt.of(whole)
        return ReportValue(members, adding: ["column": .text(source.name), "value": .text(quote)])
    }

    /// One row from each of equal stretches. Its place varies, so that a fault in every tenth row is not missed.
    private static func spaced(_ rows: Range<Int>, limit: Int) -> [Int] {
        guard rows.count > limit else { return Array(rows) }
        return (0..<limit).map { index in
            let stretch = rows.part(index, of: limit)
            return stretch.lowerBound + Int(ByteHash.hash(word: UInt64(index), seed: 0) >> 32) % stretch.count
        }
    }

    private static func sources(_ data: MeasuredData) -> [Source] {
        let parts = data.schema.parts.filter {
            ![.picture, .tags, .opening].contains($0.role) && $0.reading != .attachments
        }
        let chat = parts.first { $0.reading == .prompts && data.schema.shape == .chat }?.source
        let ofParts = parts.map { part in
            let speaker: ChatTurn.Speaker? =
                part.source != chat
                ? nil : part.reading == .prompts ? .user : part.reading == .replies ? .assistant : nil
            return Source(
                column: speaker == nil ? part.column : part.source, name: part.source, title: part.title,
                speaker: speaker,
                isUsed: part.role != .system, role: part.role,
                isList: speaker == nil && part.role != .tokens && data.schema.shape != .translation
                    && data.splits[data.trainingSplit].table[part.source]?.isNested == true)
        }
        let results =
            chat.map { [Source(column: $0, name: $0, title: "the tools' results in '\($0)'", speaker: .tool)] } ?? []
        let taken = Set(data.schema.parts.map(\.source)).union(data.outline.bookkeeping)
        let used = Set(
            data.outline.comparedColumns + data.textColumns + data.schema.targetColumns
                + [data.labelColumn].compactMap(\.self))
        return ofParts + results
            + data.outline.splits[data.trainingSplit].columnNames.filter { !taken.contains($0) }.map {
                Source(
                    column: $0, name: $0, title: "'\($0)'", isUsed: used.contains($0),
                    isList: data.splits[data.trainingSplit].table[$0]?.isNested == true)
            }
    }
}

/// A reply, with the user's message that it answers.
private struct Exchange {
    let row: Int
    var asked: [UInt8] = []
    var answered: [UInt8] = []
    /// What the last tool returned before the reply.
    var result: [UInt8] = []

    subscript(speaker: ChatTurn.Speaker) -> [UInt8] { speaker == .user ? asked : speaker == .tool ? result : answered }

    static func all(in cell: UnsafeRawBufferPointer, row: Int) -> [Exchange] {
        var exchanges: [Exchange] = []
        for turn in ChatMessages(inChatColumn: cell)?.turns ?? [] {
            if turn.speaker == .user {
                exchanges.append(Exchange(row: row, asked: turn.text))
            } else if turn.speaker == .tool, !exchanges.isEmpty {
                exchanges[exchanges.count - 1].result = turn.allText
            } else if turn.speaker == .assistant, !turn.callsTool {
                if exchanges.last?.answered.isEmpty != true { exchanges.append(Exchange(row: row)) }
                exchanges[exchanges.count - 1].answered = turn.text
            }
        }
        return exchanges
    }
}

extension MeasuredData {
    func traitSample(_ split: Int) -> TraitSample {
        if let sample = traitSamples[split] { return sample }
        let sample = TraitSample(
            self, split: split, range: 0..<splits[split].rowCount, maxCells: TraitSample.maxCells,
            like: split == trainingSplit ? nil : traitSample(trainingSplit))
        traitSamples[split] = sample
        return sample
    }
}

extension Range<Int> {
    /// Returns one of `parts` ranges of nearly equal length that divide this one.
    func part(_ index: Int, of parts: Int) -> Range<Int> {
        lowerBound + index * count / parts..<lowerBound + (index + 1) * count / parts
    }
}

extension Trait {
    /// What several cells do, such as `contain a capital`.
    var phrase: Message {
        switch self {
        case .empty: "are empty"
        case .wholeNumber: "are whole numbers"
        case .number(let value): "are \(subject: Wording.number(value))"
        case .equals(let text): "are \(quoting: text)"
        case .begins(let text): "begin with \(quoting: text)"
        case .ends(let text): "end with \(quoting: text)"
        case .contains(let one): "contain \(one.phrase)"
        case .pair(let one, let next): "contain \(one.phrase) followed by \(next.phrase)"
        case .first(let one): "begin with \(one.phrase)"
        case .last(let one): "end with \(one.phrase)"
        }
    }
}

extension Message.StringInterpolation {
    /// A text from the data as a subject in double quotation marks, because sentences often contain apostrophes.
    mutating func appendInterpolation(quoting text: [UInt8]) {
        appendInterpolation(Message("\"\(subject: String(decoding: text, as: UTF8.self))\""))
    }
}
