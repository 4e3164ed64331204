internal import QuorumCore

/// A reply that meets the filter's conditions and one that does not, from two tasks with one prompt. It is the variant
/// of `preference` for projects that grade each reply by itself.
struct GradedPairFormat: FineTuningFormat {
    static let info = PreferenceFormat.info.holdingForms

    let columns: [ExportColumn]
    let notes: [String]

    static func skipReason(for example: Example) -> Message? {
        example.rejected == nil ? example.task.gradedChat.skipReason ?? "no partner" : nil
    }

    static func caveats(for example: Example) -> [Message?] {
        let pair = PreferencePair(trainedOn: example)?.messages
        let goesOn = pair.map { ($0.chosen + $0.rejected).contains { $0.role != "assistant" } } == true
        let warning: Message =
            "the chats go on after they first differ, so the replies include turns of the user or of tools. TRL's DPO "
            + "scores those turns too"
        return [
            goesOn ? warning : nil, example.task.view.promptCaveat,
            pair.flatMap { ($0.prompt + $0.chosen + $0.rejected).caveatOnPlaceholders },
            example.task.gradedChat.caveatOnEmptyReplies,
        ]
    }

    static func turns(of example: Example) -> [ChatMessage] { PreferenceFormat.turns(of: example) }

    init(_ context: ExportContext) {
        let partner = ExportColumn("rejected_id", .string, "the ID of the example that `rejected` comes from") {
            ColumnValue($0.example.rejected?.key)
        }
        columns = (PreferenceFormat.pair(context) + [partner]).appending(Self.details(context))
        notes = [
            "Each row pairs two tasks of one split. `chosen` has \(Markdown.codeList(context.options.filter.keep)), and "
                + "`rejected` has another label. Nobody compared the two. `prompt` is what both share, and no task is "
                + "in two rows.",
            "`id`, `group` and the votes are those of `chosen`. A row counts as a model's if either label is. "
                + "`lineage.jsonl` traces both tasks, and the measurements below count both.",
        ]
    }
}
