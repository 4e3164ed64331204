internal import QuorumCore

/// The chats that were graded, turn for turn, for supervised fine-tuning. It is the variant of `chat` without labels.
struct GradedChatFormat: FineTuningFormat {
    static let info = ChatFormat.info.holdingForms

    let columns: [ExportColumn]
    let notes: [String]

    static func skipReason(for example: Example) -> Message? { example.task.gradedChat.skipReason }

    static func caveats(for example: Example) -> [Message?] {
        let turns = example.task.gradedChat
        let ending: Message =
            "the chat ends with the user or a tool result, and is written whole. TRL learns that turn like the user's "
            + "others, unless assistant_only_loss is set. Trainers that need a reply at the end may refuse the row"
        return [
            ChatFormat.caveat(onWeightsOf: turns), turns.last?.role == "assistant" ? nil : ending,
            example.task.view.promptCaveat, turns.caveatOnPlaceholders, turns.caveatOnEmptyReplies,
        ]
    }

    static func turns(of example: Example) -> [ChatMessage] { example.task.gradedChat }

    init(_ context: ExportContext) {
        let type = ChatMessage.trainingType(context)
        let messages = ExportColumn("messages", type, "the chat that was graded, turn for turn") {
            ColumnValue(messages: $0.example.task.gradedChat, as: type)
        }
        columns = ([messages] + ChatFormat.images(context)).appending(Self.details(context))
        let conditions = context.options.filter.keep
        notes = [
            "Each row is a chat as it was imported. The labels are no part of the rows, and are in `lineage.jsonl`. "
                + (conditions.isEmpty
                    ? "The export does not choose among the version's chats by their labels."
                    : "The chats are those with \(Markdown.codeList(conditions)).")
        ]
    }
}
