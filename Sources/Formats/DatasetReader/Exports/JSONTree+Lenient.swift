package import QuorumCore
internal import TableIO

/// Readings that survive the changes of type which an export goes through when other programs save it again.
extension JSONTree {
    /// An integer, also accepting `3.0` and `"3"`.
    var lenientInteger: Int? { integer ?? lenientNumber.flatMap(Int.init(exactly:)) }

    /// A finite number, also accepting `"0.5"`.
    var lenientNumber: Double? { (numeral ?? text).flatMap(Double.init).flatMap { $0.isFinite ? $0 : nil } }

    /// A Boolean, also accepting `"True"`.
    var lenientBool: Bool? {
        if case .bool(let flag) = self { return flag }
        return text.flatMap { $0.utf8.count <= 5 ? Bool($0.lowercased()) : nil }
    }

    /// A string that is not empty, or a number without `.0`.
    package var name: String? {
        if let text { return text.isEmpty ? nil : text }
        return lenientInteger.map { "\($0)" } ?? numeral
    }

    /// The list or object that a string holds as JSON or as Python prints it. Other values are unchanged.
    package var decoded: JSONTree {
        guard var text, let first = text.utf8.first, first == UInt8(ascii: "[") || first == UInt8(ascii: "{") else {
            return self
        }
        if let tree = JSONTree(text) { return tree }
        let json = text.withUTF8 { PythonLiteral.json(UnsafeRawBufferPointer($0)) }
        return json.flatMap { JSONTree(String(decoding: $0, as: UTF8.self)) } ?? self
    }
}

extension JSONTree {
    /// The value as a table's cell would hold it.
    package var cell: String { self == .null ? "" : text ?? json }
}

/// Why a value cannot be taken, and what to do.
package struct CellError: Error {
    package let message: Message

    package init(_ message: Message) { self.message = message }
}
