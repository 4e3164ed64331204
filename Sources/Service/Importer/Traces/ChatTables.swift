internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Converts the spans of a file, or its inputs and outputs, to tables with a column of chats.
///
/// A file of traces is read twice: once for the `TraceIndex`, and once for the chats. The tables of a flat file keep its
/// other columns, and have an empty row for each row without a chat, so that errors name the rows of the file.
final class ChatTables {
    private struct Chat {
        let span: TraceSpan
        let turns: String
        let tools: String?
    }

    /// Whether the spans of one trace give one chat. Otherwise each row does.
    let isGrouped: Bool
    /// The name of the column of chats.
    let column: String
    /// Whether the rows of the tables are not those of the file.
    private(set) var isRenumbered = false
    private(set) var omissions = TraceOmissions()
    private let batches: TableBatches
    private let names: ImportColumns
    private var index = TraceIndex()
    private var remainingBatches: Int
    /// The numbers of spans and rows that have been converted.
    private var position = 0
    private var row = 0

    /// - Parameter maxBatches: How much of the file to read.
    init(_ input: ImportInput, isGrouped: Bool, column: String, maxBatches: Int = .max) throws(TableError) {
        var options = input.options
        options.displayName = input.name
        self.isGrouped = isGrouped
        self.column = column
        names = input.columns
        remainingBatches = maxBatches
        batches = try TableBatches(input.path, options: options)
        guard isGrouped else { return }
        let firstPass = try TableBatches(input.path, options: options)
        var (index, position) = (TraceIndex(), 0)
        for _ in 0..<maxBatches {
            guard let table = try firstPass.next() else { break }
            let spans = SpanTable(table)
            for row in 0..<table.rowCount {
                spans.forEachSpan(in: row) { values in
                    index.add(TraceSpan(values, isGrouped: true), at: position)
                    position += 1
                }
            }
        }
        self.index = index
    }

    /// Whether the file may have more than was read.
    var isTruncated: Bool { remainingBatches == 0 }

    /// Returns the next table, or nil at the end. Its rows may all be empty.
    func next() throws(TableError) -> Table? {
        guard remainingBatches > 0, let table = try batches.next() else { return nil }
        remainingBatches -= 1
        let spans = SpanTable(table)
        var chats: [Chat?] = []
        for index in 0..<table.rowCount {
            var found: [Chat] = []
            spans.forEachSpan(in: index) { values in
                if let chat = chat(of: TraceSpan(values, isGrouped: isGrouped)) { found.append(chat) }
                position += 1
            }
            if spans.isOTLP { chats += found } else { chats.append(found.first) }
            row += 1
        }
        isRenumbered = spans.isOTLP
        return self.table(of: chats, in: spans)
    }

    /// Returns the span's chat if that stands for its trace, and otherwise accounts for the span.
    private func chat(of span: TraceSpan) -> Chat? {
        let place: Message = span.trace.map { "trace \($0)" } ?? "row \(row + 1)"
        let chosen = span.trace.flatMap(index.chosenSpan)
        if let trace = span.trace, chosen == nil {
            if index.markReported(trace) { omissions.add(.emptyTrace, at: place) }
            return nil
        }
        let recorded = RecordedChat(span)
        if let trace = span.trace, let chosen, chosen.position != position, !chosen.isCutOff {
            let losesTools = !chosen.hasTools && (recorded == nil ? span.tools : recorded?.tools) != nil
            let losesInstructions = !chosen.hasInstructions && (recorded?.hasInstructions ?? (span.system != nil))
            if losesTools || losesInstructions, index.markReported(trace) { omissions.add(.otherSetup, at: place) }
        }
        guard let chat = recorded else {
            omissions.add(isGrouped ? .spanWithoutMessages : .emptyRow, at: place)
            return nil
        }
        if let chosen, chosen.position != position {
            let isCovered = chosen.isCutOff || chat.fingerprints.isSubset(of: chosen.fingerprints)
            if !isCovered { omissions.add(.earlierCall, at: place) }
            return nil
        }
        guard !chat.isCutOff else {
            omissions.add(.cutOff, at: place)
            return nil
        }
        omissions.add(.otherChoice, count: chat.otherChoices, at: place)
        omissions.add(.attachment, count: chat.attachments, at: place)
        if chat.hasUnknownInput { omissions.add(.unknownInput, at: place) }
        if span.input == nil { omissions.add(.missingInput, at: place) }
        if !chat.hasReply { omissions.add(.missingReply, at: place) }
        return Chat(span: span, turns: chat.json, tools: chat.tools)
    }

    private func table(of chats: [Chat?], in spans: SpanTable) -> Table {
        func cells(_ name: String, _ cell: (Chat) -> String?) -> Column {
            let texts = chats.map { $0.flatMap(cell) }
            return Column(
                name: name, storage: .utf8(UTF8Column(texts.map { $0 ?? "" })), validity: texts.map { $0 != nil })
        }
        let replaced = Set(spans.chatColumns + (isGrouped ? spans.attributeColumns : []) + [column])
        let kept = spans.table.columns.filter { !spans.isOTLP && !replaced.contains($0.name) }.map { other in
            let validity = chats.indices.map { chats[$0] != nil && !other.isNull($0) }
            return Column(name: other.name, storage: other.storage, validity: validity)
        }
        var added = [cells("tools", \.tools)]
        if isGrouped {
            let roles = ItemColumns(Table(columns: kept), names)
            if roles.id == nil { added.insert(cells("id", \.span.trace), at: 0) }
            if roles.group == nil { added.append(cells("group", \.span.conversation)) }
            added.append(cells("request_model", \.span.model))
        }
        // A column that the user chose must not depend on the batch.
        let chosen = [names.specified(.id), names.specified(.group)]
        added.removeAll { new in kept.contains { $0.name == new.name } || !new.hasValues && !chosen.contains(new.name) }
        // That the spans of OTLP lie under a key is no news.
        let notes = spans.table.notes.filter { !spans.isOTLP || $0.code != .part }
        var table = Table(columns: [cells(column, \.turns)] + added + kept, notes: notes)
        table.classLabels = spans.table.classLabels
        return table
    }
}
