import QuorumCore
package import ServiceRecords

/// The reason that a chat model writes before its answer.
enum ChatReason {
    /// The name of its member in the object that the model answers with.
    static let field = "reason"
    /// In characters. A server that enforces the schema ends the reason there, so a small model cannot go on forever.
    static let maxLength = 600
    /// A fixed limit below this many tokens leaves no room for a reason.
    fileprivate static let minOutputLimit = 256
    /// Without this note, a reason that praises "the first" text would seem to contradict its verdict.
    private static let reversalNote = "[The model saw the options in reverse order.] "

    /// Asks for the reason.
    ///
    /// - Parameter form: Its first comment question, if any, says what people would explain.
    static func request(for form: Form) -> String {
        let request = "Its first member \(field.quoted) gives the evidence for your answer in one to three sentences."
        let comment = form.questions.first { !$0.isVoted && !$0.isRetired && !$0.wording.question.isEmpty }
        return comment.map { "\(request) People explain theirs under \($0.wording.question.quoted)." } ?? request
    }

    /// Returns the reason in a model's output, or nil if the model gave none.
    static func reason(in output: [UInt8], isReversed: Bool) -> PredictionReason? {
        guard let reason = AnswerField(named: field, in: output)?.value.text.flatMap(PredictionReason.init) else {
            return nil
        }
        return isReversed ? PredictionReason(reversalNote + reason.text) : reason
    }
}

extension ModelSettings {
    /// Decides whether a chat model writes reasons. Call it after setting the limits.
    ///
    /// - Parameter choice: nil asks for reasons, unless `limits.maxTokens` leaves no room for one.
    package mutating func askForReasons(_ choice: Bool?) {
        asksForReasons = api == .chat && (choice ?? ((limits.maxTokens ?? .max) >= ChatReason.minOutputLimit))
    }
}
