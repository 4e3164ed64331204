/// A text for users that keeps its arguments apart from its wording, so that it can be translated.
///
/// It is written like a string: `"sheet '\(name)' is empty; choose another with \(option: .sheet)"`. As in gettext, its
/// ID is the English wording with placeholders, here `sheet '{0}' is empty; choose another with {1}`.
package struct Message: Sendable, Hashable, Comparable, CustomStringConvertible {
    enum Argument: Sendable {
        /// Never translated, because it may be a user's.
        case text(String)
        /// A text that a page or a program treats by its role.
        case marked(Role, String)
        case message(Message)
    }

    package enum Role: String, Sendable {
        /// A number in English notation, such as `1,200` or `7.9 %`. Pages write it in their reader's notation.
        case figure
        /// The value, character or file that the message is about.
        case subject
    }

    /// The wording before, between and after the arguments.
    private(set) var literals = [""]
    private(set) var arguments: [Argument] = []
    /// The whole message in English.
    package private(set) var text = ""
    /// Whether an argument is a command-line option. A message that was stored or cut no longer knows.
    package private(set) var namesOption = false

    /// Makes a message of an expression that would otherwise be inferred to be a string.
    package init(_ message: Message) { self = message }

    /// Wraps a text that cannot be translated, such as another program's.
    package init(verbatim text: String) { append(.text(text)) }

    init(id: String) { append(literal: id) }

    var id: String {
        literals.dropFirst().enumerated().reduce(literals[0]) { "\($0){\($1.offset)}\($1.element)" }
    }

    package var description: String { text }

    mutating func append(literal: String) {
        literals[literals.count - 1] += literal
        text += literal
    }

    mutating func append(_ argument: Argument) {
        arguments.append(argument)
        literals.append("")
        switch argument {
        case .text(let value), .marked(_, let value): text += value
        case .message(let message):
            text += message.text
            namesOption = namesOption || message.namesOption
        }
    }

    /// The arguments with this role, including those of nested messages.
    package func arguments(_ role: Role) -> [String] {
        arguments.flatMap { argument -> [String] in
            switch argument {
            case .marked(role, let value): [value]
            case .message(let message): message.arguments(role)
            case .text, .marked: []
            }
        }
    }

    /// Whether the text starts with an argument, such as a name, whose case must not change.
    package var startsWithArgument: Bool {
        guard literals[0].isEmpty, let first = arguments.first else { return false }
        return if case .message(let message) = first { message.startsWithArgument } else { true }
    }

    /// Replaces a text, such as a server's path, in all arguments.
    package func replacing(_ old: String, with new: String) -> Message {
        var result = Message(id: literals[0].replacing(old, with: new))
        for (argument, literal) in zip(arguments, literals.dropFirst()) {
            switch argument {
            case .text(let value): result.append(.text(value.replacing(old, with: new)))
            case .marked(let role, let value): result.append(.marked(role, value.replacing(old, with: new)))
            case .message(let message): result.append(.message(message.replacing(old, with: new)))
            }
            result.append(literal: literal)
        }
        return result
    }

    /// The problem alone. Messages have the form "problem; fix".
    package var withoutFix: Message {
        guard let last = literals.firstIndex(where: { $0.contains(";") }) else { return withoutPeriod }
        return ending(at: last, with: literals[last].prefix { $0 != ";" })
    }

    /// The sentence as a clause of another.
    package var withoutPeriod: Message {
        let last = literals[arguments.count]
        return last.hasSuffix(".") ? ending(at: arguments.count, with: last.dropLast()) : self
    }

    private func ending(at index: Int, with literal: Substring) -> Message {
        var result = Message(id: "")
        for (literal, argument) in zip(literals[..<index], arguments) {
            result.append(literal: literal)
            result.append(argument)
        }
        result.append(literal: String(literal))
        return result
    }

    /// Continues a literal on the next line. Interpolate anything else, so that the ID does not vary.
    package static func + (lhs: Message, rhs: Message) -> Message {
        var result = lhs
        result.namesOption = lhs.namesOption || rhs.namesOption
        result.append(literal: rhs.literals[0])
        for (argument, literal) in zip(rhs.arguments, rhs.literals.dropFirst()) {
            result.append(argument)
            result.append(literal: literal)
        }
        return result
    }

    package static func == (lhs: Message, rhs: Message) -> Bool { lhs.text == rhs.text }

    package static func < (lhs: Message, rhs: Message) -> Bool { lhs.text < rhs.text }

    package func hash(into hasher: inout Hasher) { hasher.combine(text) }
}

extension Message: ExpressibleByStringInterpolation {
    package struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var message = Message(id: "")

        package init(literalCapacity: Int, interpolationCount: Int) {}

        package mutating func appendLiteral(_ literal: String) { message.append(literal: literal) }

        package mutating func appendInterpolation(_ value: some Any) {
            let nested = value as? Message ?? (value as? any Explained)?.explanation
            message.append(nested.map(Argument.message) ?? .text(String(describing: value)))
        }

        package mutating func appendInterpolation(_ text: String, as role: Role) { message.append(.marked(role, text)) }

        /// The "s" of an English plural, which translations leave out.
        package mutating func appendInterpolation(plural count: some BinaryInteger) {
            message.append(.text(count == 1 ? "" : "s"))
        }

        package mutating func appendInterpolation(option: OptionName, _ value: String? = nil) {
            message.append(.text(option.spelled(with: value)))
            message.namesOption = true
        }
    }

    package init(stringLiteral value: String) { self.init(id: value) }

    package init(stringInterpolation: StringInterpolation) { self = stringInterpolation.message }
}

extension Sequence<Message> {
    package func joined(by separator: String) -> Message {
        reduce(into: Message(id: "")) { result, message in
            if !result.arguments.isEmpty { result.append(literal: separator) }
            result.append(.message(message))
        }
    }
}

/// An error that users get to read. It stays translatable when it is interpolated into another message.
package protocol Explained: Error {
    var explanation: Message { get }
}
