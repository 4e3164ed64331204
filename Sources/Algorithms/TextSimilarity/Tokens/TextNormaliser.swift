internal import CByteScans
package import CoreAlgorithms
internal import Foundation

/// Normalises text: converts it to NFC and lower case, collapses white space to single spaces and trims both ends.
package enum TextNormaliser {
    package static func append(_ text: UnsafeRawBufferPointer, to bytes: inout [UInt8]) {
        withNormalised(text) { bytes += $0 }
    }

    /// Calls `body` with a normalised copy that is valid only during the call.
    package static func withNormalised<Result>(
        _ text: UnsafeRawBufferPointer, _ body: (UnsafeRawBufferPointer) -> Result
    ) -> Result {
        var buffer = Buffer()
        return buffer.withNormalised(text, body)
    }

    /// Room for normalising many texts, one after another.
    package struct Buffer: ~Copyable {
        private var bytes = UnsafeMutableRawBufferPointer(start: nil, count: 0)

        package init() {}

        deinit { bytes.deallocate() }

        package mutating func withNormalised<Result>(
            _ text: UnsafeRawBufferPointer, _ body: (UnsafeRawBufferPointer) -> Result
        ) -> Result {
            let count = fill(text, isComposed: false) ?? withComposed(text) { fill($0, isComposed: true)! }
            return body(.init(rebasing: bytes[..<count]))
        }

        private mutating func fill(_ text: UnsafeRawBufferPointer, isComposed: Bool) -> Int? {
            if case let needed = text.count + text.count / 2 + 8, needed > bytes.count {
                bytes.deallocate()
                bytes = .allocate(byteCount: needed, alignment: 1)
            }
            return write(text, isComposed: isComposed, to: bytes)
        }
    }

    package static func areEqual(_ a: UnsafeRawBufferPointer, _ b: UnsafeRawBufferPointer) -> Bool {
        func areIdentical(_ a: UnsafeRawBufferPointer, _ b: UnsafeRawBufferPointer) -> Bool {
            a.count == b.count && (a.isEmpty || memcmp(a.baseAddress!, b.baseAddress!, a.count) == 0)
        }
        return areIdentical(a, b) || withNormalised(a) { a in withNormalised(b) { areIdentical(a, $0) } }
    }

    /// Whether a text is pure ASCII, and normalising would not change it.
    package static func isNormalisedASCII(_ text: UnsafeRawBufferPointer) -> Bool {
        var spaceBefore: UInt64 = 0x80
        let whole = text.count & ~7
        for offset in stride(from: 0, to: whole, by: 8) {
            let chunk = ByteChunk(text, at: offset)
            guard irregularBytes(chunk, spaceBefore: spaceBefore) | chunk.matches("A", "Z") == 0 else { return false }
            spaceBefore = chunk.matches(" ") >> 56
        }
        let rest = ByteChunk(bits: text[whole...].reversed().reduce(0) { $0 << 8 | UInt64($1) })
        return irregularBytes(rest, spaceBefore: spaceBefore) | rest.matches("A", "Z") == 0 && text.last != 0x20
    }

    /// Whether normalising keeps these bytes, whatever surrounds them.
    package static func isUnchanged(_ chunk: ByteChunk) -> Bool {
        chunk.nonASCII | chunk.matches("\t", " ") | chunk.matches("A", "Z") == 0
    }

    /// Calls `body` with the text in NFC.
    static func withComposed<Result>(_ text: UnsafeRawBufferPointer, _ body: (UnsafeRawBufferPointer) -> Result)
        -> Result
    {
        var composed = String(decoding: text, as: UTF8.self).precomposedStringWithCanonicalMapping
        return composed.withUTF8 { body(UnsafeRawBufferPointer($0)) }
    }

    /// Matches the bytes that are not ASCII, and all white space other than single spaces.
    ///
    /// - Parameter spaceBefore: 0x80 if the chunk starts the text or follows a space, and otherwise 0.
    @inline(__always)
    private static func irregularBytes(_ chunk: ByteChunk, spaceBefore: UInt64) -> UInt64 {
        let spaces = chunk.matches(" ")
        return chunk.nonASCII | chunk.matches("\t", "\r") | spaces & (spaces << 8 | spaceBefore)
    }

    /// - Returns: The number of bytes written, or nil if the text must be converted to NFC first.
    private static func write(
        _ text: UnsafeRawBufferPointer, isComposed: Bool, to output: UnsafeMutableRawBufferPointer
    ) -> Int? {
        var position = 0
        var count = 0
        var followsSpace: Bool { count == 0 || output[count - 1] == 0x20 }
        func put(_ byte: UInt8) {
            output[count] = byte
            count += 1
        }
        while position < text.count {
            guard text[position] >= 0x80 else {
                var length = count
                position += scan_normalise(
                    text.baseAddress! + position, text.count - position, output.baseAddress, &length)
                count = length
                continue
            }
            let start = position
            let scalar = text.nextScalar(at: &position)
            let traits = ScalarTraits(scalar)
            let isUTF8 = position > start + 1
            // Converting also replaces the bytes that are not UTF-8.
            guard isComposed || !traits.isUnstable && isUTF8 else { return nil }
            if traits.kind == .whitespace {
                if !followsSpace { put(0x20) }
            } else if traits.isNormalised, isUTF8, start + 4 <= text.count {
                output.storeBytes(
                    of: text.loadUnaligned(fromByteOffset: start, as: UInt32.self), toByteOffset: count, as: UInt32.self
                )
                count += position - start
            } else {
                traits.forEachLowercaseByte(of: scalar, put)
            }
        }
        return count > 0 && followsSpace ? count - 1 : count
    }
}
