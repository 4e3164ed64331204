internal import QuorumCore

/// Keeps a message's wording apart from its arguments on the way between the processes of a distributed job.
@propertyWrapper
struct Stored<Value: StorableMessage>: Codable, Equatable, Sendable {
    var wrappedValue: Value

    init(wrappedValue: Value) { self.wrappedValue = wrappedValue }

    init(from decoder: any Decoder) throws {
        wrappedValue = Value(messages: try [String](from: decoder).map(Message.init(stored:)))
    }

    func encode(to encoder: any Encoder) throws { try wrappedValue.messages.map(\.stored).encode(to: encoder) }
}

/// A message, an optional one, or a list.
protocol StorableMessage: Equatable, Sendable {
    var messages: [Message] { get }
    init(messages: [Message])
}

extension Message: StorableMessage {
    var messages: [Message] { [self] }
    init(messages: [Message]) { self = messages[0] }
}

extension Message?: StorableMessage {
    var messages: [Message] { map { [$0] } ?? [] }
    init(messages: [Message]) { self = messages.first }
}

extension [Message]: StorableMessage {
    var messages: [Message] { self }
    init(messages: [Message]) { self = messages }
}
