/// Two texts to compare.
package struct TextPair: Sendable, Hashable {
    package let a: String
    package let b: String

    package init(a: String, b: String) {
        self.a = a
        self.b = b
    }
}
