internal import QuorumCore

/// A document that is a zip archive of XML parts, as EPUB and those of Office are.
package struct ZippedXML {
    package let parts: [String]
    private let file: SeekableFile
    private let name: String

    /// - Parameter name: The name to report in errors.
    package init(path: String, name: String) throws(TableError) {
        file = SeekableFile(path)
        self.name = name
        parts = try ZipArchive.members(of: file, path: name)
    }

    /// Streams a part to a handler.
    ///
    /// - Throws: `TableError` as soon as the part has expanded to more than `maxBytes`.
    package func read(_ part: String, into handler: any XMLHandler, maxBytes: Int) throws(TableError) {
        let source = LimitedSource(
            try ZipMember(part, in: file, path: name), maxBytes: maxBytes, excess: excess(maxBytes))
        try XMLReader(source, handler, path: name, part: part, remedy: "save the document again").readAll()
    }

    /// The bytes of those of the parts that exist.
    ///
    /// - Throws: `TableError` as soon as they have expanded to more than `maxBytes` in all.
    package func contents(of parts: Set<String>, maxBytes: Int) throws(TableError) -> [String: [UInt8]] {
        guard let contents = try ZipArchive.contents(of: parts, in: file, path: name, maxBytes: maxBytes) else {
            throw excess(maxBytes)
        }
        return contents
    }

    private func excess(_ maxBytes: Int) -> TableError {
        TableError(.malformed, name, "it expands to more than \(maxBytes >> 20) MiB; split it")
    }
}

private final class LimitedSource: ByteSource {
    private let source: any ByteSource
    private let excess: TableError
    private var remaining: Int

    init(_ source: any ByteSource, maxBytes: Int, excess: TableError) {
        (self.source, remaining, self.excess) = (source, maxBytes, excess)
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) throws(TableError) -> Int {
        let count = try source.read(into: buffer)
        remaining -= count
        guard remaining >= 0 else { throw excess }
        return count
    }
}
