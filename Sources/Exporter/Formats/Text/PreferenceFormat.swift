internal import QuorumCore
internal import ServiceRecords

/// Comparisons and corrections as `prompt`, `chosen` and `rejected`, for DPO and reward models.
///
/// The three are strings, unless a comparison was imported as messages or the style `messages` is chosen. Then
/// all rows use lists of messages.
struct PreferenceFormat: FineTuningFormat {
    static let info = FormatInfo(
        name: "preference", title: "Preference pairs",
        summary: "data/train.jsonl with prompt, chosen and rejected, for DPO in TRL and Axolotl.",
        kinds: [.pairwise, .ranking, .text],
        media: [.text], sharding: .perSplit, forms: .texts, splitsRankings: true)
    static var chatsVariant: (any DatasetFormat.Type)? { GradedPairFormat.self }

    let columns: [ExportColumn]
    let notes: [String]

    static func skipReason(for example: Example, styles: [ExportStyle]) -> Message? {
        guard let pair = PreferencePair(trainedOn: example) else { return "tie" }
        if example.task.view.question?.prefill != nil, let reason = pair.reasonToSkipCorrection { return reason }
        guard !styles.contains(.emptyPrompts), pair.isConversational || styles.contains(.messages) else { return nil }
        return pair.messages.prompt.contains { !$0.content.isEmpty } ? nil : "no prompt"
    }

    static func caveat(for example: Example) -> Message? { example.task.view.promptCaveat }

    static func turns(of example: Example) -> [ChatMessage] {
        PreferencePair(trainedOn: example).map(\.messages).map { $0.prompt + $0.chosen + $0.rejected } ?? []
    }

    static func obstacle(to question: QuestionSettings) -> Message? {
        if question.kind == .text { return question.prefill == nil ? Message("it corrects no field") : nil }
        return question.ordersOptions ? nil : "it ranks labels, which are no responses"
    }

    init(_ context: ExportContext) {
        columns = Self.pair(context).appending(Self.details(context))
        let corrections = "Each row pairs a corrected text, as `chosen`, with its original, as `rejected`."
        notes = context.project.kind == .text ? [corrections] : []
    }

    /// The columns `prompt`, `chosen` and `rejected`.
    static func pair(_ context: ExportContext) -> [ExportColumn] {
        let type = ChatMessage.trainingType(context)
        let isConversational =
            context.survey.hasConversationalPairs || context.options.styles?.contains(.messages) == true
        func column(
            _ name: String, _ meaning: String, text: @escaping @Sendable (PreferencePair) -> String,
            messages: @escaping @Sendable (PreferencePair) -> [ChatMessage]
        ) -> ExportColumn {
            ExportColumn(name, isConversational ? type : .string, meaning) { record in
                guard let pair = PreferencePair(trainedOn: record.example) else { return .null }
                return isConversational ? ColumnValue(messages: messages(pair), as: type) : .string(text(pair))
            }
        }
        return [
            column("prompt", "the prompt of both responses", text: { $0.prompt }, messages: { $0.messages.prompt }),
            column("chosen", "the preferred response", text: { $0.chosen }, messages: { $0.messages.chosen }),
            column("rejected", "the other response", text: { $0.rejected }, messages: { $0.messages.rejected }),
        ]
    }
}
