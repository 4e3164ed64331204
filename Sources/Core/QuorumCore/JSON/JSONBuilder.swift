/// Appends JSON to a reusable buffer. Members keep their order, so equal input gives equal bytes.
package struct JSONBuilder {
    /// Only the first `count` bytes are in use. Appending to an array would test its capacity several times for each token.
    private var buffer: [UInt8] = []
    package private(set) var count = 0
    private var needsComma = false

    package init() {}

    package var bytes: [UInt8] { Array(written) }
    package var text: String { String(decoding: written, as: UTF8.self) }
    /// The bytes without a copy.
    package var written: ArraySlice<UInt8> { buffer[..<count] }

    package mutating func removeAll() {
        count = 0
        needsComma = false
    }

    package mutating func object(_ members: (inout JSONBuilder) -> Void) {
        open(UInt8(ascii: "{"))
        members(&self)
        close(UInt8(ascii: "}"))
    }

    package mutating func array(_ elements: (inout JSONBuilder) -> Void) {
        open(UInt8(ascii: "["))
        elements(&self)
        close(UInt8(ascii: "]"))
    }

    package mutating func key(_ name: String) {
        quote(name, isKey: true)
        needsComma = false
    }

    package mutating func member(_ name: String, _ value: String?) {
        key(name)
        if let value { string(value) } else { null() }
    }

    package mutating func member(_ name: String, _ value: Int) { member(name, Int64(value)) }

    package mutating func member(_ name: String, _ value: Int64) {
        key(name)
        number(value)
    }

    package mutating func member(_ name: String, _ value: Bool) {
        key(name)
        bool(value)
    }

    package mutating func member(_ name: String, _ value: Double) {
        key(name)
        number(value)
    }

    /// - Parameter json: An already encoded value.
    package mutating func member(_ name: String, json: String) {
        key(name)
        raw(json)
    }

    /// - Parameter json: One or more already encoded members.
    package mutating func members(json: String) { raw(json) }

    package mutating func object(_ name: String, _ members: (inout JSONBuilder) -> Void) {
        key(name)
        object(members)
    }

    package mutating func array(_ name: String, _ elements: (inout JSONBuilder) -> Void) {
        key(name)
        array(elements)
    }

    package mutating func string(_ value: String) {
        quote(value, isKey: false)
    }

    package mutating func number(_ value: Int) { number(Int64(value)) }

    package mutating func number(_ value: Int64) {
        append(upTo: 20) { UnsafeMutableBufferPointer(start: $0, count: 20).writeDecimal(value) }
    }

    /// Writes null for infinity and NaN, which JSON cannot represent.
    package mutating func number(_ value: Double) {
        if value.isFinite { raw(value.description) } else { null() }
    }

    package mutating func bool(_ value: Bool) { raw(value ? "true" : "false") }

    package mutating func null() { raw("null") }

    package mutating func newline() {
        close(UInt8(ascii: "\n"))
        needsComma = false
    }

    /// Separates what follows by a space, or by a line break and this much indentation.
    ///
    /// - Parameter isBeforeBracket: Whether a container ends next, so that no comma is due.
    package mutating func space(indenting indentation: Int? = nil, isBeforeBracket: Bool = false) {
        if isBeforeBracket { needsComma = false }
        raw(indentation.map { "\n" + String(repeating: " ", count: $0) } ?? " ")
        needsComma = false
    }

    @inline(__always)
    private mutating func quote(_ text: String, isKey: Bool) {
        var utf8 = text
        let isPlain = utf8.withUTF8 { source in
            append(upTo: source.count &+ 3) { token in
                guard source.copyCheckingIsPlainJSON(to: token + 1) else { return nil }
                token[0] = UInt8(ascii: "\"")
                token[source.count &+ 1] = UInt8(ascii: "\"")
                token[source.count &+ 2] = UInt8(ascii: ":")
                return source.count &+ (isKey ? 3 : 2)
            }
        }
        if !isPlain { quoteEscaping(text, isKey: isKey) }
    }

    @inline(never)
    private mutating func quoteEscaping(_ text: String, isKey: Bool) {
        var escaped: [UInt8] = []
        escaped.appendJSONString(text)
        if isKey { escaped.append(UInt8(ascii: ":")) }
        escaped.withUnsafeBytes { append($0) }
    }

    /// Appends a value that is already encoded.
    package mutating func raw(_ text: String) {
        var text = text
        text.withUTF8 { append(UnsafeRawBufferPointer($0)) }
    }

    private mutating func open(_ bracket: UInt8) {
        append(bracket)
        needsComma = false
    }

    private mutating func close(_ bracket: UInt8) {
        needsComma = false
        append(bracket)
    }

    @inline(__always)
    private mutating func append(_ byte: UInt8) {
        append(upTo: 1) { space in
            space.pointee = byte
            return 1
        }
    }

    @inline(__always)
    private mutating func append(_ token: UnsafeRawBufferPointer) {
        append(upTo: token.count) { space in
            UnsafeMutableRawBufferPointer(start: space, count: token.count).copyMemory(from: token)
            return token.count
        }
    }

    /// Appends a token, after a comma if one is due.
    ///
    /// - Parameter write: Fills up to `maxLength` bytes and returns the token's length, or nil to append nothing.
    /// - Returns: Whether a token was appended.
    @inline(__always) @discardableResult
    private mutating func append(upTo maxLength: Int, _ write: (UnsafeMutablePointer<UInt8>) -> Int?) -> Bool {
        let start = count &+ (needsComma ? 1 : 0)
        if start + maxLength >= buffer.count { grow(by: maxLength) }
        let length = buffer.withUnsafeMutableBufferPointer { [count] buffer in
            buffer[count] = UInt8(ascii: ",")
            return write(buffer.baseAddress! + start)
        }
        guard let length else { return false }
        count = start &+ length
        needsComma = true
        return true
    }

    @inline(never)
    private mutating func grow(by length: Int) {
        var larger = [UInt8](repeating: 0, count: count + count / 2 + length + 256)
        larger.replaceSubrange(..<count, with: written)
        buffer = larger
    }

    package static func object(_ members: (inout JSONBuilder) -> Void) -> String { "{" + self.members(members) + "}" }

    /// Encodes an object's members without the enclosing braces.
    package static func members(_ members: (inout JSONBuilder) -> Void) -> String {
        var json = JSONBuilder()
        members(&json)
        return json.text
    }

    /// A JSON string literal.
    package static func quoted(_ value: String) -> String {
        var json = JSONBuilder()
        json.string(value)
        return json.text
    }
}
