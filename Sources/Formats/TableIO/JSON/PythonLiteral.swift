/// Converts lists and dictionaries as Python and NumPy print them to JSON.
package struct PythonLiteral {
    /// NumPy wraps values in calls such as `array([1 2], dtype=int8)` and `np.str_('a')`.
    private enum Bracket {
        case list, tuple, dictionary, call

        var closer: UInt8 {
            switch self {
            case .list: UInt8(ascii: "]")
            case .dictionary: UInt8(ascii: "}")
            case .tuple, .call: UInt8(ascii: ")")
            }
        }
    }

    private static let constants: [String: String] = [
        "True": "true", "False": "false", "None": "null", "nan": "null", "inf": "null", "-inf": "null",
    ]

    private let source: UnsafeRawBufferPointer
    private var position = 0
    private var json: [UInt8] = []
    private var open: [Bracket] = []

    /// Returns nil if the text has anything but literals. The result may still be invalid JSON.
    package static func json(_ text: UnsafeRawBufferPointer) -> [UInt8]? {
        var literal = PythonLiteral(source: text)
        while literal.position < text.count { guard literal.readToken() else { return nil } }
        return literal.json
    }

    private init(source: UnsafeRawBufferPointer) { self.source = source }

    private mutating func readToken() -> Bool {
        let byte = source[position]
        position += 1
        switch Unicode.Scalar(byte) {
        // NumPy separates elements by spaces alone, so `beginValue` writes all commas.
        case " ", "\n", "\r", "\t", ",": break
        case ":": json.append(byte)
        case "[", "(", "{":
            beginValue()
            open.append(byte == UInt8(ascii: "{") ? .dictionary : byte == UInt8(ascii: "(") ? .tuple : .list)
            json.append(byte == UInt8(ascii: "{") ? byte : UInt8(ascii: "["))
        case "]", ")", "}":
            // An interval such as `[0, 18)` is no list.
            guard let bracket = open.popLast(), bracket.closer == byte else { return false }
            if bracket != .call { json.append(UInt8(ascii: bracket == .dictionary ? "}" : "]")) }
        case "'", "\"": return readString(until: byte)
        default: return readWord()
        }
        return true
    }

    private mutating func beginValue() {
        if let last = json.last, !"[{:".utf8.contains(last) { json.append(UInt8(ascii: ",")) }
    }

    private mutating func readWord() -> Bool {
        let start = position - 1
        position = source[start...].firstIndex { " \n,:()[]{}".utf8.contains($0) } ?? source.count
        let word = String(decoding: source[start..<position], as: UTF8.self)
        if position < source.count, source[position] == UInt8(ascii: "("), word == "array" || word.hasPrefix("np.") {
            open.append(.call)
            position += 1
        } else if !word.hasPrefix("dtype=") {
            guard let value = Self.constants[word] ?? (Double(word) == nil ? nil : word) else { return false }
            beginValue()
            json += value.utf8
            if value.hasSuffix(".") { json.append(UInt8(ascii: "0")) }
        }
        return true
    }

    private mutating func readString(until quote: UInt8) -> Bool {
        beginValue()
        json.append(UInt8(ascii: "\""))
        while position < source.count {
            let byte = source[position]
            position += 1
            if byte == quote {
                json.append(UInt8(ascii: "\""))
                return true
            }
            if byte == UInt8(ascii: "\\") {
                guard readEscape() else { return false }
            } else {
                json += byte == UInt8(ascii: "\"") ? Array(#"\""#.utf8) : [byte]
            }
        }
        return false
    }

    private mutating func readEscape() -> Bool {
        guard position < source.count else { return false }
        let byte = source[position]
        position += 1
        switch Unicode.Scalar(byte) {
        case "'": json.append(byte)
        case "x": json += #"\u00"#.utf8
        case "U":
            let digits = String(decoding: source[position...].prefix(8), as: UTF8.self)
            guard let scalar = UInt32(digits, radix: 16).flatMap(Unicode.Scalar.init) else { return false }
            json += String(scalar).utf8
            position += digits.utf8.count
        default: json += [UInt8(ascii: "\\"), byte]
        }
        return true
    }
}
