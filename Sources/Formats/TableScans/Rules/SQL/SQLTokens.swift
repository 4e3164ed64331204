internal import QuorumCore

/// Divides an expression into tokens, as SQLite does.
enum SQLTokens {
    private static let longOperators = ["->>", "->", "<<", ">>", "<>", "<=", ">=", "==", "!=", "||"]

    /// Returns the tokens without white space and comments.
    static func of(_ sql: String) -> [Substring] {
        var tokens: [Substring] = []
        var rest = sql.unicodeScalars[...]
        while let first = rest.first {
            let end = rest.index(rest.startIndex, offsetBy: length(ofTokenAt: rest))
            let isComment = rest.starts(with: "--".unicodeScalars) || rest.starts(with: "/*".unicodeScalars)
            if first > " ", !isComment { tokens.append(Substring(rest[..<end])) }
            rest = rest[end...]
        }
        return tokens
    }

    /// Returns the content of a text or a name, without its quotes if it has any.
    static func unquoted(_ token: some StringProtocol) -> String {
        guard let quote = token.unicodeScalars.first, closingQuote(for: quote) != nil else { return String(token) }
        var content = String.UnicodeScalarView()
        var isEscaped = false
        for scalar in token.unicodeScalars.dropFirst().dropLast() {
            isEscaped = scalar == quote && quote != "[" && !isEscaped
            if !isEscaped { content.append(scalar) }
        }
        return String(content)
    }

    static func isNumber(_ token: some StringProtocol) -> Bool {
        token.utf8.prefix(2).drop { $0 == UInt8(ascii: ".") }.first?.isASCIIDigit ?? false
    }

    private static func length(ofTokenAt text: Substring.UnicodeScalarView) -> Int {
        let first = text.first!
        if text.starts(with: "--".unicodeScalars) { return text.prefix { $0 != "\n" }.count }
        if text.starts(with: "/*".unicodeScalars) {
            let body = zip(text.dropFirst(2), text.dropFirst(3)).prefix { $0 != "*" || $1 != "/" }
            return min(body.count + 4, text.count)
        }
        if let closing = closingQuote(for: first) { return quotedLength(text, closing: closing) }
        if first == "x" || first == "X", text.dropFirst().first == "'" {
            return 1 + quotedLength(text.dropFirst(), closing: "'")
        }
        if isNumber(Substring(text)) {
            let number = text.prefix { isInName($0) || $0 == "." }
            let isHexadecimal = number.contains { $0 == "x" || $0 == "X" }
            let rest = text.dropFirst(number.count)
            let hasSignedExponent =
                !isHexadecimal && (number.last == "e" || number.last == "E") && (rest.first == "+" || rest.first == "-")
            return number.count + (hasSignedExponent ? 1 + rest.dropFirst().prefix(while: isInName).count : 0)
        }
        if isInName(first), first != "$" { return text.prefix(while: isInName).count }
        return longOperators.first { text.starts(with: $0.unicodeScalars) }?.count ?? 1
    }

    /// A quote that is written twice does not end the token.
    private static func quotedLength(_ text: Substring.UnicodeScalarView, closing: Unicode.Scalar) -> Int {
        var length = 0
        var rest = text
        repeat {
            let part = rest.prefix(rest.dropFirst().prefix { $0 != closing }.count + 2)
            length += part.count
            rest = rest[part.endIndex...]
        } while closing != "]" && rest.first == closing
        return length
    }

    private static func closingQuote(for opening: Unicode.Scalar) -> Unicode.Scalar? {
        opening == "[" ? "]" : ["'", "\"", "`"].contains(opening) ? opening : nil
    }

    private static func isInName(_ scalar: Unicode.Scalar) -> Bool {
        !scalar.isASCII || scalar.properties.isAlphabetic || ("0"..."9").contains(scalar) || scalar == "_"
            || scalar == "$"
    }
}
