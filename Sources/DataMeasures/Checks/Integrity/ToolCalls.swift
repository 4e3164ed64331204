internal import QuorumCore
internal import TableIO

/// The rules for the tool calls of a chat.
enum ToolCalls {
    static func faults(in turns: [ChatTurn]) -> [ExampleFault] {
        (brokenArguments(in: turns) != nil ? [.callArguments] : []) + (lacksResult(turns) ? [.callWithoutResult] : [])
    }

    /// Returns the first arguments of a call that are not valid JSON.
    static func brokenArguments(in turns: [ChatTurn]) -> [UInt8]? {
        // In ShareGPT's layout, the text of the message is the call.
        turns.filter(\.callsTool).flatMap { $0.calls.isEmpty ? [$0.text] : $0.calls.map(\.arguments) }.first(
            where: isBrokenJSON)
    }

    /// Some tools take plain text, such as code.
    private static func isBrokenJSON(_ text: [UInt8]) -> Bool {
        guard text.first(where: { $0 > 0x20 }) == UInt8(ascii: "{") else { return false }
        let mayBeDeep = text.count { $0 == UInt8(ascii: "{") || $0 == UInt8(ascii: "[") } >= 16
        return text.withUnsafeBufferPointer { JSONTree($0, as: mayBeDeep ? .requestBody : .document) } == nil
    }

    /// A chat may end with a call. A result that names no call answers all that are open.
    private static func lacksResult(_ turns: [ChatTurn]) -> Bool {
        var open: [String?] = []
        for turn in turns {
            if turn.speaker == .tool {
                open.removeAll { $0 == nil || $0 == turn.callID || turn.callID == nil || turn.parts.count > 1 }
            } else if turn.callsTool {
                open += turn.calls.isEmpty ? [nil] : turn.calls.map(\.id)
            } else if turn.speaker == .user || turn.speaker == .assistant {
                guard open.isEmpty else { return true }
            } else {
                open = []
            }
        }
        return false
    }
}
