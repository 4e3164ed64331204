internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

extension ImportFormat {
    /// OTLP, or a flat table of spans. Each trace gives one chat.
    static let traces = chats(name: "traces", title: "traces", isGrouped: true)

    /// A table whose input and output hold messages. Each row gives one chat.
    static let exchanges = chats(name: "input-output", title: "inputs and outputs with messages", isGrouped: false)

    private static let defaultColumn = "messages"
    /// The number of rows that decide whether a table holds messages.
    private static let maxProbedRows = 200

    private static func chats(name: String, title: Message, isGrouped: Bool) -> ImportFormat {
        var format = ImportFormat(name: name, title: title) { input, _ in
            input.firstRows.map { isGrouped ? holdsTraces(SpanTable($0)) : holdsExchanges(SpanTable($0)) } == true
        } open: { input, context in
            let tables = try ChatTables(
                input, isGrouped: isGrouped, column: chatColumn(input, context),
                maxBatches: context.isPreview ? TableStart.maxBatches : .max)
            return TableItemReader(tables, input, context)
        }
        format.suits = { needsChats($0, $1, isGrouped: isGrouped) }
        return format
    }

    private static func firstSpans(of spans: SpanTable, isGrouped: Bool) -> [TraceSpan] {
        var first: [TraceSpan] = []
        for row in 0..<min(spans.table.rowCount, maxProbedRows) {
            spans.forEachSpan(in: row) { first.append(TraceSpan($0, isGrouped: isGrouped)) }
        }
        return first
    }

    private static func holdsTraces(_ spans: SpanTable) -> Bool {
        spans.isOTLP
            || firstSpans(of: spans, isGrouped: true).contains { span in
                span.trace != nil
                    && (span.kind == .modelCall || span.followsConventions || RecordedChat(span) != nil)
            }
    }

    private static func holdsExchanges(_ spans: SpanTable) -> Bool {
        let rows = firstSpans(of: spans, isGrouped: false)
        let chats = rows.compactMap(RecordedChat.init)
        return rows.contains { $0.input != nil } && rows.contains { $0.output != nil }
            && 2 * chats.count(where: \.hasMessages) >= max(chats.count, 1)
    }

    /// Returns whether the project needs the file's chats, because the columns do not fill its form as they are.
    private static func needsChats(_ input: ImportInput, _ context: ImportContext, isGrouped: Bool) -> Bool {
        guard let table = input.firstRows else { return false }
        guard context.store != nil || !context.isPreview else {
            return !PartNames.chats.contains { table[$0] != nil }
        }
        let columns = FormColumns(table, context.project.form, input.columns)
        guard let missing = columns.missingField else { return false }
        guard context.settings.subject != .items else { return missing.type == .chat || isGrouped }
        // Answers that name their items need no content, and a trace may have several.
        let namesItems = columns.roles.id != nil || columns.roles.taskReference != nil
        return missing.type == .chat && !isGrouped && !namesItems
    }

    /// Returns the name under which the form looks for its chat.
    ///
    /// - Throws: If the form has no chat.
    private static func chatColumn(_ input: ImportInput, _ context: ImportContext) throws(ImportError) -> String {
        guard context.store != nil || !context.isPreview else { return defaultColumn }
        let form = context.project.form
        let chats = form.fields.filter { $0.type == .chat && !$0.isList }
        guard let field = chats.first(where: { input.firstRows?[$0.name] == nil }) ?? chats.first else {
            throw ImportError(
                "invalid", input.path,
                "it holds chats, and the project has no field of the type chat; add one, or start a new project from "
                    + "this file")
        }
        return input.columns.column(of: field, in: form) == defaultColumn ? defaultColumn : field.name
    }
}
