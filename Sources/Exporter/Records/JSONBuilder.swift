internal import CoreAlgorithms
internal import QuorumCore

/// Appends JSON to a reusable buffer. Members keep their order, so equal input gives equal bytes.
struct JSONBuilder {
    /// Only the first `count` bytes are in use. Appending to an array would test its capacity several times for each token.
    private var buffer: [UInt8] = []
    private(set) var count = 0
    private var needsComma = false

    var bytes: [UInt8] { Array(buffer[..<count]) }

    mutating func removeAll() {
        count = 0
        needsComma = false
    }

    mutating func object(_ members: (inout JSONBuilder) -> Void) {
        open(UInt8(ascii: "{"))
        members(&self)
        close(UInt8(ascii: "}"))
    }

    mutating func array(_ elements: (inout JSONBuilder) -> Void) {
        open(UInt8(ascii: "["))
        elements(&self)
        close(UInt8(ascii: "]"))
    }

    mutating func key(_ name: String) {
        quote(name, isKey: true)
        needsComma = false
    }

    mutating func member(_ name: String, _ value: String?) {
        key(name)
        if let value { string(value) } else { null() }
    }

    mutating func member(_ name: String, _ value: some FixedWidthInteger) {
        key(name)
        number(value)
    }

    mutating func member(_ name: String, _ value: Bool) {
        key(name)
        bool(value)
    }

    mutating func member(_ name: String, _ value: Double) {
        key(name)
        number(value)
    }

    /// - Parameter json: An already encoded value.
    mutating func member(_ name: String, json: String) {
        key(name)
        raw(json)
    }

    /// - Parameter json: One or more already encoded members.
    mutating func members(json: String) { raw(json) }

    mutating func object(_ name: String, _ members: (inout JSONBuilder) -> Void) {
        key(name)
        object(members)
    }

    mutating func array(_ name: String, _ elements: (inout JSONBuilder) -> Void) {
        key(name)
        array(elements)
    }

    mutating func string(_ value: String) {
        quote(value, isKey: false)
    }

    mutating func number(_ value: some FixedWidthInteger) {
        raw(String(Int64(value)))
    }

    /// Writes null for infinity and NaN, which JSON cannot represent.
    mutating func number(_ value: Double) {
        if value.isFinite { raw(value.description) } else { null() }
    }

    mutating func bool(_ value: Bool) { raw(value ? "true" : "false") }

    mutating func null() { raw("null") }

    mutating func newline() {
        close(UInt8(ascii: "\n"))
        needsComma = false
    }

    private mutating func quote(_ text: String, isKey: Bool) {
        var utf8 = text
        let isPlain = utf8.withUTF8 { utf8 in
            let source = UnsafeRawBufferPointer(utf8)
            guard !Self.needsEscapes(source) else { return false }
            append(source.count + (isKey ? 3 : 2)) { token in
                token[0] = UInt8(ascii: "\"")
                UnsafeMutableRawBufferPointer(rebasing: token[1...]).copyMemory(from: source)
                token[source.count + 1] = UInt8(ascii: "\"")
                if isKey { token[source.count + 2] = UInt8(ascii: ":") }
            }
            return true
        }
        guard !isPlain else { return }
        var escaped: [UInt8] = []
        escaped.appendJSONString(text)
        if isKey { escaped.append(UInt8(ascii: ":")) }
        escaped.withUnsafeBytes { source in append(source.count) { $0.copyMemory(from: source) } }
    }

    private static func needsEscapes(_ text: UnsafeRawBufferPointer) -> Bool {
        stride(from: 0, to: text.count, by: 8).contains { start in
            let chunk = ByteChunk(text, in: start..<text.count)
            let special =
                chunk.matches("\0", "\u{1F}") | chunk.matches("\"") | chunk.matches("\\") | chunk.matches("\u{7F}")
            return ByteChunk.count(before: special) < min(8, text.count - start)
        }
    }

    private mutating func raw(_ text: String) {
        var text = text
        text.withUTF8 { source in append(source.count) { $0.copyMemory(from: UnsafeRawBufferPointer(source)) } }
    }

    private mutating func open(_ bracket: UInt8) {
        append(1) { $0[0] = bracket }
        needsComma = false
    }

    private mutating func close(_ bracket: UInt8) {
        needsComma = false
        append(1) { $0[0] = bracket }
    }

    /// Appends a token of this length, after a comma if one is due.
    @inline(__always)
    private mutating func append(_ length: Int, _ write: (UnsafeMutableRawBufferPointer) -> Void) {
        let start = count + (needsComma ? 1 : 0)
        if start + length >= buffer.count { buffer += [UInt8](repeating: 0, count: buffer.count + length + 64) }
        buffer.withUnsafeMutableBytes { [count] buffer in
            buffer[count] = UInt8(ascii: ",")
            write(UnsafeMutableRawBufferPointer(rebasing: buffer[start..<start + length]))
        }
        count = start + length
        needsComma = true
    }

    static func object(_ members: (inout JSONBuilder) -> Void) -> String { "{" + self.members(members) + "}" }

    /// Encodes an object's members without the enclosing braces.
    static func members(_ members: (inout JSONBuilder) -> Void) -> String {
        var text = JSONBuilder()
        members(&text)
        return String(decoding: text.bytes, as: UTF8.self)
    }

    /// A JSON string literal.
    static func quoted(_ value: String) -> String {
        var text = JSONBuilder()
        text.string(value)
        return String(decoding: text.bytes, as: UTF8.self)
    }
}
