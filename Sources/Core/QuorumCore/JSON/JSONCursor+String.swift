internal import CByteScans

extension JSONCursor {
    /// Appends the contents of the current string to `text`, validating escapes and UTF-8.
    ///
    /// - Parameter isEscaped: whether to keep the escapes that JSON requires. All others are decoded either way.
    @usableFromInline
    package mutating func readString(into text: inout [UInt8], isEscaped: Bool = false) throws(JSONError) {
        guard peek == .quote else { throw JSONError("expected a quote") }
        position += 1
        var isInvalid = false
        while true {
            let start = position
            if !skipPlainText() { isInvalid = true }
            text.append(contentsOf: slice(from: start))
            switch peek {
            case .quote:
                position += 1
                if isInvalid {
                    throw JSONError("the text is not UTF-8; save the file as UTF-8", isEncoding: true)
                }
                return
            case .backslash:
                position += 1
                if isEscaped, peek == UInt8(ascii: "n") || peek == .quote {
                    // These are most of all escapes, and they stay as they are.
                    position += 1
                    text.append(contentsOf: slice(from: position - 2))
                    continue
                }
                let start = text.count
                try readEscape(into: &text)
                if isEscaped, text.count == start + 1 { text.escapeLast() }
            default: throw unterminatedString
            }
        }
    }

    /// Skips the current string without validating its escapes or its encoding.
    mutating func skipString() throws(JSONError) {
        guard peek == .quote else { throw JSONError("expected a quote") }
        position += 1
        while true {
            _ = skipPlainText()
            switch peek {
            case .quote:
                position += 1
                return
            case .backslash: position += 2
            default: throw unterminatedString
            }
        }
    }

    /// Skips to the next quote, backslash or control character.
    ///
    /// - Returns: Whether the skipped bytes are UTF-8.
    private mutating func skipPlainText() -> Bool {
        guard !isAtEnd else { return true }
        var isInvalid = false
        position += scan_json_text(bytes.baseAddress! + position, bytes.count - position, &isInvalid)
        return !isInvalid
    }

    private var unterminatedString: JSONError {
        JSONError(
            isAtEnd || peek == UInt8(ascii: "\n")
                ? "the line ends inside a string; write line breaks as \\n"
                : "a string contains a control character; write it as \\u00XX")
    }

    private mutating func readEscape(into text: inout [UInt8]) throws(JSONError) {
        let byte = peek
        position += 1
        switch byte {
        case .quote, .backslash, UInt8(ascii: "/"): text.append(byte)
        case UInt8(ascii: "b"): text.append(0x08)
        case UInt8(ascii: "f"): text.append(0x0C)
        case UInt8(ascii: "n"): text.append(0x0A)
        case UInt8(ascii: "r"): text.append(0x0D)
        case UInt8(ascii: "t"): text.append(0x09)
        case UInt8(ascii: "u"): text.append(contentsOf: UTF8.encode(try readScalar())!)
        default: throw JSONError("invalid escape sequence; double the backslash")
        }
    }

    /// Reads what follows `\u`: one UTF-16 code unit, or a surrogate pair.
    private mutating func readScalar() throws(JSONError) -> Unicode.Scalar {
        let unit = try readUnit()
        if let scalar = Unicode.Scalar(unit) { return scalar }
        if UTF16.isLeadSurrogate(UInt16(unit)), peek == .backslash {
            position += 1
            if peek == UInt8(ascii: "u") {
                position += 1
                let second = try readUnit()
                if UTF16.isTrailSurrogate(UInt16(second)) {
                    return Unicode.Scalar(0x10000 + (unit & 0x3FF) << 10 + second & 0x3FF)!
                }
            }
        }
        throw JSONError("unpaired surrogate; write the character itself")
    }

    private mutating func readUnit() throws(JSONError) -> UInt32 {
        var unit: UInt32 = 0
        for _ in 0..<4 {
            switch peek {
            case UInt8(ascii: "0")...UInt8(ascii: "9"): unit = unit << 4 | UInt32(peek - UInt8(ascii: "0"))
            case UInt8(ascii: "a")...UInt8(ascii: "f"): unit = unit << 4 | UInt32(peek - UInt8(ascii: "a") + 10)
            case UInt8(ascii: "A")...UInt8(ascii: "F"): unit = unit << 4 | UInt32(peek - UInt8(ascii: "A") + 10)
            default: throw JSONError("expected four hexadecimal digits after \\u")
            }
            position += 1
        }
        return unit
    }
}

extension UInt8 {
    fileprivate static let quote = UInt8(ascii: "\"")
    fileprivate static let backslash = UInt8(ascii: "\\")
}

extension [UInt8] {
    /// Escapes the last byte if JSON requires it.
    fileprivate mutating func escapeLast() {
        guard let last, last < 0x20 || last == .quote || last == .backslash else { return }
        removeLast()
        let string = [last]
        var escaped: [UInt8] = []
        escaped.appendJSONString(String(decoding: string, as: UTF8.self))
        append(contentsOf: escaped.dropFirst().dropLast())
    }
}
