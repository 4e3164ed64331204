internal import CoreAlgorithms
internal import QuorumCore

/// Computes the key that the spellings of one value share: the lowercased text without whitespace and common
/// punctuation. A separator between digits becomes one space, so that `1/21` differs from `12/1`.
package struct SpellingKeys {
    /// For each ASCII byte, the byte in lower case, or 0 for a separator.
    private let folded = (0..<0x80).map { (byte: UInt8) -> UInt8 in
        byte <= 0x20 || ",;:'\"_!.()/-".utf8.contains(byte) ? 0 : (0x41...0x5A).contains(byte) ? byte | 0x20 : byte
    }
    /// The characters beyond ASCII that have been read, and the bytes of each in lower case.
    private var characters = KeyNumbers()
    private var lowercased: [[UInt8]] = []
    private var key: [UInt8] = []

    package init() {}

    /// Returns the key of a UTF-8 text.
    package mutating func key(of text: UnsafeRawBufferPointer) -> [UInt8] {
        read(text)
        return key
    }

    /// Returns a hash of the key of a UTF-8 text.
    package mutating func hash(of text: UnsafeRawBufferPointer) -> UInt64 {
        read(text)
        return key.digest
    }

    private mutating func read(_ text: UnsafeRawBufferPointer) {
        key.removeAll(keepingCapacity: true)
        var followsSeparator = false
        var index = 0
        while index < text.count {
            let start = index
            index += 1
            guard text[start] < 0x80 else {
                while index < text.count, text[index] & 0xC0 == 0x80 { index += 1 }
                appendLowercased(text[start..<index])
                continue
            }
            // A leading minus changes the value, but a hyphen between letters does not.
            let byte = text[start] == UInt8(ascii: "-") && key.isEmpty ? text[start] : folded[Int(text[start])]
            if followsSeparator, byte.isASCIIDigit, key.last?.isASCIIDigit == true { key.append(0x20) }
            if byte != 0 { key.append(byte) }
            followsSeparator = byte == 0
        }
    }

    private mutating func appendLowercased(_ character: Slice<UnsafeRawBufferPointer>) {
        let number = characters.insert(character.reduce(0) { $0 << 8 | UInt64($1) })
        if number == lowercased.count {
            lowercased.append(Array(String(decoding: character, as: UTF8.self).lowercased().utf8))
        }
        for byte in lowercased[number] { key.append(byte) }
    }
}
