internal import QuorumCore

/// A way in which an example breaks the rules of its shape.
enum ExampleFault: String, CaseIterable, Codable, Sendable {
    case noTarget = "no_target"
    case noChat = "no_chat"
    case roleOrder = "role_order"
    case equalAnswers = "equal_answers"
    case reversed
    case positiveIsNegative = "positive_is_negative"
    case tagCount = "tag_count"
    case tagSequence = "tag_sequence"
    case standsStill = "stands_still"
    case templateTokens = "template_tokens"
    case answerOffset = "answer_offset"
    case noSuchChoice = "no_such_choice"
    case repeatedChoice = "repeated_choice"
    case untranslated
    case callArguments = "call_arguments"
    case callWithoutResult = "call_without_result"
    case conflictingTags = "conflicting_tags"
    case conflictingChoice = "conflicting_choice"

    /// A series may rest for a while, as rain does, and some datasets of calls have no results at all.
    var onlyWarns: Bool { self == .standsStill || self == .callWithoutResult }

    /// What follows a number of rows.
    var phrase: Message {
        switch self {
        case .noTarget: "without a reply or other target"
        case .noChat: "that cannot be read as a chat"
        case .roleOrder: "with roles out of order"
        case .equalAnswers: "in which the chosen answer equals the rejected one"
        case .reversed: "whose preference is reversed in another row"
        case .positiveIsNegative: "with the positive among the negatives"
        case .tagCount: "with another number of tags than of tokens"
        case .tagSequence: "with an inside tag that continues nothing"
        case .standsStill: "in which the series stands still"
        case .templateTokens: "with a chat template's control tokens inside a message"
        case .answerOffset: "whose context does not have the answer at its offset"
        case .noSuchChoice: "whose answer is none of the choices"
        case .repeatedChoice: "with the same choice twice"
        case .callArguments: "with a tool call whose arguments are not valid JSON"
        case .callWithoutResult: "in which the chat goes on after a tool call without a result"
        case .conflictingTags: "whose sentence has other tags in another row"
        case .conflictingChoice: "whose question has the same choices but another answer in another row"
        case .untranslated: "whose translation is a copy of the source"
        }
    }
}

/// The cell in which an example has its fault.
struct FaultyCell: Codable {
    let column: String
    /// An excerpt around the fault.
    let quote: String
    /// What is at fault, to follow "such as" in a statement.
    @Stored var instance: Message?
}

extension FaultyCell {
    /// - Parameter part: The part of the text that is at fault, if not all of it.
    init(column: String, text: some Collection<UInt8>, around part: String? = nil) {
        let text = String(decoding: text, as: UTF8.self)
        self.init(
            column: column, quote: part.map { Excerpt.of(text, around: $0) } ?? Excerpt.of(text),
            instance: Message("'\(subject: part ?? text)'"))
    }
}
