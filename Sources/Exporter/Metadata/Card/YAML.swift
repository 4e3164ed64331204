internal import QuorumCore

/// Helpers for writing YAML line by line.
enum YAML {
    /// A double-quoted scalar. On top of JSON's escapes, it escapes what YAML forbids or treats as a line break.
    static func quoted(_ text: String) -> String {
        var result = ""
        for scalar in JSONBuilder.quoted(text).unicodeScalars {
            switch scalar.value {
            case 0x80...0x9F: result += "\\x" + String(scalar.value, radix: 16)
            case 0x2028, 0x2029, 0xFEFF, 0xFFFE, 0xFFFF: result += "\\u" + String(scalar.value, radix: 16)
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result
    }

    static func indented(_ lines: [String]) -> [String] { lines.map { "  " + $0 } }

    /// A key with a list of strings; no lines if the list is empty.
    static func list(_ key: String, _ values: [String]) -> [String] {
        values.isEmpty ? [] : ["\(key):"] + values.map { "- " + quoted($0) }
    }
}
