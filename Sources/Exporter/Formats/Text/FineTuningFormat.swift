internal import QuorumCore
internal import ServiceRecords

/// A format for fine-tuning language models with TRL or Axolotl: one JSON Lines file per split.
protocol FineTuningFormat: DatasetFormat {
    var columns: [ExportColumn] { get }
    /// Paragraphs for the card that say what the rows are, if the columns do not.
    var notes: [String] { get }
}

extension FineTuningFormat {
    var notes: [String] { [] }

    var layout: FormatLayout {
        FormatLayout(
            mediaType: "application/jsonlines", columns: columns, dataFilesPattern: { filePath(of: $0) },
            loadedFields: columns.map(\.field), tablePattern: { filePath(of: $0) }, notes: notes)
    }

    func path(of shard: PlannedShard) -> String { filePath(of: shard.split) }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        let rows = JSONLinesWriter(columns: columns, file: try folder.create(path(of: shard)))
        return ExampleFileWriter(index: rows, folder: folder) { $0.files.map { (path: $0.path, content: $0.bytes) } }
    }

    /// The columns that follow the messages: their tools, and others under names that trainers ignore.
    static func details(_ context: ExportContext) -> [ExportColumn] {
        let winner = ExportColumn("winner", .string, "which text of the original pair was preferred: `a` or `b`") {
            .string($0.example.label.label)
        }
        // As records, the parameters of different tools would be merged into one type on loading.
        let tools = ExportColumn("tools", .string, "the tools that the assistant may call, as JSON text") {
            ColumnValue($0.example.tools)
        }
        var columns = context.survey.hasTools ? [tools] : []
        if context.project.kind.hasTextPair { columns.append(winner) }
        columns += ["id", "group", "agreement", "support", "votes", LabelSource.column].compactMap {
            context.schema[$0]
        }
        columns += (context.schema.comments + context.schema.extras).map {
            reservedNames.contains($0.name) ? $0.renamed("imported_" + $0.name) : $0
        }
        return columns
    }
}

/// TRL infers the type of a dataset from these columns, or passes them to the model.
private let reservedNames: Set<String> = [
    "messages", "conversations", "prompt", "completion", "chosen", "rejected", "label", "labels", "input_ids", "image",
    "images", "margin", "tools", "chat_template_kwargs", "assistant_masks", "completion_mask", "seq_lengths",
    "prompt_ids",
    "completion_ids", "chosen_ids", "rejected_ids", "chosen_input_ids", "rejected_input_ids", "KL_completion_ids",
    "ref_logps", "ref_KL_logps", "ref_chosen_logps", "ref_rejected_logps",
]

private func filePath(of split: Split) -> String { "data/\(split.rawValue).jsonl" }
