/// An error in JSON input. The caller adds the position, which it reads from the `JSONCursor`.
@usableFromInline
package struct JSONError: Error {
    package let message: Message
    /// Whether the input is invalid UTF-8, as opposed to malformed JSON.
    package let isEncoding: Bool
    /// False if the error is about the file as a whole.
    package let hasPosition: Bool

    package init(_ message: Message, isEncoding: Bool = false, hasPosition: Bool = true) {
        self.message = message
        self.isEncoding = isEncoding
        self.hasPosition = hasPosition
    }
}
