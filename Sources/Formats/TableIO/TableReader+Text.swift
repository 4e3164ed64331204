extension TableReader {
    /// Reads a text file as a table with a single cell and its `sourceOffsets`.
    ///
    /// Invalid bytes in mostly valid UTF-8 are preserved.
    ///
    /// - Parameter encoding: nil to detect it. A byte order mark takes precedence.
    package static func readText(_ path: String, encoding: String?) throws(TableError) -> Table {
        var input = try TextInput(InputFile(path), path: path, encoding: encoding, tracksOffsets: true, isTable: false)
        var bytes: [UInt8] = []
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: InputFile.chunkLength, alignment: 16)
        defer { buffer.deallocate() }
        while case let count = try input.read(into: buffer), count > 0 { bytes += buffer[..<count] }
        var column = Column(name: "text", storage: .utf8(UTF8Column(bytes: bytes, offsets: [0, bytes.count])))
        column.sourceOffsets = input.origin.offsets
        var table = Table(columns: [column], notes: [input.origin.note].compactMap { $0 })
        table.encoding = input.origin.encoding
        return table
    }
}

extension TableReader {
    /// Decodes up to `length` bytes from the start of a text file, to detect its format.
    ///
    /// - Throws: `TableError` if the file is binary.
    package static func readStart(_ path: String, length: Int, encoding: String?) throws(TableError) -> String {
        var input = try TextInput(InputFile(path), path: path, encoding: encoding)
        var bytes: [UInt8] = []
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: InputFile.chunkLength, alignment: 16)
        defer { buffer.deallocate() }
        while bytes.count < length, case let count = try input.read(into: buffer), count > 0 {
            bytes += buffer[..<count]
        }
        return String(decoding: bytes.prefix(length), as: UTF8.self)
    }

    /// The content of a file after decompression, in its own encoding.
    package static func readBytes(_ path: String) throws(TableError) -> [UInt8] {
        let input = try InputFile(path)
        var bytes: [UInt8] = []
        bytes.reserveCapacity(input.file?.length ?? 0)
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: InputFile.chunkLength, alignment: 16)
        defer { buffer.deallocate() }
        while case let count = try input.read(into: buffer), count > 0 { bytes += buffer[..<count] }
        return bytes
    }

    package static func byteOrderMarkLength(of bytes: some Collection<UInt8>) -> Int {
        TextEncoding.byteOrderMark(bytes)?.length ?? 0
    }

    /// Converts a text to UTF-8. Returns nil if the encoding is unknown, or the text is invalid in it.
    package static func decode(_ bytes: [UInt8], from encoding: String) -> [UInt8]? {
        guard let decoder = TextDecoder(encoding) else { return nil }
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 4 * bytes.count + 4, alignment: 16)
        defer { buffer.deallocate() }
        return decoder.decode(bytes[...], isLast: true, into: buffer).map { Array(buffer[..<$0.written]) }
    }

    package static func canDecode(_ encoding: String) -> Bool {
        TextDecoder.isKnown(encoding)
    }

    /// Whether a file that begins with `start` is UTF-16 or UTF-32.
    package static func isWideText(_ start: some Collection<UInt8>) -> Bool {
        if let mark = TextEncoding.byteOrderMark(start) { return mark.encoding != "utf-8" }
        return TextEncoding.unmarkedUTF16(start) != nil
    }
}
