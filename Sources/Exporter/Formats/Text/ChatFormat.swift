internal import QuorumCore
internal import ServiceRecords

/// Conversations for supervised fine-tuning, in which the assistant gives the preferred response or the label.
struct ChatFormat: FineTuningFormat {
    static let info = FormatInfo(
        name: "chat", title: "Chat messages",
        summary: "data/train.jsonl with messages, for supervised fine-tuning in TRL and Axolotl.",
        kinds: [.classification, .multilabel, .rating, .span, .pairwise, .ranking, .text], media: [.text],
        sharding: .perSplit,
        forms: .textsAndPictures)
    static var chatsVariant: (any DatasetFormat.Type)? { GradedChatFormat.self }

    let columns: [ExportColumn]

    static func skipReason(for example: Example) -> Message? {
        guard example.orderedTexts != nil else { return nil }
        guard let pair = PreferencePair(example) else { return "tie" }
        let hasPrompt = pair.conversation(endingIn: pair.chosen).dropLast().contains { !$0.content.isEmpty }
        return hasPrompt ? nil : "no prompt"
    }

    static func caveat(onWeightsOf turns: [ChatMessage]) -> Message? {
        guard turns.contains(where: { $0.others["weight"]?.integer == 0 }) else { return nil }
        return "a turn has the weight 0. OpenAI's fine-tuning does not learn it, but TRL does; with TRL, train on the "
            + "last reply only"
    }

    static func caveat(for example: Example) -> Message? {
        if let caveat = caveat(onWeightsOf: example.task.dialogue) { return caveat }
        let view = example.task.view
        if let caveat = view.promptCaveat, view.question?.kind == .text || view.question?.ordersOptions == true {
            return caveat
        }
        guard example.task.isTextAboutChat else { return nil }
        return "the chat already ends with the assistant, so the question follows as a user message. If the written "
            + "text should replace the last reply, import the chat without that reply"
    }

    static func turns(of example: Example) -> [ChatMessage] { messages(of: example, guidelines: "") }

    init(_ context: ExportContext) {
        let project = context.project
        let meaning =
            project.questions[0].ordersOptions
            ? "the prompt and the preferred response"
            : project.kind == .text
                ? "the dialogue and the text that was agreed on"
                : "the guidelines (`system`), the text (`user`) and its label (`assistant`)"
        let type = ChatMessage.trainingType(context)
        let messages = ExportColumn("messages", type, meaning) {
            ColumnValue(messages: Self.messages(of: $0.example, guidelines: project.guidelines), as: type)
        }
        columns = ([messages] + Self.images(context)).appending(Self.details(context))
    }

    /// The column of images, if any row has one.
    static func images(_ context: ExportContext) -> [ExportColumn] {
        let images = ExportColumn(
            "images", .list(of: .string), "the images of the first user message, relative to this folder"
        ) {
            .list($0.files.map { .string($0.path) })
        }
        return context.survey.hasFiles ? [images] : []
    }

    /// The texts of the options that the label lists by position, one a line.
    private static func chosenOptions(of example: Example) -> String? {
        guard let question = example.task.view.question, question.choosesOptions else { return nil }
        let options = example.task.fields.options(of: question)
        return QuestionSettings.positions(in: example.answer)
            .map { TaskFields.text(of: options[$0]) ?? options[$0].json }.joined(separator: "\n")
    }

    private static func messages(of example: Example, guidelines: String) -> [ChatMessage] {
        // The guidelines of a comparison say how to judge responses, not how to write them.
        if let pair = PreferencePair(example) { return pair.conversation(endingIn: pair.chosen) }
        let reply = ChatMessage(role: "assistant", content: chosenOptions(of: example) ?? example.answer)
        let (task, question) = (example.task, example.task.view.question)
        let instruction = [guidelines, question?.wording.question ?? ""].filter { !$0.isEmpty }.joined(
            separator: "\n\n")
        if task.isWrittenReply {
            // A picture without a text needs a request.
            return (task.view.context.isEmpty ? [ChatMessage(role: "user", content: instruction)] : task.dialogue) + [
                reply
            ]
        }
        if let question, task.isTextAboutChat {
            let request = ChatMessage(role: "user", content: instruction.isEmpty ? question.name : instruction)
            return task.dialogue + [request, reply]
        }
        let system = instruction.isEmpty ? [] : [ChatMessage(role: "system", content: instruction)]
        let text = task.fields.plainText(of: task.view.context, lettering: question?.options ?? [])
        return system + [ChatMessage(role: "user", content: text), reply]
    }
}
