internal import QuorumCore

/// Reads a text file in any encoding as UTF-8 without a byte order mark.
///
/// Without a byte order mark or an explicit encoding, detection waits for the first non-ASCII byte, since everything
/// before it is the same in every code page. Mostly valid UTF-8 passes through unchanged, so that the parser can report
/// where it is invalid.
struct TextInput: ~Copyable {
    /// The number of bytes used to detect the encoding.
    static let sampleLength = 1 << 20

    private enum State {
        case asciiSoFar
        case utf8
        case decoding
    }

    private(set) var origin = TextOrigin()

    private var file: InputFile
    private let path: String
    private var state = State.asciiSoFar
    private var decoder: TextDecoder?
    /// The read-ahead buffer, unconsumed from `position` on.
    private var lookahead: [UInt8] = []
    private var position = 0
    private var isAtEnd = false
    /// The file offset of the next byte or, while transcoding, of the first transcoded byte.
    private var offset = 0

    /// - Parameters:
    ///   - encoding: nil to detect it. A byte order mark takes precedence.
    ///   - tracksOffsets: whether to map the text back to file offsets.
    ///   - isTable: whether to reject binary content.
    init(
        _ file: consuming InputFile, path: String, encoding: String?, tracksOffsets: Bool = false, isTable: Bool = true
    ) throws(TableError) {
        if tracksOffsets, file.file != nil { origin.offsets = SourceOffsets() }
        self.file = file
        self.path = path
        try readAhead()
        let mark = TextEncoding.byteOrderMark(lookahead)
        position = mark?.length ?? 0
        offset = position
        let declared = mark?.encoding ?? encoding?.lowercased()
        switch declared {
        case "utf-8", "utf8": state = .utf8
        case let declared?: try decode(from: declared, isExplicit: mark == nil)
        case nil:
            if let wide = TextEncoding.unmarkedUTF16(lookahead) { try decode(from: wide, isExplicit: false) }
        }
        if isTable, state != .decoding, let problem = lookahead.withUnsafeBufferPointer(TextSniffer.problem) {
            throw TableError(.encoding, path, problem)
        }
    }

    /// Reads UTF-8 into `target` and returns the byte count, or 0 at the end.
    mutating func read(into target: UnsafeMutableRawBufferPointer) throws(TableError) -> Int {
        switch state {
        case .utf8: return passThrough(try readBytes(into: target))
        case .decoding: return try readDecoded(into: target)
        case .asciiSoFar:
            let count = try readBytes(into: target)
            let start = asciiCount(UnsafeRawBufferPointer(rebasing: target[..<count]))
            if start > 0 || count == 0 { _ = passThrough(start) }
            if start == count { return count }
            // Put back everything from the first non-ASCII byte on, and detect the encoding from that.
            lookahead.replaceSubrange(..<position, with: target[start..<count])
            position = 0
            try readAhead()
            if TextEncoding.isMostlyUTF8(lookahead, isTruncated: !isAtEnd) {
                state = .utf8
            } else {
                // Include the start of the word as context.
                let word = target[max(start - 32, 0)..<start]
                try decode(from: LegacyEncoding.guess((word + lookahead)[...]), isExplicit: false)
            }
            return start > 0 ? start : try read(into: target)
        }
    }

    // MARK: - Raw input

    /// Records the offsets of bytes that need no transcoding. A count of 0 marks the end of the text.
    private mutating func passThrough(_ count: Int) -> Int {
        if count == 0 { origin.offsets?.endCell(at: offset) } else { origin.offsets?.append(count: count, at: offset) }
        offset += count
        return count
    }

    private mutating func readBytes(into target: UnsafeMutableRawBufferPointer) throws(TableError) -> Int {
        guard position < lookahead.count else { return isAtEnd ? 0 : try file.read(into: target) }
        let count = min(target.count, lookahead.count - position)
        lookahead.withUnsafeBytes {
            target.copyMemory(from: UnsafeRawBufferPointer(rebasing: $0[position..<position + count]))
        }
        position += count
        if position == lookahead.count { (lookahead, position) = ([], 0) }
        return count
    }

    /// Fills `lookahead` up to `sampleLength`, or the file's end.
    private mutating func readAhead() throws(TableError) {
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.sampleLength, alignment: 16)
        defer { buffer.deallocate() }
        while !isAtEnd, lookahead.count < Self.sampleLength {
            let count = try file.read(into: UnsafeMutableRawBufferPointer(rebasing: buffer[lookahead.count...]))
            isAtEnd = count == 0
            lookahead += buffer[lookahead.count..<lookahead.count + count]
        }
    }

    // MARK: - Decoding

    /// Switches to transcoding the rest of the file, with a note unless the user named the encoding.
    private mutating func decode(from encoding: String, isExplicit: Bool) throws(TableError) {
        guard let decoder = TextDecoder(encoding) else {
            throw TableError(
                .encoding, path,
                "unknown encoding '\(encoding)'; use a name such as windows-1252, iso-8859-2, shift_jis or utf-16le")
        }
        self.decoder = consume decoder
        origin.encoding = encoding
        state = .decoding
        if !isExplicit {
            origin.note = TableNote(
                .encoding,
                "the text is not UTF-8 and was read as \(encoding); if characters look wrong, set the encoding with "
                    + "\(option: .encoding)"
            )
        }
    }

    private mutating func readDecoded(into target: UnsafeMutableRawBufferPointer) throws(TableError) -> Int {
        while true {
            if lookahead.count - position <= TextDecoder.maxCharacterLength, !isAtEnd {
                lookahead.removeSubrange(..<position)
                position = 0
                try readAhead()
            }
            let isLast = isAtEnd
            guard let (consumed, written) = decode(lookahead[position...], isLast: isLast, into: target) else {
                throw TableError(
                    .encoding, path,
                    "the text is not valid \(origin.encoding); set its encoding with \(option: .encoding), or save it "
                        + "as UTF-8"
                )
            }
            position += consumed
            guard written > 0 || isLast && position == lookahead.count else { continue }
            if written == 0 { origin.offsets?.endCell(at: offset + (decoder?.consumed ?? 0)) }
            return written
        }
    }

    private mutating func decode(
        _ bytes: ArraySlice<UInt8>, isLast: Bool, into target: UnsafeMutableRawBufferPointer
    ) -> (consumed: Int, written: Int)? {
        guard origin.offsets != nil else { return decoder?.decode(bytes, isLast: isLast, into: target) }
        return decoder?.decode(bytes, isLast: isLast, into: target, offsets: &origin.offsets!, from: offset)
    }
}

/// The length of the ASCII prefix.
private func asciiCount(_ bytes: UnsafeRawBufferPointer) -> Int {
    var index = 0
    while index + 64 <= bytes.count {
        var seen = SIMD16<UInt8>()
        for part in 0..<4 { seen |= bytes.loadUnaligned(fromByteOffset: index + part * 16, as: SIMD16<UInt8>.self) }
        if seen.max() >= 0x80 { break }
        index += 64
    }
    while index < bytes.count, bytes[index] < 0x80 { index += 1 }
    return index
}

extension TextInput {
    init(_ file: consuming InputFile, path: String, _ options: TableOptions) throws(TableError) {
        try self.init(file, path: path, encoding: options.encoding, tracksOffsets: !options.locatedColumns.isEmpty)
    }
}
