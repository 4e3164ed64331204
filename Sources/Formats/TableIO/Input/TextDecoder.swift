private import CICU

/// A streaming transcoder from any ICU encoding to UTF-8.
struct TextDecoder: ~Copyable {
    /// An upper bound on the bytes of one character, including shift sequences.
    static let maxCharacterLength = 16
    /// The chunk size when tracking offsets.
    private static let trackedChunkLength = 1 << 16
    /// ICU gives these names to IBM's tables, which lack the syllables that Windows adds.
    private static let windowsForms = ["euc-kr": "windows-949", "cp949": "windows-949"]

    private let decoder: OpaquePointer
    /// The number of input bytes decoded with offset tracking.
    private(set) var consumed = 0

    /// Returns nil if the encoding is unknown.
    init?(_ encoding: String) {
        guard let decoder = icu_decoder_open(Self.windowsForms[encoding] ?? encoding) else { return nil }
        self.decoder = decoder
    }

    deinit { icu_decoder_close(decoder) }

    static func isKnown(_ encoding: String) -> Bool {
        guard let decoder = icu_decoder_open(encoding) else { return false }
        icu_decoder_close(decoder)
        return true
    }

    /// Decodes as much as fits in `target`. Returns nil if the input is invalid in this encoding.
    ///
    /// - Parameter isLast: whether this is the end of the input.
    func decode(
        _ bytes: ArraySlice<UInt8>, isLast: Bool, into target: UnsafeMutableRawBufferPointer
    ) -> (consumed: Int, written: Int)? {
        var consumed: Int64 = 0
        var written: Int64 = 0
        // Provides a valid pointer when the input is empty.
        var none: UInt8 = 0
        let isValid = bytes.withUnsafeBufferPointer { source in
            icu_decoder_decode(
                decoder, source.baseAddress ?? withUnsafePointer(to: &none) { $0 }, Int64(source.count), isLast,
                target.bindMemory(to: UInt8.self).baseAddress!, Int64(target.count), &consumed, &written)
        }
        return isValid ? (Int(consumed), Int(written)) : nil
    }

    /// Decodes one character at a time, recording the file offset of each. Unless `isLast`, up to `maxCharacterLength`
    /// bytes remain unconsumed.
    ///
    /// - Parameter start: the file offset of the first byte ever passed to this decoder.
    mutating func decode(
        _ bytes: ArraySlice<UInt8>, isLast: Bool, into target: UnsafeMutableRawBufferPointer,
        offsets: inout SourceOffsets, from start: Int
    ) -> (consumed: Int, written: Int)? {
        let capacity = min(target.count, Self.trackedChunkLength)
        var (consumed, written) = (Int64(0), Int64(0))
        var isValid = true
        let positions = [Int64](unsafeUninitializedCapacity: capacity) { positions, count in
            isValid = bytes.withUnsafeBufferPointer { source in
                icu_decoder_decode_located(
                    decoder, source.baseAddress, Int64(source.count), isLast ? 0 : Int64(Self.maxCharacterLength),
                    target.bindMemory(to: UInt8.self).baseAddress!, Int64(capacity), positions.baseAddress!, &consumed,
                    &written)
            }
            count = Int(written)
        }
        guard isValid else { return nil }
        // `positions` has the input offset of each output byte, so equal neighbours belong to one character.
        var index = 0
        while index < positions.count {
            var end = index + 1
            while end < positions.count, positions[end] == positions[index] { end += 1 }
            let offset = start + self.consumed + Int(positions[index])
            if end - index == 1 {
                offsets.append(count: 1, at: offset)
            } else {
                offsets.appendDecoded(count: end - index, at: offset)
            }
            index = end
        }
        self.consumed += Int(consumed)
        return (Int(consumed), Int(written))
    }
}
