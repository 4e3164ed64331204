internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

extension ImportFormat {
    static let tools = LabelingTool.allCases.map(tool)

    package static let doccano = tool(.doccano)

    static let conll = ImportFormat(name: "conll", title: "a CoNLL file") { input, _ in
        CoNLLFile.hasExtension(input.path) || CoNLLFile.hasEntityTags(input.start)
    } open: { input, context in
        let table = try CoNLLFile.read(input.path, encoding: context.settings.tables.encoding)
        return try await reader(of: table, from: .tokens, named: "conll", input, context)
    }

    private static func tool(_ tool: LabelingTool) -> ImportFormat {
        ImportFormat(name: tool.rawValue, title: tool.title) { input, subject in
            input.tool(holding: subject) == tool
        } open: { input, context in
            guard case .preview = context.pass else {
                let table = try TableReader.read(input.path, options: context.settings.tables, threads: 1)
                return try await reader(of: table, from: tool, named: tool.rawValue, input, context)
            }
            let start = try TableStart(TableBatches(input.path, options: context.settings.tables), path: input.path)
            return try ExportReader(start.table, from: tool, input, context, isWhole: start.isWhole)
        }
    }

    private static func reader(
        of table: Table, from tool: LabelingTool, named name: String, _ input: ImportInput, _ context: ImportContext
    ) async throws -> sending any ItemReader {
        var recordings = RecordingIndex([])
        if let store = context.store, context.project.medium != .text {
            recordings = try await store.sources.recordings(in: context.project.id)
        }
        return try ExportReader(table, from: tool, named: name, input, context, recordings: recordings)
    }
}

extension ImportInput {
    /// The tool that wrote the file, unless the import asks for something that only a plain table can give.
    func tool(holding subject: ImportSubject) -> LabelingTool? {
        guard let table = firstRows, let tool = LabelingTool(detectedIn: table) else { return nil }
        let found = ItemColumns(table, columns)
        guard tool.namesAnnotators else {
            let asksForOtherLabels = tool == .tokens && found.text != nil && kind ?? .span != .span
            return found.prediction == nil && found.scores == nil && !asksForOtherLabels ? tool : nil
        }
        // A flat export can give one of its columns as gold or predictions.
        return subject == .items || subject == .annotations || table["data"] != nil ? tool : nil
    }
}
