/// One of the things that a task shows.
package struct FormField: Sendable, Hashable {
    package enum Content: String, Sendable, Codable, CaseIterable {
        case text, markdown
        /// A list of turns, each with a `role` and a `content`, and perhaps `tool_calls`.
        case chat
        case audio, image

        package var isText: Bool { self == .text || self == .markdown }
        package var isFile: Bool { self == .audio || self == .image }
    }

    /// The keys under which a chat's turns hold their speaker and their text, in the files that are imported.
    package struct TurnKeys: Sendable, Hashable {
        package let role: String
        package let content: String

        package init(role: String, content: String) {
            self.role = role
            self.content = content
        }
    }

    /// The names under which a text is the system message of a chat.
    package static let systemNames = ["system", "system_prompt", "system_message", "system_instruction"]

    package let name: String
    package let type: Content
    package let isList: Bool
    /// Empty to show the name.
    package var title: String
    /// nil unless the field is a chat in a layout of its own.
    package var turnKeys: TurnKeys?

    package init(_ name: String, _ type: Content, isList: Bool = false, title: String = "", turnKeys: TurnKeys? = nil) {
        self.name = name
        self.type = type
        self.isList = isList
        self.title = title
        self.turnKeys = turnKeys
    }

    /// Whether a question can be asked about each of its items or turns.
    package var hasElements: Bool { isList || type == .chat }
}
