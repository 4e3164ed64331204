extension Message: Codable {
    /// A line of text from which `init(stored:)` restores the message: its wording if it has no arguments, and otherwise
    /// a JSON array in which wording and arguments alternate. An argument with a role is an object, `{"figure": "12"}`.
    package var stored: String { arguments.isEmpty ? text : tree.json }

    /// Also accepts any plain sentence, such as those that earlier releases stored.
    package init(stored: String) {
        self = (stored.hasPrefix("[\"") ? JSONTree(stored).flatMap(Self.init(tree:)) : nil) ?? Message(id: stored)
    }

    package init(from decoder: any Decoder) throws { self.init(stored: try String(from: decoder)) }

    /// What stands for it in JSON: the stored form if a server reads it, and otherwise the text in the current language.
    package var encoded: String { Surface.current == .server ? stored : Translations.current?.translate(self) ?? text }

    package func encode(to encoder: any Encoder) throws { try encoded.encode(to: encoder) }

    private var tree: JSONTree {
        var parts = [JSONTree.string(literals[0])]
        for (argument, literal) in zip(arguments, literals.dropFirst()) {
            switch argument {
            case .text(let value): parts += [.string(value), .string(literal)]
            case .marked(let role, let value): parts += [.object([role.rawValue: .string(value)]), .string(literal)]
            case .message(let message): parts += [message.tree, .string(literal)]
            }
        }
        return .array(parts)
    }

    private init?(tree: JSONTree) {
        guard case .array(let parts) = tree, !parts.count.isMultiple(of: 2) else { return nil }
        self.init(id: "")
        for (index, part) in parts.enumerated() {
            switch (part, index.isMultiple(of: 2)) {
            case (.string(let literal), true): append(literal: literal)
            case (.string(let value), false): append(.text(value))
            case (_, true): return nil
            case (.object(let members), false):
                guard let (name, value) = members.first, let role = Role(rawValue: name), case .string(let text) = value
                else { return nil }
                append(.marked(role, text))
            case (_, false):
                guard let message = Message(tree: part) else { return nil }
                append(.message(message))
            }
        }
    }
}
