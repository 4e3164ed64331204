extension String {
    /// The text with control characters written as `\n` or `\u{1B}`, so that a terminal shows it on one line.
    package var escapingControlCharacters: String {
        unicodeScalars.map { $0.properties.generalCategory == .control ? $0.escaped(asASCII: true) : String($0) }
            .joined()
    }
}
