internal import QuorumCore

/// The items in a list's cell. Of an object, annotators see only the text, since the rest may tell who wrote it.
struct ListItems {
    static let textMembers = [
        "text", "content", "body", "response", "completion", "output", "reply", "answer", "value",
    ]
    /// An object with one of these is a whole exchange, whose reply means nothing alone.
    private static let promptMembers = ["question", "prompt", "input"]
    private static let maxMembers = 50

    private let all: [JSONTree]

    /// Reads a list, or an object of equally long lists, which is how the Hub stores a list of objects.
    init?(_ cell: JSONTree) {
        let value = cell.unpacked()
        if let elements = value.elements {
            all = elements
            return
        }
        guard let members = value.members, let count = members.first?.value.elements?.count,
            members.values.allSatisfy({ $0.elements?.count == count })
        else { return nil }
        all = (0..<count).map { index in .object(members.compactMapValues { $0.elements?[index] }) }
    }

    /// An object without one clear text stays whole.
    var shown: [JSONTree] { all.map { item in Self.textMember(of: item).flatMap { item[$0] } ?? item } }

    /// The members that are not shown, as columns such as `replies.model` with a value for each item.
    func setAside(from field: String) -> [String: JSONTree] {
        let rests = all.map { item -> [String: JSONTree] in
            guard let text = Self.textMember(of: item) else { return [:] }
            return item.members?.filter { $0.key != text } ?? [:]
        }
        let names = Set(rests.flatMap(\.keys))
        guard names.count <= Self.maxMembers else { return ["\(field).others": .array(rests.map(JSONTree.object))] }
        return names.reduce(into: [:]) { columns, name in
            columns["\(field).\(name)"] = .array(rests.map { $0[name] ?? .null })
        }
    }

    func notes(on field: String) -> [Message] {
        var notes: [Message] = []
        if case let names = setAside(from: field).keys.sorted(), !names.isEmpty {
            notes.append(
                "the items of \"\(field)\" show only their text; set aside as metadata: "
                    + "\(names.joined(separator: ", "))")
        }
        if shown.contains(where: { $0.members != nil }) {
            notes.append(
                "items of \"\(field)\" are shown and exported as JSON; to show one member only, name it \"text\"")
        }
        return notes
    }

    private static func textMember(of item: JSONTree) -> String? {
        guard let members = item.members else { return nil }
        if members["text"] != nil { return "text" }
        let found = textMembers.filter { members[$0] != nil }
        return found.count == 1 && promptMembers.allSatisfy { members[$0] == nil } ? found[0] : nil
    }
}
