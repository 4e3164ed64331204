package import QuorumCore

/// A permanent job failure, with a message for the user who started the job.
package struct JobFailure: Explained, Equatable, CustomStringConvertible {
    package let message: Message

    package init(_ message: Message) {
        self.message = message
    }

    package var description: String { explanation.text }

    package var explanation: Message { message }
}
