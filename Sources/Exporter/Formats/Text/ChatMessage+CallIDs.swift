internal import QuorumCore

extension [ChatMessage] {
    /// The chat with an ID for each tool call, and with that ID on the call's result, as OpenAI's layout requires.
    ///
    /// A call keeps an imported ID. A result that names no call answers the first open call of its tool, or else the
    /// first open call.
    var withCallIDs: [ChatMessage] {
        let imported = Set(flatMap { $0.others["tool_calls"]?.elements ?? [] }.compactMap { $0["id"]?.text })
        var unusedIDs = (1...).lazy.map { "call_\($0)" }.filter { !imported.contains($0) }.makeIterator()
        var open: [(id: JSONTree?, tool: JSONTree?)] = []
        return map { turn in
            var turn = turn
            if let calls = turn.others["tool_calls"]?.elements {
                let identified = calls.map { call -> JSONTree in
                    guard var members = call.members, members["id"]?.text == nil else { return call }
                    members["id"] = unusedIDs.next().map(JSONTree.string)
                    return .object(members)
                }
                turn.others["tool_calls"] = .array(identified)
                // Some logs give each of several parallel calls a turn of its own.
                open += identified.map { ($0["id"], $0["function"]?["name"]) }
            } else if turn.role != "tool" {
                open = []
            } else if let id = turn.others["tool_call_id"], imported.contains(id.text ?? "") {
                open.removeAll { $0.id == id }
            } else if !open.isEmpty {
                turn.others["tool_call_id"] =
                    open.remove(at: open.firstIndex { $0.tool == turn.others["name"] } ?? 0).id
            }
            return turn
        }
    }
}
