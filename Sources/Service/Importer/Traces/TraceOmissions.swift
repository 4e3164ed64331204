internal import QuorumCore

/// Counts what the chats of a file leave out of its spans.
struct TraceOmissions {
    enum Reason: CaseIterable {
        case emptyTrace, emptyRow, cutOff, spanWithoutMessages, earlierCall, otherChoice, attachment
        case otherSetup, unknownInput, missingInput, missingReply
    }

    private var counts: [Reason: (count: Int, first: Message)] = [:]

    /// - Parameter place: Names the trace or the row.
    mutating func add(_ reason: Reason, count: Int = 1, at place: Message) {
        if count > 0 { counts[reason, default: (0, place)].count += count }
    }

    /// A line for each reason.
    var lines: [Message] {
        Reason.allCases.compactMap { reason in
            guard let (count, first) = counts[reason] else { return nil }
            let line = Self.line(reason, count)
            let placed: Message = count > 1 ? "\(line) (first in \(first))" : "\(line) (in \(first))"
            return placed
        }
    }

    private static func line(_ reason: Reason, _ count: Int) -> Message {
        switch reason {
        case .emptyTrace:
            "\(count) trace\(plural: count) left out: no span has messages; most instrumentations record "
                + "gen_ai.input.messages only after you turn on the capture of message content"
        case .emptyRow: "\(count) row\(plural: count) left out: no input and no output"
        case .cutOff:
            "\(count) chat\(plural: count) left out: the JSON of the messages is cut off; raise the limit on the length "
                + "of attributes where they are recorded"
        case .spanWithoutMessages: "\(count) span\(plural: count) without messages left out, such as the runs of tools"
        case .earlierCall:
            "\(count) earlier call\(plural: count) left out, with turns that the last call of the trace lacks"
        case .otherChoice: "\(count) alternative choice\(plural: count) left out: only the first reply is taken"
        case .attachment:
            "\(count) part\(plural: count) without text left out: a marker such as [image] stands in the chat"
        case .otherSetup:
            "\(count) chat\(plural: count) without the system instructions or the definitions of tools that another span "
                + "of the trace has"
        case .unknownInput: "\(count) input\(plural: count) kept as one text: no messages were found there"
        case .missingInput: "\(count) chat\(plural: count) with only a reply: the call has no input"
        case .missingReply: "\(count) chat\(plural: count) without a last reply: the call has no output"
        }
    }
}
