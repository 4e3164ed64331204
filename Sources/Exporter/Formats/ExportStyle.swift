package import QuorumCore

/// Another way to write a format, for uses that the usual one does not suit.
package enum ExportStyle: String, Sendable, Codable, CaseIterable {
    case messages
    case emptyPrompts = "empty-prompts"
    case stringArguments = "string-arguments"
    case alternativeAnswers = "alternative-answers"
    case captions
    case chats

    package var summary: Message {
        switch self {
        case .messages: "write plain texts as chat messages, so that a chat model's template is applied"
        case .emptyPrompts: "keep pairs of chats that share no first turn, which DPO and KTO refuse"
        case .stringArguments: "write the arguments of tool calls as JSON text instead of objects"
        case .alternativeAnswers: "keep tasks with several spans, of which SQuAD counts any one as a full answer"
        case .captions: "cut subtitles into short cues at sentences, clauses and pauses"
        case .chats: "write the chats themselves instead of their labels, even if no condition chooses among them"
        }
    }

    package var formats: [ExportFormat] {
        let names: [String] =
            switch self {
            case .messages, .emptyPrompts: [PreferenceFormat.info.name]
            case .stringArguments: [ChatFormat.info.name, PreferenceFormat.info.name]
            case .alternativeAnswers: [SQuADFormat.info.name]
            case .captions: [SRTFormat.info.name, WebVTTFormat.info.name]
            case .chats: [ChatFormat.info.name]
            }
        return names.compactMap(ExportFormat.init(rawValue:))
    }
}
