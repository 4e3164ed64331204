/// Why a model gave its answer, in the model's words.
package struct PredictionReason: Sendable, Hashable {
    /// In Unicode scalars.
    package static let maxLength = 4000

    package let text: String

    /// Cleans a text so that every database can store it. A longer text than `maxLength` is cut, and ends with "…".
    ///
    /// - Returns: nil if the text is blank.
    package init?(_ text: String) {
        let storable: [Unicode.Scalar] = Array(text.unicodeScalars).filter { $0.value != 0 }
        var scalars = Array(storable.drop { $0.properties.isWhitespace })
        while scalars.last?.properties.isWhitespace == true { scalars.removeLast() }
        if scalars.count > Self.maxLength {
            scalars.removeLast(scalars.count - Self.maxLength + 1)
            scalars.append("…")
        }
        guard !scalars.isEmpty else { return nil }
        self.text = String(String.UnicodeScalarView(scalars))
    }
}
